// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a file of a SegmentStore holds, for a report. It does not use the code under judgement.
//
// Interface: records_text(bytes), such as "term 2 vote 1, entry 1:2, synced". It is empty for a
// file that does not begin with an intact record, as those of other stores.
// Thread rule: a pure function.
#pragma once

#include <string>
#include <string_view>

namespace testkit::storage {

std::string records_text(std::string_view bytes);

}  // namespace testkit::storage
