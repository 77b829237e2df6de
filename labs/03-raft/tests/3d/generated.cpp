// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3d: what a command costs, in work and in memory.
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/raft/solo.hpp>
#include <testkit/sequences.hpp>
#include <testkit/work.hpp>

#include <patina/kv/kv_machine.hpp>

using namespace testkit;
using namespace patina::kv;

struct AppliedStore {
  std::uint32_t sessions_max;
  std::unique_ptr<KvMachine> machine = std::make_unique<KvMachine>(sessions_max);
  std::uint64_t index = 0;

  Answer run(const Command& command) {
    const auto answer = decode<Answer>(machine->apply(Index{++index}, encode(command)));
    check(answer.has_value(), "apply returns an encoded Answer");
    return answer.value_or(Answer{});
  }
};

TEST_CASE("3d.61 A command gets no slower with more keys", "[3d.61]") {
  check_work([](Meter& meter) {
    AppliedStore store{1};
    Command command{Operation::put, store.run({}).client, {}, "", "v", "v"};
    const auto run = [&](Operation operation, int key) {
      command = {operation, command.client, command.serial + 1, numbered("k", 10'000 + key), "",
                 ""};
      REQUIRE(store.run(command).outcome == Outcome::done);
    };
    using enum Operation;
    for (const Operation operation : {put, append, compare_and_swap, get})
      meter.each(name_of(operation).data(), [&](int i) { run(operation, i); });
    meter.each("query", [&](int) { store.machine->query(encode(command)); });
    meter.all("snapshot and restore",
              [&] { REQUIRE(store.machine->restore(store.machine->snapshot())); });
    meter.each("erase", [&](int i) { run(erase, meter.size() - 1 - i); });
  });
}

TEST_CASE("3d.62 Old answers, sessions, keys and snapshots keep no memory", "[3d.62]") {
  AppliedStore store{4};
  const ClientId client = store.run({}).client;
  std::uint64_t serial = 0;
  check_no_growth("put and erase a new key, while other sessions come and go", [&](int i) {
    for (const auto operation : {Operation::put, Operation::erase, Operation::get})
      store.run({operation, client, Serial{++serial}, numbered("k", i), "v", ""});
    store.run({Operation::get, store.run({}).client, Serial{1}, "k", "", ""});
  });
  raft::Solo node(1, 3, patina::raft::features_up_to('d'));
  check_no_growth("install a snapshot, and take one", [&](std::uint64_t i) {
    node.answer(raft::install(2, 1, raft::snapshot({2 * i + 1, 1}, raft::voters_up_to(3), "s")));
    node.answer(raft::append(2, 1, {2 * i + 1, 1}, raft::log(2 * i + 2, {1}), 2 * i + 2));
    node->compact(Index{2 * i + 2}, Bytes("s"));
    node.applied.clear();
  });
}
