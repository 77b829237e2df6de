// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// NotedWindow wraps the learner's TimestampWindow (5d), so that a failure report shows its calls
// (testkit/noted_call.hpp). The report numbers a test's windows from 1. In it, "@10000+4" is the
// timestamp with the physical time 10000 ms and the logical counter 4.
// Thread rule: one thread.
#pragma once

#include <patina/cluster/timestamp_window.hpp>
#include <testkit/mvcc/note_words.hpp>

#include <cstdint>
#include <optional>

namespace testkit::cluster {

class NotedWindow : public patina::cluster::TimestampWindow {
 public:
  using Timestamp = patina::mvcc::Timestamp;

  void lead() {
    note_parts("window ", number_, ": lead()");
    TimestampWindow::lead();
  }
  void applied(Timestamp new_end) {
    note_parts("window ", number_, ": applied(", new_end, ")");
    TimestampWindow::applied(new_end);
  }
  std::optional<Timestamp> take(std::uint64_t count, std::uint64_t now_ms) {
    return noted_call([&] { return TimestampWindow::take(count, now_ms); }, "window ", number_,
                      ": take(count ", count, ", now_ms ", now_ms, ")");
  }
  std::optional<Timestamp> next_end(std::uint64_t now_ms) const {
    return noted_call([&] { return TimestampWindow::next_end(now_ms); }, "window ", number_,
                      ": next_end(now_ms ", now_ms, ")");
  }

 private:
  static inline int made = 0;
  int number_ = ++made;
};

}  // namespace testkit::cluster
