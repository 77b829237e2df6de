// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws random values of Ready (a Raft node's batch of work) for the generated tests of 5c.
//
// Interface:
//   draw_ready(node, log, dice)   gives the node its next Ready, with any mix of fields
//   fields_of(ready)              the names of the fields that are set
// Thread rule: one thread for each Dice.
#pragma once

#include <testkit/cluster/drawn_records.hpp>

#include <cstddef>
#include <utility>
#include <vector>

namespace testkit::cluster {

// The last index and the commit index of a node's log.
struct LogEnds {
  Index last;
  Index commit;
};

inline std::size_t draw_count(Dice& dice) {
  return dice.one_in(60) ? dice.size(1100) : dice.below(2);
}

inline std::vector<Message> draw_messages(Dice& dice) {
  std::vector<Message> messages;
  for (std::size_t left = draw_count(dice); left > 0; --left)
    messages.push_back(message(static_cast<MessageType>(dice.below(9)), 1 + left % 3));
  return messages;
}

inline const Ready& draw_ready(ScriptedNode& node, LogEnds& log, Dice& dice) {
  if (dice.one_in(16)) return node.next();
  if (dice.one_in(4)) log.last = log.commit;  // a new leader overwrites the uncommitted entries
  std::vector<Entry> entries(dice.one_in(6) ? 3 : draw_count(dice));
  for (Entry& each : entries) each = draw_entry(++log.last, dice);
  Ready& ready = node.next(entries);
  ready.must_sync = dice.one_in(3);
  if (dice.one_in(2)) ready.hard_state = draw_state(dice);
  if (dice.one_in(4)) {
    ready.snapshot = snapshot_up_to(log.commit);
    ready.is_install = dice.one_in(2);
  }
  if (dice.one_in(2)) {
    const Index commit = log.last - dice.below(log.last - log.commit + 1);
    ready.committed = {log.commit + 1, commit};
    log.commit = commit;
  }
  ready.reads.resize(draw_count(dice));
  for (ReadState& read : ready.reads) read = {dice.below(4), log.last, dice.one_in(3)};
  ready.now = draw_messages(dice);
  ready.after_persist = draw_messages(dice);
  return ready;
}

inline std::vector<const char*> fields_of(const Ready& ready) {
  const std::pair<bool, const char*> parts[] = {{ready.must_sync, "must_sync"},
                                                {ready.snapshot != nullptr, "snapshot"},
                                                {ready.is_install, "is_install"},
                                                {!ready.append.is_empty(), "append"},
                                                {ready.hard_state.has_value(), "hard_state"},
                                                {!ready.committed.is_empty(), "committed"},
                                                {!ready.reads.empty(), "reads"},
                                                {!ready.now.empty(), "now"},
                                                {!ready.after_persist.empty(), "after_persist"}};
  std::vector<const char*> names;
  for (const auto& [is_set, name] : parts)
    if (is_set) names.push_back(name);
  if (names.empty()) names.push_back("nothing");
  return names;
}

}  // namespace testkit::cluster
