// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// HoldWorld and its clients (hold_world.hpp), together with the headers of all rules and of 4g.
// A test that includes this header is compiled again after each edit of those; the course's own
// tests include only the parts that they need.
#pragma once

#include <patina/mvcc/commands.hpp>
#include <patina/mvcc/deadlocks.hpp>
#include <patina/mvcc/wait_queue.hpp>
#include <testkit/mvcc/hold_world.hpp>
