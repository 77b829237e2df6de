// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Measures: what a node measures of its own work, for its metrics, its page and its log.
//
// Interface:
//   Measures measures(node, slow_from, log, syncs, flushes)
//   measures.take(served)          a command of a client, or a question of a node, has ended. The
//                                  log tells of slow ones, ten a second at most
//   measures.watch_loop()          a task for as long as the node runs: how late does it get its
//                                  turn? A loop that is busy with one thing keeps others waiting
//   commands(), questions(), loop_late(), syncs(), flushes(), uptime()
//   line_of(request)               a slow request, as a line of the log
// Thread rule: the executor's thread.
#pragma once

#include "log.hpp"

#include <patina/async/patience.hpp>
#include <patina/task.hpp>
#include <patina/timer.hpp>
#include <server/node/served_question.hpp>
#include <server/observability/measured_offload.hpp>
#include <server/observability/request_book.hpp>
#include <server/resp/served.hpp>

#include <chrono>
#include <cstdint>
#include <string>
#include <utility>

namespace patina::app {

// As the log and /slow have it.
inline seeing::LogLine line_of(const seeing::Request& slow) {
  const auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(slow.took).count();
  seeing::LogLine line{"a request was slow",
                       {{"request", slow.id}, {"ms", std::to_string(ms)}, {"kind", slow.kind}}};
  if (!slow.about.empty()) line.fields.emplace_back("about", slow.about);
  if (slow.transaction != 0)
    line.fields.emplace_back("transaction", std::to_string(slow.transaction));
  if (slow.has_failed) line.fields.emplace_back("failed", "yes");
  return line;
}

class Measures {
 public:
  Measures(std::uint64_t node, std::chrono::milliseconds slow_from, const Log& log,
           const seeing::MeasuredOffload& syncs, const seeing::MeasuredOffload& flushes)
      : slow_from_(slow_from),
        log_(log),
        syncs_(syncs),
        flushes_(flushes),
        commands_(std::to_string(node) + "-", slow_from),
        questions_(std::to_string(node) + "-q", slow_from) {}
  Measures(const Measures&) = delete;
  Measures& operator=(const Measures&) = delete;

  void take(const resp::Served& served) {
    seeing::Request request;
    request.kind = served.command;
    if (served.took >= slow_from_ && !served.key.empty())  // only those are shown
      request.about = seeing::shown_key(served.key);
    request.transaction = served.transaction.value();
    request.took = served.took;
    request.has_failed = served.has_failed;
    note(commands_, std::move(request));
  }

  void take(const cluster::ServedQuestion& served) {
    seeing::Request request;
    request.kind = served.kind;
    if (served.took >= slow_from_) request.about = "from node " + raft::to_string(served.from);
    request.transaction = served.transaction.value();
    request.took = served.took;
    request.has_failed = !served.is_answered;
    note(questions_, std::move(request));
  }

  Task<void> watch_loop() {
    static constexpr auto pause = std::chrono::milliseconds(50);
    for (;;) {
      const Time due = co_await time_now() + pause;
      co_await sleep_until(due);
      const Time now = co_await time_now();
      loop_late_.add(now - due);
    }
  }

  const seeing::RequestBook& commands() const { return commands_; }
  const seeing::RequestBook& questions() const { return questions_; }
  const seeing::Histogram& loop_late() const { return loop_late_; }
  const seeing::Histogram& syncs() const { return syncs_.times(); }
  const seeing::Histogram& flushes() const { return flushes_.times(); }
  seeing::Passed uptime() const { return std::chrono::steady_clock::now() - begun_; }

 private:
  void note(seeing::RequestBook& book, seeing::Request request) {
    if (const seeing::Request* const slow = book.take(std::move(request), now_ms())) tell(*slow);
  }

  // When everything is slow, a line for each request would make it slower still.
  void tell(const seeing::Request& slow) {
    static constexpr std::uint64_t lines_a_second = 10;
    const std::uint64_t second = slow.ended_ms / 1000;
    if (second != second_) {
      if (untold_ > 0)
        log_(seeing::LogLine{"more requests were slow", {{"count", std::to_string(untold_)}}});
      second_ = second;
      told_ = untold_ = 0;
    }
    if (told_ == lines_a_second) {
      ++untold_;
      return;
    }
    ++told_;
    log_(line_of(slow));
  }

  seeing::Passed slow_from_;
  const Log& log_;
  const seeing::MeasuredOffload& syncs_;
  const seeing::MeasuredOffload& flushes_;
  seeing::RequestBook commands_;
  seeing::RequestBook questions_;
  seeing::Histogram loop_late_;
  const std::chrono::steady_clock::time_point begun_ = std::chrono::steady_clock::now();
  std::uint64_t second_ = 0;  // since 1970, in which told_ requests were logged, and untold_ not
  std::uint64_t told_ = 0;
  std::uint64_t untold_ = 0;
};

}  // namespace patina::app
