// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The log and the metrics of a run, which the learner uses to investigate an incident of task 5k.
// No test's verdict depends on them.
// Thread rule: one thread.
#pragma once

#include <patina/oncall/telemetry.hpp>
#include <testkit/sim.hpp>

#include <array>
#include <map>
#include <string>
#include <vector>

namespace testkit::oncall {

inline constexpr sim::ActorId shop_nodes = 3;

struct Monitor {
  struct Line {
    sim::Time at;
    sim::ActorId node;
    std::string text;
  };

  void print_log() const;
  void print_metrics() const;

  std::vector<Line> lines;
  std::map<std::string, std::array<int, shop_nodes>> metrics;
};

// Each line is also an event of the simulator, so that reports can draw it.
class NodeTelemetry final : public patina::oncall::Telemetry {
 public:
  NodeTelemetry(Monitor& monitor, sim::World& world, sim::ActorId node)
      : monitor_(monitor), world_(world), node_(node) {}
  void log(const std::string& line) override;
  void count(const std::string& metric) override;
  // Discards all further logs and metrics. A simulated crash runs destructors and a real crash does
  // not, so anything that those destructors report must be ignored.
  void mute() { is_muted_ = true; }

 private:
  Monitor& monitor_;
  sim::World& world_;
  sim::ActorId node_;
  bool is_muted_ = false;
};

}  // namespace testkit::oncall
