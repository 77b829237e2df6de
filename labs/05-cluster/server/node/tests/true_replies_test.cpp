// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The invariant: a transaction takes effect atomically and at most once. Its reply says whether it
// did, unless the reply is UNDETERMINED. Each seed begins an outage at a different moment.
#include <server/node/tests/script_client.hpp>

#include <testkit/catch.hpp>

namespace testkit::cluster {

namespace {

// The keys a and b are in one region, and k is in another. The client `far` is on a node that does
// not lead the region of a.
struct Outage {
  explicit Outage(sim::Run& run, std::chrono::seconds keep_versions = 1s)
      : cluster(run, 3, [=](NodeConfig& config) { config.keep_versions = keep_versions; }),
        victim(prepare()) {
    far.run("MSET a 0 b 0 k 0");
    cluster.run_for(200ms);
  }

  NodeId prepare() {
    cluster.settle();
    cluster.split("h");
    cluster.settle();
    return NodeId{cluster.leader(patina::cluster::first_region).value() % 3 + 1};
  }

  // Pauses the victim and drops its messages. The other nodes run `script`, and the victim resumes
  // once garbage collection has passed those writes.
  void sleep_through(const std::string& script) {
    cluster.world().pause(actor(victim));
    for (const NodeId id : cluster.members())
      if (id != victim) cluster.world().cut(actor(id), actor(victim));
    check(!near.run(script).starts_with('-'), "the other nodes go on");
    cluster.run_for(10s);
    cluster.world().heal();
    cluster.world().resume(actor(victim));
  }

  // Checks that `reply` matches the effect of a transaction that adds 1 to the keys a and `other`.
  // Both keys had the value `before`.
  void check_effect(const std::string& reply, const std::string& other, int before) {
    const auto count = [&](const std::string& key) {
      return std::stoi(near.run("INCRBY " + key + " 0").substr(1)) - before;
    };
    const int times = count("a");
    const int others = count(other);
    const bool is_true = reply.starts_with("-UNDETERMINED") ? times == 0 || times == 1
                                                            : times == (reply[0] == '-' ? 0 : 1);
    if (!is_true || times != others)
      cluster.notes.run.fail("cluster.true-reply",
                             "the reply is untrue: the writes count " + std::to_string(times) +
                                 " and " + std::to_string(others) + " times after " + reply);
  }

  FaultyCluster cluster;
  NodeId victim;
  ScriptClient far{cluster, victim};
  ScriptClient near{cluster, NodeId{victim.value() % 3 + 1}};
};

}  // namespace

TEST_CASE("A commit's reply is true although its node slept past the safepoint") {
  struct Way {
    const char* before;
    const char* commit;
    const char* other;
  };
  for (const Way& way : {Way{"PING", "INCR a", "a"},
                         {"MULTI; INCR a; INCR k", "EXEC", "k"},
                         {"BEGIN; INCR a; INCR b", "COMMIT", "b"},
                         {"BEGIN SERIALIZABLE; INCR a; INCR k", "COMMIT", "k"},
                         {"BEGIN PESSIMISTIC; INCR a; INCR k", "COMMIT", "k"}})
    sim::simulate(sim::seeds(4), [&](sim::Run& run) {
      Outage at(run);
      at.far.run(way.before);
      at.far.send(way.commit);
      run.world().run_for(std::chrono::milliseconds(run.world().stream("moment").between(20, 80)));
      at.sleep_through("MULTI; INCRBY a 100; INCRBY b 100; INCRBY k 100; EXEC");
      at.check_effect(at.far.wait().back(), way.other, 100);
    });
}

TEST_CASE("A delete that was collected still breaks a WATCH and a serializable read") {
  for (const bool watches : {true, false})
    sim::simulate([&](sim::Run& run) {
      Outage at(run);
      at.far.run(watches ? "WATCH b; MULTI; INCR a" : "BEGIN SERIALIZABLE; GET b; INCR a");
      at.sleep_through("DEL b");
      const std::string reply = at.far.run(watches ? "EXEC" : "COMMIT");
      check(reply.starts_with(watches ? "*-1" : "-"), "the delete is noticed");
      at.check_effect("-CONFLICT", "a", 0);
    });
}

TEST_CASE("A pipelined transaction commits whole or not at all, whichever command is lost") {
  for (const char* const begin : {"BEGIN", "BEGIN PESSIMISTIC", "BEGIN SERIALIZABLE"})
    sim::simulate([&](sim::Run& run) {
      Outage at(run, 600s);
      const std::vector<std::string> commands = {begin, "INCR a", "INCR k"};
      for (const std::string& lost : commands) {
        for (const std::string& command : commands) {
          if (command == lost) run.world().isolate(actor(at.victim));
          at.far.run(command);
          run.world().heal();
        }
        at.check_effect(at.far.run("COMMIT"), "k", 0);
      }
      at.check_effect(at.far.run("begin; INCR a; INCR k; commit"), "k", 0);
      at.check_effect(at.far.run("BEGIN; INCR a; INCRBY k x; COMMIT"), "k", 0);
      at.check_effect(at.far.run("BEGIN; INCR a; INCR; COMMIT"), "k", 0);
    });
}

}  // namespace testkit::cluster
