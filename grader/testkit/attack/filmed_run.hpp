// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A run that records frames (pictures of all nodes and of the messages in flight) for the web view,
// see script_view.hpp. A frame does not show the disks, because they would reveal two of the bugs.
// Thread rule: one thread.
#pragma once

#include <testkit/channel.hpp>

#include "watched_run.hpp"

namespace testkit::attack {

class FilmedRun final : public WatchedRun {
 public:
  using WatchedRun::WatchedRun;

  // Discards the earlier frames, and records a frame of the state before the next command.
  void begin_film();
  std::vector<Record> end_film();
  Record node_record(std::string_view type, std::uint64_t id);

 private:
  void on_sent(const raft::Message& message) override;
  void on_lost(const raft::Message& message) override;
  void on_arrival(const raft::Message& message) override;
  void after_input(const raft::Solo& node) override;

  void take_frame(const raft::Message* leaving);
  void note_fate(std::string_view fate, const raft::Message& message);

  std::vector<Record> records_;
  int frames_ = 0;
  std::size_t left_in_wave_ = 0;  // how many messages in the last frame are still in flight
  std::map<std::pair<raft::NodeId, raft::Term>, std::set<raft::NodeId>> votes_;
};

}  // namespace testkit::attack
