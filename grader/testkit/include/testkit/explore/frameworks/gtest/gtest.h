// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Wraps GoogleTest's header of the same name, and adds the explorer's adapter. In a CMake target
// that uses the explorer, this file comes first on the include path. So the explorer handles every
// assertion inside an execution, even if the test includes only GoogleTest.
#pragma once
#pragma GCC system_header

#include_next <gtest/gtest.h>

#include <testkit/explore/gtest.hpp>
