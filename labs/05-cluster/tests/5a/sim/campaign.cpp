// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5a: a network that loses, doubles and reorders, and nodes that crash.
#include <testkit/cluster/check_equal.hpp>
#include <testkit/cluster/peer.hpp>
#include <testkit/rule.hpp>

using namespace testkit;
using namespace testkit::cluster;
using namespace std::chrono_literals;
using sim::simulate;

TEST_CASE("5a.13 An answer from before a restart is for nobody", "[5a.13]") {
  simulate([](sim::Run& run) {
    Nodes<Server> nodes(run.world());
    const NodeId one = nodes.add(), two = nodes.add();
    step("node 1 asks, crashes, comes back and asks something else");
    nodes.act(one, [&](Server& peer) { peer.ask(two, "300 old", 10s); });
    run.world().run_for(100ms);
    run.world().crash(actor(one));
    run.world().restart(actor(one));
    run.world().run_for(10ms);
    nodes.act(one, [&](Server& peer) { peer.ask(two, "600 new", 10s); });
    run.world().run_for(400ms);
    check_equal(nodes.find(one)->outcome(0), "", "the old answer has come, and is ignored");
    run.world().run_for(1s);
    check_equal(nodes.find(one)->outcome(0), "new", "the call gets its own answer");
  });
}

namespace {

// Each question asks for a word of its own, so that no answer can be taken for another one.
void ask_around(sim::Run& run, Nodes<Server>& nodes, const std::string& word, int questions) {
  patina::base::Random random = run.world().stream("questions " + word);
  for (int i = 0; i < questions; ++i) {
    const NodeId from = nodes.ids()[random.below(3)];
    const NodeId to = nodes.ids()[random.below(3)];
    const std::string work = std::to_string(random.below(40));
    nodes.act(from,
              [&](Server& peer) { peer.ask(to, work + " " + word + std::to_string(i), 400ms); });
    run.world().run_for(sim::Duration(random.below(5000)));
  }
  run.world().run_for(500ms);
}

bool has_timed_out(const Server::Call& call) {
  return call.outcome == "timed out" && call.took >= 400ms && call.took < 402ms;
}

// node 2 asked node 3 "17 a42". After 35 ms the call ended with "a40"
std::string story_of(NodeId from, const Server::Call& call) {
  const auto took = std::chrono::duration_cast<std::chrono::milliseconds>(call.took).count();
  const std::string asked = "node " + to_string(from) + " asked node " + to_string(call.to) + " " +
                            quoted(call.question) + ". ";
  if (call.outcome.empty()) return asked + "The call has not ended";
  return asked + "After " + std::to_string(took) + " ms the call ended with " +
         quoted(call.outcome);
}

// Looks at the questions of one ask_around().
void judge_answers(sim::Run& run, const Nodes<Server>& nodes, char word, bool is_network_bad) {
  for (const NodeId id : nodes.ids()) {
    for (const Server::Call& call : nodes.find(id)->asked()) {
      const std::string right = word_of(call.question);
      if (right[0] != word || call.outcome == right) continue;
      if (is_network_bad && has_timed_out(call)) continue;
      const std::string expected =
          quoted(right) + (is_network_bad ? ", or \"timed out\" after 400 ms" : "");
      const bool is_mistimed =
          call.outcome.empty() || (is_network_bad && call.outcome == "timed out");
      run.fail_about(is_mistimed ? "calls.deadline" : "calls.own-answer",
                     story_of(id, call) + ". Right is " + expected, {right, call.outcome});
    }
  }
}

}  // namespace

TEST_CASE("5a.14 In a bad network a call gets its own answer, or ends at its deadline", "[5a.14]") {
  simulate(sim::seeds(20), [](sim::Run& run) {
    sim::NetworkOptions bad;
    bad.delay_max = 50ms;
    bad.loss_per_million = 100'000;
    bad.duplicate_per_million = 200'000;
    bad.slow_per_million = 50'000;
    run.world().set_network(bad);
    Nodes<Server> nodes(run.world());
    for (int i = 0; i < 3; ++i) nodes.add();
    ask_around(run, nodes, "a", 100);
    judge_answers(run, nodes, 'a', true);
    step("the network is well again");
    run.world().heal();
    ask_around(run, nodes, "b", 50);
    judge_answers(run, nodes, 'b', false);
    testkit::step_about("calls.cancel", "all calls have ended");
    for (const NodeId id : nodes.ids())
      check_equal(nodes.find(id)->busy, 0, "no work is left at node " + to_string(id));
  });
}
