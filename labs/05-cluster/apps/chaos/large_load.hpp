// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// LargeLoad: a client that tests the server's size limits. Each of its steps uses keys, values,
// transactions or scans that are at a limit or exceed it.
//
// Interface:
//   large.check_all()     runs each step once; call it while there are no faults. A step within the
//                         limits must succeed, and any other must get a permanent error. No step
//                         may get CONFLICT
//   large.interrupt()     makes check_all() start no further step; any thread may call it
//   large.begin(), end()  start and stop a thread that runs a random step every few seconds. These
//                         steps are allowed to fail, because of the faults
//   large.finding()       describes the violation that was found; empty if there is none
//   large.counts()        how often each step has completed
// Invariants: nobody else writes these keys. Every value that is read is compared with the ledger.
// Thread rule: one thread. Do not call check_all() or counts() between begin() and end().
#pragma once

#include "connection.hpp"
#include "ledger.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <thread>
#include <utility>
#include <vector>

namespace patina::chaos {

class LargeLoad {
 public:
  LargeLoad(const ClientPorts& ports, std::uint64_t seed);
  LargeLoad(const LargeLoad&) = delete;
  LargeLoad& operator=(const LargeLoad&) = delete;
  ~LargeLoad() { end(); }

  void check_all();
  void interrupt() { is_interrupted_ = true; }
  void begin();
  void end();
  std::string finding() const;
  const std::map<std::string, int>& counts() const { return counts_; }

 private:
  struct Step {
    const char* name;
    bool (LargeLoad::*take)();  // returns true iff the step has completed
  };
  using Writes = std::vector<std::pair<std::string, std::size_t>>;  // (key, value size) pairs
  enum class Answer { done, refused, interrupted };
  static const std::vector<Step> steps;

  bool take(const Step& step);
  bool fail(const std::string& text);
  Answer run(const resp::Words& words);
  bool is_done(Answer answer);
  bool is_refused(Answer answer);
  Answer transact(const Writes& writes);
  bool check_range(const std::string& begin, const std::string& end, std::size_t limit);

  bool read_values();
  bool write_value();
  bool write_to_limit();
  bool write_past_limit();
  bool write_many_keys();
  bool write_oversized();
  bool range();
  bool scan();

  const ClientPorts& ports_;
  const std::uint64_t seed_;
  std::uint64_t version_ = 0;
  std::size_t taken_ = 0;
  resp::Client* client_ = nullptr;  // set only during a step
  const char* step_ = "";
  resp::Reply reply_;  // the latest reply
  bool has_faults_ = false;
  bool is_calm_ = false;  // no faults, and no step was interrupted
  Ledger ledger_;
  std::map<std::string, int> counts_;
  mutable std::mutex mutex_;  // guards finding_
  std::string finding_;
  std::atomic<bool> is_interrupted_{false};
  std::atomic<bool> is_over_{false};
  std::thread thread_;
};

}  // namespace patina::chaos
