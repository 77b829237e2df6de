// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A follower checks the previous entry, and then takes the entries one by one.
#pragma once

#include <patina/raft/append_messages.hpp>
#include <patina/raft/doors.hpp>

#include <algorithm>
#include <utility>

namespace patina::raft {

inline void on_append_entries(State& state, const Message& message) {
  Index covered = message.log_index + message.entries.size();
  Index base = state.log.base().index;
  if (covered < base) {
    send(state, answer_to_append(message, true, base));
    return;
  }
  if (message.log_index >= base && state.log.term_at(message.log_index) != message.log_term) {
    Message no = answer_to_append(message, false, message.log_index);
    if (message.log_index > state.log.last()) {
      no.hint_index = state.log.last() + 1;
    } else {
      no.hint_term = *state.log.term_at(message.log_index);
      Index first = state.log.last_not_above(message.log_index, no.hint_term - 1) + 1;
      no.hint_index = std::max(first, state.commit_index + 1);
    }
    send(state, no);
    return;
  }
  for (const Entry& entry : message.entries) {
    if (entry.index <= base) continue;
    if (entry.index <= state.log.last()) {
      if (state.log.term_at(entry.index) == entry.term) continue;
      truncate_log(state, entry.index);
    }
    append_to_log(state, entry);
  }
  state.commit_index = std::max(state.commit_index, std::min(message.commit, covered));
  send(state, answer_to_append(message, true, covered));
}

}  // namespace patina::raft
