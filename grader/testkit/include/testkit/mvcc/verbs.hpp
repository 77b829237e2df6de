// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// put_all(), read_all() and add_one() (transactions.hpp), together with the headers of task 4e.
// A test that includes this header is compiled again after each edit of those; the course's own
// tests include only the parts that they need.
#pragma once

#include <patina/mvcc/transact.hpp>
#include <testkit/mvcc/transactions.hpp>
