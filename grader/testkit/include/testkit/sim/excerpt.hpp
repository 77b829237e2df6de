// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Lets a test influence which events a report shows if the current run fails.
//
// Outside of simulate(), these functions do nothing. Thread rule: one thread.
#pragma once

#include <string>

namespace testkit::sim {

// The report also shows the arrival of each message whose text contains `words` as whole words.
// These arrivals are not highlighted.
void show_arrivals_of(std::string words);

// The report shows only the last events. This is for tasks in which the learner must search the
// run.
void show_only_the_end();

}  // namespace testkit::sim
