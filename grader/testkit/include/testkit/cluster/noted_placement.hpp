// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Wraps the learner's helper functions of 5h, so that a failure report shows their calls
// (testkit/noted_call.hpp). A test selects the wrappers with using-declarations.
// Thread rule: one thread.
#pragma once

#include <patina/cluster/placement.hpp>
#include <testkit/cluster/scene.hpp>
#include <testkit/cluster/scene_words.hpp>

#include <string>
#include <vector>

namespace testkit {

inline void write_note(NoteText& text, patina::cluster::Health health) {
  using patina::cluster::Health;
  text.add(health == Health::well ? "well" : health == Health::silent ? "silent" : "dead");
}

inline void write_note(NoteText& text, const patina::cluster::Instruction& given) {
  text.words += cluster::text_of(given);
  text.add(", for epoch ", given.epoch, " and ", given.members);
}

namespace noted_placement {

// Formats the note at once, not after a failure as noted_call() does. This compiles faster, and
// costs little because the calls are few and short.
template <class Value>
Value noted_result(Value result, const NoteText& call) {
  if (keeps_notes()) note_event(call_and_result(call, NoteText().add(result)));
  return result;
}

inline constexpr auto health_of = [](const patina::cluster::NodeSeen& node,
                                     const patina::cluster::Limits& limits) {
  return noted_result(
      patina::cluster::health_of(node, limits),
      NoteText().add("health_of(a node that is silent for ", node.silent.count(), " ms)"));
};

inline constexpr auto members_after = [](const patina::cluster::Instruction& given,
                                         patina::cluster::Epoch epoch,
                                         const patina::raft::Configuration& members) {
  return noted_result(patina::cluster::members_after(given, epoch, members),
                      NoteText().add("members_after(", given, ";\n              epoch ", epoch,
                                     ", ", members, ")"));
};

inline constexpr auto halving_key = [](const std::vector<std::string>& asked) {
  return noted_result(patina::cluster::halving_key(asked),
                      NoteText().add("halving_key(", asked, ")"));
};

}  // namespace noted_placement
}  // namespace testkit
