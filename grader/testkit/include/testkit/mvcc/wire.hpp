// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Wire and MvccWorld (mvcc_world.hpp), together with the headers of all rules.
// A test that includes this header is compiled again after each edit of those; the course's own
// tests include only the parts that they need.
#pragma once

#include <patina/mvcc/commands.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
