// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Wraps the learner's region functions (5b), so that a failure report shows their calls
// (testkit/noted_call.hpp). A test selects the wrappers with using-declarations.
// Thread rule: one thread.
#pragma once

#include <patina/cluster/regions.hpp>
#include <testkit/cluster/region_words.hpp>

#include <string>
#include <string_view>
#include <utility>

namespace testkit {

inline void write_note(NoteText& text, const patina::cluster::Halves& halves) {
  text.add(halves.left, " and ", halves.right);
}

inline void write_note(NoteText& text, const patina::cluster::Effect& effect) {
  text.add("is_refused ", effect.is_refused, ", changes of rows: ", effect.batch.changes().size(),
           ", born: ", effect.born);
}

namespace noted_regions {

using patina::cluster::Region;

inline constexpr auto refusal = [](const Region& region, patina::cluster::Epoch epoch,
                                   const patina::cluster::KeyRange& keys) {
  return noted_call([&] { return patina::cluster::refusal(region, epoch, keys); }, "refusal(",
                    region, ", epoch ", epoch, ", keys ", keys, ")");
};

inline constexpr auto divide = [](const Region& region, std::string_view at,
                                  patina::cluster::GroupId right) {
  return noted_call([&] { return patina::cluster::divide(region, at, right); }, "divide(", region,
                    ", at ", std::string(at), ", group ", right, ")");
};

inline constexpr auto apply = [](Region& region, const patina::cluster::Command& command) {
  auto effect = noted_call([&] { return patina::cluster::apply(region, command); }, "apply(",
                           region, ", ", command, ")");
  note_state("region", [region] {
    return NoteText().add("The region after the last apply(): ", region).words;
  });
  return effect;
};

}  // namespace noted_regions
}  // namespace testkit
