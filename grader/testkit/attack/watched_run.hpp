// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Plays commands on one of the Raft implementations of task 3j, until the first harm occurs. The
// tests, the web page and `./grade play 03 script` all use this class, so they agree on what counts
// as harm.
// Thread rule: one thread.
#pragma once

#include <testkit/attack/attack_run.hpp>
#include <testkit/raft/script.hpp>

#include "harm.hpp"
#include "search_rules.hpp"

namespace testkit::attack {

raft::Features attacked_features();

class WatchedRun : public raft::ScriptWatcher {
 public:
  WatchedRun(int raft_number, const raft::Features& features);
  WatchedRun(const WatchedRun&) = delete;
  WatchedRun& operator=(const WatchedRun&) = delete;

  Lines play(const std::string& command);

  // Extra checks for a learner's own Raft: the rules of the exhaustive search, and harm on all
  // nodes, including those that had no input. For example, an old leader may commit an entry that
  // an idle, newer leader lacks.
  void check_strictly();

  // Returns the nodes, and starts them if no command has done so yet. So the commands `nodes` and
  // `start` must be played before this call.
  raft::Ensemble& nodes();
  const std::optional<Harm>& harm() const { return harm_; }
  bool is_cut_short() const { return sent_count_ > messages_max; }
  bool is_over() const override { return harm_ || is_cut_short(); }

 protected:
  raft::Solo start(const raft::Config& config, const raft::Restored& restored) override;
  void on_begin(raft::Ensemble& nodes) override { nodes_ = &nodes; }
  void on_sent(const raft::Message& message) override;
  void after_input(const raft::Solo& node) override;
  void after_restart(const raft::Solo& node) override { after_input(node); }

 private:
  const int raft_number_;
  const Play player_;
  raft::Ensemble* nodes_ = nullptr;
  HarmChecker checker_;
  SearchRules rules_;
  std::optional<Harm> harm_;
  std::size_t sent_count_ = 0;
};

}  // namespace testkit::attack
