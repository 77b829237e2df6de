// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What is done once in a process is done once in each execution: local statics, pthread_once, keys
// of thread-specific data. Their flags are restored like other globals (restore.hpp). What a shared
// library initialises is no part of the test, and stays.
//
// Interface: forget_statics(), after an execution.
// Thread rule: one exploration at a time.
#pragma once

namespace testkit::explore {

void forget_statics();

}  // namespace testkit::explore
