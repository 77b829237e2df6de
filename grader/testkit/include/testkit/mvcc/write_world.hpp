// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A GroupCommit on an engine and a disk that the test controls, for generated tests of task 4f.
//
// Interface:
//   LastWriteWorld world          the engine, with its GroupCommit, its disk and an executor
//   world.start(batch)            a task that writes the batch, and has been polled
//   world.disk.do_work()          performs the write; run_one() also runs its completion callback
//
// This header is compiled only into test programs. Thread rule: one thread.
#pragma once

#include <patina/async/offload.hpp>
#include <patina/executor.hpp>
#include <patina/mvcc/group_commit.hpp>
#include <testkit/sequences.hpp>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace testkit {

// An Offload that lets a test run a job's work first, and its completion callback some time later.
struct SteppedDisk final : patina::Offload {
  struct Job {
    std::function<void()> work, then;
  };
  std::vector<Job> jobs;
  bool is_work_done = false;  // whether the work of the first job has run

  void start(std::function<void()> work, std::function<void()> then) override {
    jobs.push_back({std::move(work), std::move(then)});
  }
  void do_work() {
    if (!std::exchange(is_work_done, true)) jobs.front().work();
  }
  void run_one() {
    do_work();
    const Job job = std::move(jobs.front());
    jobs.erase(jobs.begin());
    is_work_done = false;
    job.then();
  }
};

// An engine that remembers only the last batch written. If the batch changes a row several times,
// the last change counts.
struct LastWriteWorld : patina::storage::Engine {
  using GroupCommit = patina::mvcc::GroupCommit;
  using Rows =
      std::map<std::pair<patina::storage::Family, std::string>, std::optional<std::string>>;
  Rows written;
  bool is_full = false;
  patina::VirtualTime time;
  SteppedDisk disk;
  patina::Executor executor{time};
  std::optional<GroupCommit> commit{std::in_place, *this, disk};

  std::unique_ptr<patina::storage::View> view() const override { return nullptr; }
  GroupCommit::Outcome write(const patina::storage::Batch& batch) override {
    written.clear();
    for (const auto& [family, key, value] : batch.changes()) written[{family, key}] = value;
    if (is_full) return patina::unexpected(patina::storage::EngineError{"full", true});
    return {};
  }
  patina::JoinHandle<GroupCommit::Outcome> start(patina::storage::Batch batch) {
    auto task = executor.spawn(commit->write(std::move(batch)));
    executor.run_until_stalled();
    return task;
  }
  void put(int i) {
    patina::storage::Batch batch;
    batch.put(patina::storage::Family::data, numbered("k", i), "value");
    start(std::move(batch)).detach();
  }
  void finish_all() {
    for (; !disk.jobs.empty(); executor.run_until_stalled()) disk.run_one();
  }
};

}  // namespace testkit
