// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ScriptedNode: a Raft node that has ready what a test says, and remembers what it was told.
#pragma once

#include <patina/cluster/turn.hpp>

#include <deque>
#include <map>
#include <utility>
#include <vector>

namespace testkit::cluster {

using namespace patina::raft;
using namespace patina::cluster;

inline Entry entry(std::uint64_t index, std::uint64_t term, const char* text = "x") {
  return {Index{index}, Term{term}, Bytes(text)};
}

inline Message message(MessageType type, std::uint64_t to) {
  Message m;
  m.type = type;
  m.to = patina::raft::NodeId{to};
  return m;
}

class ScriptedNode final : public Node {
 public:
  // What follows is ready next. The entries are in the node's log from then on.
  Ready& next(const std::vector<Entry>& entries = {}) {
    Ready& ready = ready_.emplace_back();
    ready.number = ++numbered_;
    if (!entries.empty()) ready.append = {entries.front().index, entries.back().index};
    ready.must_sync = !entries.empty();
    for (const Entry& each : entries) log_[each.index] = each;
    return ready;
  }
  void replace(const Entry& entry) { log_[entry.index] = entry; }
  const std::vector<std::uint64_t>& on_disk() const { return persisted_; }

  bool is_one_at_a_time = false;  // the next Ready comes only after persisted()

  void tick() override {}
  void step(const Message&) override {}
  Proposed propose(std::span<const Bytes>) override { return {}; }
  void read_index(std::uint64_t) override {}
  Proposed change(const Configuration&) override { return {}; }
  Proposed transfer(patina::raft::NodeId) override { return {}; }
  bool has_ready() const override {
    if (ready_.empty()) return false;
    return !is_one_at_a_time || ready_.front().number == persisted_.size() + 1;
  }
  Ready ready() override {
    Ready next = std::move(ready_.front());
    ready_.pop_front();
    return next;
  }
  void persisted(std::uint64_t number) override { persisted_.push_back(number); }
  void applied(Index) override {}
  void compact(Index, Bytes) override {}
  const Entry& entry(Index index) const override { return log_.at(index); }
  Status status() const override { return {}; }
  Glance glance() const override { return {}; }

 private:
  std::deque<Ready> ready_;
  std::map<Index, Entry> log_;
  std::vector<std::uint64_t> persisted_;
  std::uint64_t numbered_ = 0;
};

}  // namespace testkit::cluster
