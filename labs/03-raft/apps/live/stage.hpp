// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Stage: runs five Raft nodes in the simulator, and applies the actions of the web page's user to
// them. The same referee as in the tests checks that the nodes follow Raft's rules.
//
// Interface:
//   Stage stage(seed, 'b')     enables the Raft features up to that task, here 3b
//   stage.act("kill 2")        the actions are listed in grader/workshop/live.cpp
//   stage.view()               one line of JSON, for grader/workshop/pages/cluster.js
//   meets_stub('b')            does a short run with these features hit an unimplemented stub?
//
// Before task 3c a node has no disk, so even a correct node would forget its vote in a crash. Until
// that task, a killed node is therefore only paused, and keeps its memory.
// Invariant: once the referee has found a broken rule, all further actions are ignored.
// Thread rule: one thread.
#pragma once

#include <testkit/raft/cluster.hpp>

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace live {

namespace sim = testkit::sim;

struct ElectionTimer {
  std::uint64_t elapsed_ticks = 0, timeout_ticks = 0;
};
ElectionTimer election_timer_of(const patina::raft::Node& node);

bool meets_stub(char task);

class Stage final : private sim::Run, private sim::Observer {
 public:
  static constexpr sim::ActorId nodes = 5;
  static constexpr std::chrono::milliseconds delay{80};  // the latency of each message

  Stage(std::uint64_t seed, char task);

  void act(const std::string& action);
  void note_broken(std::string_view rule, std::string_view sentence);
  [[nodiscard]] bool has_met_stub() const { return has_met_stub_; }
  [[nodiscard]] std::string view() const;

 private:
  struct Flight {
    sim::PayloadPtr payload;
    sim::Time sent;
  };
  struct Broken {
    std::string rule, sentence;
    sim::ActorId node = 0;  // whose code has failed; 0 if that is unknown
  };

  [[nodiscard]] std::uint64_t seed() const override { return seed_; }
  sim::World& world() override { return world_; }
  void tell(std::string_view, std::string_view) override {}
  bool allows(std::string_view, std::uint64_t) override { return true; }
  void show(std::function<sim::Lane(sim::ActorId)>) override {}
  [[noreturn]] void fail(std::string_view rule, std::string_view sentence,
                         std::vector<std::uint64_t>) override;
  [[noreturn]] void fail_about(std::string_view rule, std::string_view sentence,
                               std::vector<std::string>) override;
  [[noreturn]] void fail_in_vain(std::string_view rule, std::string_view sentence,
                                 std::uint64_t) override;
  void before(const sim::Event& event) override;
  void after(const sim::Event& event) override;

  void carry_out(const std::string& action);
  void set_killed(sim::ActorId id, bool is_killed);
  void propose(sim::ActorId id, const std::string& value);
  void set_links();
  void narrate(const std::string& line);

  std::uint64_t seed_;
  char task_;
  sim::World world_;
  std::optional<testkit::raft::Cluster> cluster_;
  std::map<std::uint64_t, Flight> flights_;  // the key is the simulator's message number
  std::set<sim::ActorId> killed_;
  std::set<std::pair<sim::ActorId, sim::ActorId>> cuts_;
  std::map<sim::ActorId, std::string> told_;  // the last line logged about each node
  std::deque<std::string> story_;             // the latest lines of the page's event log
  std::uint64_t deliveries_ = 0;
  sim::ActorId running_ = 0;  // the node that got the latest input
  std::optional<Broken> broken_;
  bool has_met_stub_ = false;
};

}  // namespace live
