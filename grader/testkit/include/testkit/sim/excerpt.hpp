// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Lets a test influence which events a report shows if the current run fails.
//
// Outside of simulate(), these functions do nothing. Thread rule: one thread.
#pragma once

#include <string>

namespace testkit::sim {

// Makes the report also show the arrival of each message whose text contains `words` as whole
// words.
// These arrivals are not highlighted.
void show_arrivals_of(std::string words);

// Makes the report show only the last events of the run. This is for tasks such as 5k, in which the
// learner must find the cause of a failure without the report pointing at it.
void show_only_the_end();

}  // namespace testkit::sim
