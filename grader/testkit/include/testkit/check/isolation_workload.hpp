// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ModeWorkload: commands for a server that speaks RESP, and the checks of its replies. It holds
// each mode of transactions to its own level. The simulator and chaos only carry the bytes.
//
// Interface:
//   ModeWorkload workload(prefixes)   keys begin with these. Let them lie in different regions
//   workload.draw(client, random)     the next job of a client, which runs one job at a time
//   workload.last_reads()             a job for the end, which reads all registers and counters
//   workload.on_reply(job, reply)     for each reply, in order. False: send no more of this job,
//                                     and send ROLLBACK. A job may stay without replies
//   workload.objection()              what the replies prove wrong; empty: nothing
//   workload.counts()                 what has succeeded, and how many deadlocks were told
//
// The checks, each on keys of its own:
//   - transactions of all three modes together have snapshot isolation, so no update is lost. The
//     pessimistic ones lock all that they read, in any order, and none waits until it times out;
//   - SERIALIZABLE transactions are strictly serializable;
//   - no two INCRs of a counter get the same value, a later one gets a higher one, and the last
//     value lies between those acknowledged and those plus the undetermined ones;
//   - no snapshot shows a SET of a client's pipelines without the acknowledged ones before it.
// Thread rule: one thread at a time.
#pragma once

#include <patina/base/random.hpp>
#include <testkit/check/isolation.hpp>

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace testkit::isolation {

class ModeWorkload {
 public:
  using Words = std::vector<std::string>;
  using Prefixes = std::array<std::string, 3>;

  struct Reply {
    std::string error;           // empty: it is none
    std::vector<Value> numbers;  // that it holds; 0 for a key without a value
    std::uint64_t at = 0;        // on_reply() sets it
  };

  struct Job {
    enum class Kind : std::uint8_t { mixed, serializable, pipeline, snapshot, last_reads };
    Kind kind{};
    std::uint32_t client = 0;
    std::uint64_t begins = 0;
    std::vector<Words> commands;
    std::vector<Reply> replies;

    // Then all commands are sent at once. Otherwise each waits for the reply to the one before.
    [[nodiscard]] bool is_pipeline() const { return kind == Kind::pipeline; }
    [[nodiscard]] bool has_succeeded(std::size_t i) const {
      return i < replies.size() && replies[i].error.empty();
    }
    // Is it certain that this command has had no effect?
    [[nodiscard]] bool has_failed(std::size_t i) const;
  };

  explicit ModeWorkload(Prefixes prefixes) : prefixes_(std::move(prefixes)) {}

  Job& draw(std::uint32_t client, patina::base::Random& random);
  Job& last_reads();
  bool on_reply(Job& job, Reply reply);

  [[nodiscard]] std::string objection() const;
  [[nodiscard]] std::map<std::string, int> counts() const;

 private:
  Job& add(Job::Kind kind, std::uint32_t client);
  void fill_transaction(Job& job, patina::base::Random& random);
  void fill_pipeline(Job& job, patina::base::Random& random);
  [[nodiscard]] std::string key(const std::string& name, std::uint64_t number) const;

  [[nodiscard]] std::string check_transactions(Job::Kind kind, Level level) const;
  [[nodiscard]] std::string check_counter(const std::string& counter) const;
  [[nodiscard]] std::string check_order() const;

  Prefixes prefixes_;
  std::deque<Job> jobs_;  // which stay where they are
  std::uint64_t ticks_ = 0;
  Value values_ = 0;
};

}  // namespace testkit::isolation
