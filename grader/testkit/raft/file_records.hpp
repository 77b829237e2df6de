// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Describes the contents of a SegmentStore's file for a report, without using the learner's code.
//
// Interface: records_text(bytes) returns a text such as "term 2 vote 1, entry 1:2, synced". It
// returns "" if the file does not begin with an intact record, like the files of other stores.
// Thread rule: a pure function.
#pragma once

#include <string>
#include <string_view>

namespace testkit::storage {

std::string records_text(std::string_view bytes);

}  // namespace testkit::storage
