// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Requests of lab 04's tasks beyond the core, in a cluster with several regions.
#include <testkit/cluster/members.hpp>
#include <testkit/cluster/read_hunt.hpp>

#include <patina/mvcc/collect_garbage.hpp>
#include <patina/mvcc/locking.hpp>
#include <testkit/catch.hpp>
#include <testkit/check.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

using namespace testkit::cluster;
using sim::simulate;
using testkit::step;

namespace {

constexpr int keys = 100;
std::string name_of(int key) { return "filler/with-a-long-name/" + std::to_string(100 + key); }

// Regions split when they hold 16 kB; these rows need more.
Task<void> fill(Member& member, std::size_t& written) {
  for (int key = 0; key < keys; ++key) {
    auto begun = co_await Transaction::begin(member.node()->service());
    if (!begun.has_value()) co_return;
    begun.value().put(name_of(key), std::string(400, 'x'));
    const TransactionOutcome outcome = co_await begun.value().commit();
    if (outcome.kind == TransactionOutcome::Kind::committed) ++written;
  }
}

Task<void> collect(Member& member, std::optional<std::uint64_t>& removed) {
  patina::cluster::ClusterService& service = member.node()->service();
  const auto safepoint = co_await service.timestamp();
  if (!safepoint.has_value()) co_return;
  const auto done = co_await patina::mvcc::collect_garbage(service, safepoint.value());
  if (done.has_value()) removed = done.value();
}

Task<void> read_past(Member& member, patina::mvcc::Timestamp at, bool& is_refused) {
  patina::mvcc::Get past{name_of(0), at, {}};
  const auto answer = co_await ask(member.node()->service(), std::move(past));
  is_refused = !answer.has_value();
}

// Adds 1 to the first key and to the last, which live in different regions.
Task<void> count_up(Member& member, int& committed) {
  const auto body = [](patina::mvcc::LockingTransaction& transaction)
      -> Task<Result<void, patina::mvcc::NotHeld>> {
    for (const int key : {0, keys - 1}) {
      const auto value = co_await transaction.get_for_update(name_of(key));
      if (!value.has_value()) co_return patina::unexpected(value.error());
      const std::string& text = *value.value();
      transaction.put(name_of(key), text + "+");
    }
    co_return {};
  };
  const auto outcome = co_await patina::mvcc::transact_locking(member.node()->service(), body);
  if (outcome.has_value() && outcome->kind == TransactionOutcome::Kind::committed) ++committed;
}

Task<void> add_key(Member& member, std::string key, int& committed) {
  auto begun = co_await Transaction::begin(member.node()->service());
  if (!begun.has_value()) co_return;
  begun.value().put(key, "here");
  const TransactionOutcome outcome = co_await begun.value().commit();
  if (outcome.kind == TransactionOutcome::Kind::committed) ++committed;
}

Task<void> split(Member& member, std::string key) {
  static_cast<void>(co_await member.node()->service().split(std::move(key)));
}

Task<void> measure(Member& member, std::size_t& bytes) {
  auto begun = co_await Transaction::begin(member.node()->service());
  if (!begun.has_value()) co_return;
  const auto pairs = co_await begun.value().scan(patina::mvcc::Range());
  if (!pairs.has_value()) co_return;
  for (const patina::mvcc::Pair& pair : pairs.value()) bytes += pair.value.size();
}

}  // namespace

TEST_CASE("A cluster collects garbage and holds locks in all of its regions") {
  simulate([](sim::Run& run) {
    const auto tune = [](patina::cluster::NodeConfig& config) { config.region_bytes = 16 << 10; };
    testkit::cluster::Nodes<Member> nodes(run.world(), members(3, tune));
    for (int i = 0; i < 3; ++i) nodes.add();
    run.world().run_for(2s);
    std::size_t written = 0, bytes = 0;
    for (int i = 0; i < 2; ++i) {
      nodes.act(NodeId{1}, [&](Member& member) { member.run(fill(member, written)); });
      run.world().run_for(20s);
    }
    testkit::check(written == 2 * keys, "every write is committed");
    testkit::check(nodes.find(NodeId{1})->node()->status().routes.size() > 1, "there are regions");
    step("the older version of each key is collected");
    std::optional<std::uint64_t> removed;
    nodes.act(NodeId{2}, [&](Member& member) { member.run(collect(member, removed)); });
    run.world().run_for(10s);
    testkit::check(removed == keys, "one version of each key goes");
    for (const NodeId id : {NodeId{1}, NodeId{2}, NodeId{3}}) {
      bool is_refused = false;
      nodes.act(id, [&](Member& member) {
        member.run(read_past(member, patina::mvcc::Timestamp{2}, is_refused));
      });
      run.world().run_for(5s);
      testkit::check(is_refused, "nobody reads before the safepoint");
    }
    step("clients on all nodes lock two keys in two regions");
    int committed = 0;
    for (const NodeId id : {NodeId{1}, NodeId{2}, NodeId{3}})
      for (int i = 0; i < 3; ++i)
        nodes.act(id, [&](Member& member) { member.run(count_up(member, committed)); });
    run.world().run_for(20s);
    testkit::check(committed == 9, "each of them commits");
    nodes.act(NodeId{3}, [&](Member& member) { member.run(measure(member, bytes)); });
    run.world().run_for(2s);
    testkit::check(bytes == 400 * keys + 2 * 9, "no change is lost");
  });
}

TEST_CASE("A client that does not know of a split hears of both halves at once") {
  simulate([](sim::Run& run) {
    Counted cluster(run.world(), members(3));
    for (int i = 0; i < 3; ++i) cluster.nodes.add();
    run.world().run_for(2s);
    const auto add = [&](std::uint64_t node, std::string key, int& committed) {
      cluster.nodes.act(NodeId{node}, [&](Member& member) {
        member.run(add_key(member, std::move(key), committed));
      });
      run.world().run_for(2s);
    };
    int committed = 0;
    add(1, "a", committed);
    add(2, "z", committed);
    step("node 1 splits the region, three times");
    for (const char* const key : {"t", "p", "m"}) {
      cluster.nodes.act(NodeId{1}, [&](Member& member) { member.run(split(member, key)); });
      run.world().run_for(2s);
    }
    const auto searches = [&] {
      int sum = 0;
      for (auto& [node, questions] : cluster.traffic->questions) sum += questions["find-region"];
      return sum;
    };
    const int before = searches();
    step("a client on node 2 goes by the old map");
    for (const char* const key : {"z", "s", "n", "b"}) add(2, key, committed);
    testkit::check(committed == 6, "each key is written");
    testkit::check(searches() == before, "nobody asks the map group for a region");
  });
}
