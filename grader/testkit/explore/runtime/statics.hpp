// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Makes one-time initialisation run again in each execution, rather than once per process. This
// covers local statics, pthread_once, and keys of thread-specific data. Their "initialised" flags
// are restored like other globals (restore.hpp). Initialisation inside a shared library is not part
// of the test, and is not undone.
//
// Interface: forget_statics(), after an execution.
// Thread rule: one exploration at a time.
#pragma once

namespace testkit::explore {

void forget_statics();

}  // namespace testkit::explore
