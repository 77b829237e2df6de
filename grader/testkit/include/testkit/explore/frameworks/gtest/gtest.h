// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A target that uses the explorer finds this file before GoogleTest's header of the same name. So
// the explorer handles every assertion inside an execution, even if the test includes only
// GoogleTest.
#pragma once
#pragma GCC system_header

#include_next <gtest/gtest.h>

#include <testkit/explore/gtest.hpp>
