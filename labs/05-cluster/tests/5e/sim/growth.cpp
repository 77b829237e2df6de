// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5e: a region that grows until it splits by itself, under the hands of a client.
#include <testkit/cluster/members.hpp>

#include <testkit/catch.hpp>
#include <testkit/check.hpp>

#include <string>

using namespace testkit::cluster;
using sim::simulate;
using testkit::step;

namespace {

// Writes 40 kB, under keys that are longer than what a std::string keeps in itself.
Task<void> fill(Member& member, std::size_t& written) {
  for (int i = 100; i < 200; ++i) {
    auto begun = co_await Transaction::begin(member.node()->service());
    if (!begun.has_value()) co_return;
    begun.value().put("filler/with-a-long-name/" + std::to_string(i), std::string(400, 'x'));
    const TransactionOutcome outcome = co_await begun.value().commit();
    if (outcome.kind == TransactionOutcome::Kind::committed) ++written;
  }
}

Task<void> count(Member& member, std::size_t& rows) {
  auto begun = co_await Transaction::begin(member.node()->service());
  if (!begun.has_value()) co_return;
  const auto pairs = co_await begun.value().scan(patina::mvcc::Range());
  if (pairs.has_value()) rows = pairs.value().size();
}

}  // namespace

TEST_CASE("5e.14 A region that has grown too large splits, and every write stays", "[5e.14]") {
  simulate([](sim::Run& run) {
    const auto tune = [](patina::cluster::NodeConfig& config) { config.region_bytes = 16 << 10; };
    testkit::cluster::Nodes<Member> nodes(run.world(), members(3, tune));
    for (int i = 0; i < 3; ++i) nodes.add();
    run.world().run_for(2s);
    step("a client writes 40 kB into a region that may hold 16");
    std::size_t written = 0, rows = 0;
    nodes.act(NodeId{1}, [&](Member& member) { member.run(fill(member, written)); });
    run.world().run_for(20s);
    testkit::check(written == 100, "routes.progress", "every write is committed");
    testkit::check(nodes.find(NodeId{1})->node()->status().routes.size() > 1, "the region splits");
    step("the same client, which knew the region before its split, reads all keys");
    nodes.act(NodeId{1}, [&](Member& member) { member.run(count(member, rows)); });
    run.world().run_for(2s);
    testkit::check(rows == 100, "routes.progress", "every key is there");
  });
}
