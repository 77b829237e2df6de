// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// StoreWorld and LatchWorld, together with the headers of all rules and of task 4f.
// A test that includes this header is compiled again after each edit of those; the course's own
// tests include only the parts that they need.
#pragma once

#include <patina/mvcc/commands.hpp>
#include <patina/mvcc/group_commit.hpp>
#include <testkit/mvcc/latch_world.hpp>
#include <testkit/mvcc/slow_store.hpp>
