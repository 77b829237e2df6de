// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A program that uses the include paths and types of version 0.1.0. It parses a Redis command, and
// runs it in a transaction on lab 04's store.
#include <patina/base/assert.hpp>
#include <patina/cluster/fleet.hpp>
#include <patina/cluster/groups.hpp>
#include <patina/cluster/hello.hpp>
#include <patina/executor.hpp>
#include <patina/mvcc/direct_store.hpp>
#include <patina/resp/data_commands.hpp>
#include <patina/resp/parser.hpp>
#include <patina/storage/memory_engine.hpp>

#include <string>
#include <utility>

namespace {

using namespace patina;

Task<std::string> run(mvcc::Service& store, std::string line) {
  resp::Parser parser;
  parser.feed(line);
  resp::Words words = parser.next().value();
  resp::ScanCursors cursors;
  auto transaction = co_await mvcc::Transaction::begin(store);
  const auto reply = co_await resp::run_data(transaction.value(), std::move(words), cursors);
  const mvcc::TransactionOutcome outcome = co_await transaction->commit();
  PATINA_ASSERT(outcome.kind == mvcc::TransactionOutcome::committed, "nobody else writes");
  co_return reply.value();
}

}  // namespace

raft::Ticks longest_timeout(const cluster::Groups& groups, const cluster::FleetReplica& replica) {
  const std::map<cluster::GroupId, std::unique_ptr<raft::Raft>>& all = groups.all();
  const raft::Raft& own = replica.raft();
  raft::Ticks longest = own.election_timeout_ticks();
  for (const auto& [group, node] : all) longest = std::max(longest, node->election_timeout_ticks());
  return longest;
}

int main() {
  storage::MemoryEngine engine;
  mvcc::SystemTimeOfDay time;
  mvcc::DirectStore store(engine, time);
  RealTime driver;
  Executor executor(driver);
  PATINA_ASSERT(executor.block_on(run(store, "SET city Oslo\r\n")) == "+OK\r\n", "SET is done");
  PATINA_ASSERT(executor.block_on(run(store, "GET city\r\n")) == "$4\r\nOslo\r\n", "GET sees it");

  const cluster::Identity own{"shop", cluster::NodeId{1}};
  const cluster::Hello hello{cluster::protocol_version, {"shop", cluster::NodeId{2}}, own.node};
  PATINA_ASSERT(objection(cluster::decode_hello(encode(hello)), own).empty(), "a peer is welcome");
}
