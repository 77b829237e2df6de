// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A simulated machine with the faults that the Nemesis does not inject: its disk may stall, its
// files may be changed while the node is down, and its clock may be a day ahead.
//
// Interface:
//   Machine                     the faults of one machine; it outlives the processes on it
//   Host                        one process: a node with its rows, started as `patina node` does
//   copy_folder(files)          returns a copy of every file, as it is now
//   restore_folder(files, copy) durably replaces the files with the copy; an empty copy wipes the
//                               disk
//   flip_bit(files, name, draw) flips a bit in the used part of the file; false if there is none
// Thread rule: one thread.
#pragma once

#include <server/node/tests/resp_front.hpp>
#include <testkit/cluster/members.hpp>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace testkit::cluster {

using patina::cluster::NodeConfig;
using patina::cluster::NodeError;
using patina::storage::Directory;
using FolderCopy = std::map<std::string, std::string>;

FolderCopy copy_folder(Directory& files);
void restore_folder(Directory& files, const FolderCopy& copy);
bool flip_bit(Directory& files, const std::string& name, std::uint64_t draw);

// A stall lets `skips` more jobs start, and then holds all jobs back for `length`.
struct Stall {
  std::uint64_t skips = 0;
  sim::Duration length{};
  std::optional<sim::Time> until{};  // set once it has begun
};

struct Machine {
  std::vector<NodeId> peers;
  bool joins = false;
  bool is_day_ahead = false;
  std::function<void(Directory&)> before_start;  // runs once
  std::optional<Stall> log_stall, background_stall;
  std::uint64_t starts = 0;

  bool may_be_refused = false;  // its log or its identity was tampered with
  bool has_flipped_rows = false;
  bool is_refused = false;
  bool is_leaving = false;
  bool is_removed = false;
};

class StallingOffload final : public patina::Offload {
 public:
  StallingOffload(patina::Offload& below, std::optional<Stall>& stall, const sim::World& world)
      : below_(below), stall_(stall), world_(world) {}

  void start(std::function<void()> work, std::function<void()> then) override;
  bool is_due() const { return !held_.empty() && (!stall_ || !stall_->until); }
  void release();

 private:
  patina::Offload& below_;
  std::optional<Stall>& stall_;
  const sim::World& world_;
  std::vector<std::pair<std::function<void()>, std::function<void()>>> held_;
};

class Host final : private patina::mvcc::TimeOfDay {
 public:
  Host(Surroundings& around, Executor& executor, const NodeConfig& config, Machine& machine,
       const sim::World& world);

  patina::cluster::Node* node() { return failure() ? nullptr : node_.get(); }
  const std::optional<NodeError>& failure() const { return node_ ? node_->failure() : error_; }
  bool has_rows() const { return rows_ != nullptr; }
  RespFront& front() { return *front_; }  // REQUIRES: node()
  Directory& files() { return around_.files; }
  void run(Task<void> task) { executor_.spawn(std::move(task)).detach(); }

  StallingOffload log_work, background_work;
  bool has_client = false;
  bool is_removing = false;

 private:
  std::uint64_t milliseconds() override { return around_.clock.milliseconds() + ahead_ms_; }

  Surroundings& around_;
  Executor& executor_;
  std::uint64_t ahead_ms_;
  std::optional<NodeError> error_;
  patina::storage::SqliteVfs vfs_;
  std::unique_ptr<patina::storage::SqliteEngine> rows_;
  std::unique_ptr<patina::cluster::Node> node_;
  std::unique_ptr<RespFront> front_;
};

}  // namespace testkit::cluster
