// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 3d: Sessions, which remember the last answer to each client, so that no command is applied
// twice (paper, section 8; thesis, 6.3).
//
// If an answer is lost, the client sends its command again, so the log may have the command twice,
// and both entries are committed. To apply it only once, each node remembers the client's last
// serial number, and the answer. This is part of the replicated state: all nodes apply the same
// entries, and each snapshot contains it.
//
// Interface:
//   Sessions(max)                at most `max` are open at a time; the same number on all nodes
//   open(index)                  a new session for the entry at `index`; its client id is `index`.
//                                If there are `max` already, the least recently used ends: the one
//                                whose last command, applied or not, has the lowest index; the
//                                opening counts as a command
//   look_up(client, serial, index)   the answer, without applying it again: the first answer, if
//                                `serial` is the last one; stale, if it is lower; expired, if there
//                                is no such session. Nothing: the caller applies it, and then
//                                records the answer. In all cases the session is used at `index`
//   record(client, serial, answer)   REQUIRES: look_up has just returned nothing for it
//   write(writer), read(reader)  to and from a snapshot. read fills a new object; it returns false
//                                if the data is not valid, and then this object must not be used
//                                any more
//
// Invariants: the sessions depend only on the log. No clock ends a session, because clocks differ,
// and then the nodes' states would differ too. Equal sessions write equal bytes, however they were
// made.
// Cost: the memory of one answer for each session. A call may take time that grows with max.
// Thread rule: one thread.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/kv/command.hpp>
#include <patina/raft/types.hpp>

#include <algorithm>
#include <map>
#include <optional>

namespace patina::kv {

using raft::Index;

class Sessions {
 public:
  explicit Sessions(std::uint32_t max) : max_(max) {
    PATINA_ASSERT(max > 0, "a store without sessions answers nobody");
  }

  ClientId open(Index index) {
    not_implemented("3d", "open a session, and end the least recently used one");
  }

  std::optional<Answer> look_up(ClientId client, Serial serial, Index index) {
    not_implemented("3d", "say whether this command was applied before");
  }

  void record(ClientId client, Serial serial, const Answer& answer) {
    not_implemented("3d", "remember the answer to this command");
  }

  void write(Writer& writer) const {
    not_implemented("3d", "write the sessions into a snapshot");
  }

  [[nodiscard]] bool read(Reader& reader) {
    not_implemented("3d", "read the sessions out of a snapshot");
  }

 private:
  std::uint32_t max_;
};

}  // namespace patina::kv
