// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ModeWorkload generates commands for a server that speaks RESP (the Redis protocol), and checks
// the replies. It checks each transaction mode against that mode's isolation level. The simulator
// and the chaos test only deliver the commands and the replies. If a job starts with BEGIN, they
// add TXN and the transaction's id to its commands.
//
// Interface:
//   ModeWorkload workload(prefixes)   all keys begin with these prefixes, which should lie in
//                                     different regions
//   workload.draw(client, random)     the next job of a client, which runs one job at a time
//   workload.draw_multi(client, random)  the same, but the job is a MULTI that reads and writes
//   workload.last_reads()             a job for the end, which reads all registers and counters
//   workload.on_reply(job, reply)     call it for each reply, in order. If it returns false, send
//                                     ROLLBACK (after MULTI, DISCARD) instead of the job's
//                                     remaining commands. A job may also get no replies at all
//   workload.objection()              the violation that the replies prove; empty if there is none
//   workload.counts()                 counts of successes, and of reported deadlocks
//
// The workload checks these properties, and uses separate keys for each:
//   - transactions of all three modes together have snapshot isolation, so no update is lost. The
//     pessimistic ones lock all that they read, in any order, and none waits until it times out;
//   - SERIALIZABLE transactions and MULTIs together are strictly serializable;
//   - no two INCRs of a counter return the same value, and a later INCR returns a higher value. The
//     final value is at least the number of acknowledged INCRs, and at most that number plus the
//     number of INCRs whose outcome is unknown;
//   - if a snapshot shows a pipelined SET, it also shows that client's earlier acknowledged SETs.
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
    std::string error;           // empty if the reply is not an error
    std::vector<Value> numbers;  // the numbers in the reply; 0 for a key without a value
    std::uint64_t at = 0;        // on_reply() sets it
  };

  struct Job {
    enum class Kind : std::uint8_t { mixed, serializable, pipeline, snapshot, last_reads };
    Kind kind{};
    std::uint32_t client = 0;
    std::uint64_t begins = 0;
    std::vector<Words> commands;
    std::vector<Reply> replies;

    // A pipeline sends all its commands at once. Other jobs wait for each reply before they go on.
    [[nodiscard]] bool is_pipeline() const { return kind == Kind::pipeline; }
    [[nodiscard]] bool has_succeeded(std::size_t i) const {
      return i < replies.size() && replies[i].error.empty();
    }
    // Is it certain that this command has had no effect?
    [[nodiscard]] bool has_failed(std::size_t i) const;
  };

  explicit ModeWorkload(Prefixes prefixes) : prefixes_(std::move(prefixes)) {}

  Job& draw(std::uint32_t client, patina::base::Random& random);
  Job& draw_multi(std::uint32_t client, patina::base::Random& random);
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
  std::deque<Job> jobs_;  // a deque, so that references to jobs stay valid
  std::uint64_t ticks_ = 0;
  Value values_ = 0;
};

}  // namespace testkit::isolation
