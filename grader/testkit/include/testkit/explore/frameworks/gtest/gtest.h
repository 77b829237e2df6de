// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// An explored target finds this file before GoogleTest's own, so that no assertion inside of an
// execution reaches the framework, whatever the test includes.
#pragma once
#pragma GCC system_header

#include_next <gtest/gtest.h>

#include <testkit/explore/gtest.hpp>
