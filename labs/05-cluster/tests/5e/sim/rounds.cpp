// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5e: how many questions a request costs, while routes are known, old, or cut off.
#include <patina/cluster/calls.hpp>
#include <patina/codecs/question_codecs.hpp>
#include <server/client/cluster_service.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/check_equal.hpp>
#include <testkit/cluster/nodes.hpp>
#include <testkit/sim/run.hpp>

#include <memory>
#include <string>
#include <utility>
#include <vector>

using namespace testkit;
using namespace testkit::cluster;
using namespace patina::cluster;
using namespace std::chrono_literals;
using patina::Task;
using sim::simulate;
namespace mvcc = patina::mvcc;

namespace {

// What all nodes answer from: who leads, and which regions there are.
struct Truth {
  std::vector<Region> regions = {{first_region, {}, Epoch{1}}};
  NodeId leader{1};
  int losses = 0;     // so many answers say that the command may be lost
  std::string asked;  // what the nodes were asked: "find 1:get ", the node before a request
};

// A node that serves by the truth, and a client in it.
struct Desk {
  Desk(Surroundings& around, Executor& executor, Truth& of)
      : truth(of),
        id(around.id),
        run(executor),
        calls(around.transport, executor, around.driver),
        service(calls, executor, around.driver, {NodeId{1}, NodeId{2}, NodeId{3}}) {
    calls.on_question([this](NodeId, std::string question, patina::Time) -> Task<std::string> {
      co_return to_bytes(answer(from_bytes<Question>(question).value()));
    });
  }

  Reply answer(const Question& question) {
    if (const auto* const find = std::get_if<FindRegion>(&question)) {
      truth.asked += "find ";
      for (const Region& region : truth.regions)
        if (region.keys.has(find->key)) return Route{region, {}};
    }
    const auto& ask = std::get<AskRegion>(question);
    truth.asked += to_string(id) + (ask.request.index() == 0 ? ":get " : ":commit ");
    Trouble trouble;
    trouble.leader = truth.leader;
    if (id != truth.leader) return trouble;
    trouble.kind = Trouble::Kind::epoch_changed;
    trouble.regions = truth.regions;
    if (ask.epoch != truth.regions.front().epoch) return trouble;
    trouble.kind = Trouble::Kind::lost;
    if (truth.losses-- > 0) return trouble;
    if (ask.request.index() == 0) return mvcc::Answer(mvcc::Get::Answer{});
    return mvcc::Answer(mvcc::Commit::Answer{mvcc::Commit::Outcome::committed, {}});
  }

  Task<> request(mvcc::Request asked) {
    const auto reply = co_await service.call(std::move(asked));
    if (reply.has_value()) ++answered;
  }

  Truth& truth;
  NodeId id;
  Executor& run;
  Calls calls;
  ClusterService service;
  int answered = 0;
};

// Three nodes. Requests come from the third one.
struct Desks {
  explicit Desks(sim::Run& of)
      : run(of), nodes(run.world(), [this](Surroundings& around, Executor& executor) {
          return std::make_unique<Desk>(around, executor, truth);
        }) {
    for (int i = 0; i < 3; ++i) nodes.add();
  }
  // What the nodes are asked until the request has its answer.
  std::string cost_of(mvcc::Request request) {
    truth.asked.clear();
    const int before = nodes.find(NodeId{3})->answered;
    nodes.act(NodeId{3}, [&](Desk& desk) { desk.run.spawn(desk.request(request)).detach(); });
    run.world().run_for(5s);
    check(nodes.find(NodeId{3})->answered == before + 1, "routes.progress",
          "the request has its answer; the nodes were asked: " + truth.asked);
    return truth.asked;
  }

  Truth truth;
  sim::Run& run;
  Nodes<Desk> nodes;
};

mvcc::Get get(const char* key) { return {key, mvcc::Timestamp{10}, {}}; }

}  // namespace

TEST_CASE("5e.20 A request by a known route costs one question, and none to the map group",
          "[5e.20]") {
  simulate([](sim::Run& run) {
    Desks desks(run);
    step("read a, then a again, and then z, which is in the same region");
    check_equal(desks.cost_of(get("a")), "find 1:get ", "the first request looks for the region");
    check_equal(desks.cost_of(get("a")), "1:get ", "the second request knows the region");
    check_equal(desks.cost_of(get("z")), "1:get ",
                "a request for another key of the region knows it too");
  });
}

TEST_CASE("5e.21 An old epoch or an old leader costs one more question", "[5e.21]") {
  simulate([](sim::Run& run) {
    Desks desks(run);
    desks.cost_of(get("m"));
    step("the region splits");
    desks.truth.regions = {{first_region, {"", "k"}, Epoch{2}}, {GroupId{2}, {"k", {}}, Epoch{2}}};
    check_equal(desks.cost_of(get("m")), "1:get 1:get ", "the same node is asked again");
    check_equal(desks.cost_of(get("a")), "1:get ", "the client knows both regions now");
    step("node 2 leads");
    desks.truth.leader = NodeId{2};
    check_equal(desks.cost_of(get("m")), "1:get 2:get ", "the old leader names the new one");
    check_equal(desks.cost_of(get("m")), "2:get ", "the client remembers the new leader");
  });
}

TEST_CASE("5e.22 A client whose commit may be lost asks again, and learns how it ended",
          "[5e.22]") {
  simulate([](sim::Run& run) {
    Desks desks(run);
    desks.cost_of(get("m"));
    step("the node answers `lost` twice");
    desks.truth.losses = 2;
    const mvcc::Commit commit{mvcc::Timestamp{10}, mvcc::Timestamp{12}, {"m"}};
    check_equal(desks.cost_of(commit), "1:commit 1:commit 1:commit ",
                "the client asks until an answer says how the commit ended");
  });
}
