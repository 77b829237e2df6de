// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// An explored target finds this file before Catch2 3's own, so that no assertion inside of an
// execution reaches the framework, whatever the test includes. It needs no include guard.
#pragma GCC system_header

#if __has_include_next(<catch2/catch_test_macros.hpp>)
#include_next <catch2/catch_test_macros.hpp>
#else  // a test has asked __has_include for the version, and this file has misled it
#include <catch2/catch.hpp>
#endif

#include <testkit/explore/catch2.hpp>
