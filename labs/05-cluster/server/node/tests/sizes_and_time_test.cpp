// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests of data larger than one message, wrong clocks, real-time order and garbage collection.
#include <server/node/tests/mixed_clients.hpp>

#include <testkit/catch.hpp>

namespace testkit::cluster {

namespace {

namespace mvcc = patina::mvcc;
using patina::cluster::OpenTransaction;

// Locks "a" and never commits, like a client that dies after its prewrite.
Task<void> abandon_lock(Host& host, bool& is_locked) {
  mvcc::Service& service = host.node()->service();
  const auto start = co_await service.timestamp();
  if (!start.has_value()) co_return;
  mvcc::Prewrite prewrite;
  prewrite.start = start.value();
  prewrite.primary = "a";
  prewrite.mutations.push_back({mvcc::LockKind::put, "a", "0"});
  prewrite.ttl_ms = 3000;
  mvcc::Request request = std::move(prewrite);
  const auto answer = co_await service.call(std::move(request));
  is_locked = answer.has_value();
}

// Two transactions begin, and then both write the same key without reading it.
Task<void> write_overlapping(Host& host, int& commits) {
  patina::cluster::ClusterService& service = host.node()->service();
  OpenTransaction first_entry(service.open_transactions());
  OpenTransaction second_entry(service.open_transactions());
  first_entry.is_explicit = second_entry.is_explicit = true;
  auto first = co_await Transaction::begin(service);
  auto second = co_await Transaction::begin(service);
  if (!first.has_value() || !second.has_value()) co_return;
  first_entry.begun(first->start());
  second_entry.begun(second->start());
  for (Transaction* const each : {&first.value(), &second.value()}) {
    each->put("k", "v");
    const TransactionOutcome outcome = co_await each->commit();
    commits += outcome.kind == TransactionOutcome::Kind::committed ? 1 : 0;
  }
}

Task<void> read_after_a_while(Host& host, bool& has_read) {
  OpenTransaction entry(host.node()->service().open_transactions());
  auto begun = co_await Transaction::begin(host.node()->service());
  if (!begun.has_value()) co_return;
  entry.begun(begun->start());
  co_await patina::sleep_for(8s);
  const auto value = co_await begun->get("a");
  has_read = value.has_value();
}

}  // namespace

TEST_CASE("A transaction and a scan may be larger than one message") {
  sim::simulate([](sim::Run& run) {
    FaultyCluster cluster(run);
    cluster.settle();
    // Use a follower, because the leader's own requests do not cross the network.
    const NodeId follower{cluster.leader(patina::cluster::first_region).value() % 3 + 1};
    cluster.finish(follower, [&](Host& host) { return write_everything(cluster, host); });
    check_recovery(cluster);  // writes and scans more than twice small_message_bytes
    check(cluster.notes.committed == cluster.notes.history.transactions().size(),
          "a client that is alone commits each transaction");
  });
}

TEST_CASE("A dead client's locks expire after the clocks were a day ahead") {
  sim::simulate([](sim::Run& run) {
    FaultyCluster cluster(run);
    for (const bool is_ahead : {true, false}) {
      for (const NodeId id : cluster.members()) {
        cluster.machine(id).is_day_ahead = is_ahead;
        cluster.restart(id);
      }
      cluster.settle();
      cluster.finish(NodeId{1}, [&](Host& host) { return write_everything(cluster, host); });
    }
    bool is_locked = false;
    cluster.finish(NodeId{1}, [&](Host& host) { return abandon_lock(host, is_locked); });
    check(is_locked, "the key is locked");
    check_recovery(cluster);
  });
}

TEST_CASE("Of two overlapping explicit writers of a key, one commits") {
  sim::simulate([](sim::Run& run) {
    FaultyCluster cluster(run);
    cluster.settle();
    cluster.run_for(1s);
    int commits = 0;
    cluster.finish(NodeId{2}, [&](Host& host) { return write_overlapping(host, commits); });
    check(commits == 1, "exactly one of them commits");
  });
}

TEST_CASE("Garbage collection waits for an open transaction") {
  sim::simulate([](sim::Run& run) {
    FaultyCluster cluster(run);
    cluster.settle();
    bool has_read = false;
    cluster.finish(NodeId{2}, [&](Host& host) { return read_after_a_while(host, has_read); });
    check(has_read, "it still reads its snapshot");
    check_recovery(cluster);
  });
}

}  // namespace testkit::cluster
