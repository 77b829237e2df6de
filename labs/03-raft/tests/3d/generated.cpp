// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3d: random sequences of commands and restores, and what a command costs.
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/raft/cluster_model.hpp>
#include <testkit/raft/solo.hpp>
#include <testkit/rule.hpp>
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

struct SessionModel {
  AppliedStore store;
  std::map<std::string, std::string> values;
  std::vector<std::pair<Command, Answer>> last;  // of each client
  std::vector<ClientId> by_use;                  // the open sessions
  std::uint64_t restored_at = 0;

  explicit SessionModel(Dice& dice) : store{static_cast<std::uint32_t>(1 + dice.size(300))} {
    step(numbered("make a store for ", store.sessions_max) + " sessions");
  }
  Answer effect_of(const Command& it) {
    const bool creates = it.operation == Operation::put || it.operation == Operation::append;
    if (!creates && !values.contains(it.key)) return {Outcome::not_found, "", {}};
    std::string& value = values[it.key];
    if (it.operation == Operation::get) return {Outcome::done, value, {}};
    if (it.operation == Operation::compare_and_swap && it.expected != value)
      return {Outcome::mismatch, value, {}};
    value = it.operation == Operation::append ? value + it.value : it.value;
    if (it.operation == Operation::erase) values.erase(it.key);
    return {};
  }
  void open(Dice& dice) {
    if (dice.one_in(8)) store.index += dice.next() >> 28;
    step(numbered("open session ", store.index + 1));
    by_use.push_back(last.emplace_back().first.client = store.run({}).client);
    REQUIRE(by_use.back().value() == store.index);
    if (by_use.size() > store.sessions_max) by_use.erase(by_use.begin());
  }
  void send(Dice& dice) {
    if (last.empty()) return;
    auto& [command, answer] = last[last.size() - 1 - dice.size(last.size() - 1)];
    const bool is_open = std::erase(by_use, command.client) > 0;
    if (is_open) by_use.push_back(command.client);
    const bool is_new = command.serial == Serial{} || dice.one_in(2);
    if (is_new) {
      const auto operation = static_cast<Operation>(1 + dice.below(5));
      const Serial serial = command.serial + (dice.one_in(9) ? 1 + (dice.next() >> 28) : 1);
      std::string key(dice.one_in(4) ? 300 : 1, 'k');
      key += std::to_string(dice.size(300));
      const std::string value(dice.size(dice.one_in(40) ? 70'000 : 300),
                              store.index % 4 ? 'v' : '\0');
      std::string expected = values.contains(key) ? values[key] : "";
      if (!expected.empty() && dice.one_in(2)) expected.back() = 'x';
      command = {operation, command.client, serial, key, value, expected};
      if (is_open) answer = effect_of(command);
    }
    Command sent = command;
    for (const std::size_t back : {std::size_t{0}, dice.size(command.serial.value() - 1)}) {
      sent.serial = Serial{command.serial.value() - back};
      step(numbered("client ", sent.client.value()) + numbered(", serial ", sent.serial.value()) +
           ": " + std::string(name_of(sent.operation)) + " " + sent.key);
      const Answer got = store.run(sent);
      const Outcome outcome = back == 0 ? answer.outcome : Outcome::stale;
      if (!is_open || got.outcome == Outcome::expired) {
        const RuleScope scope("raft.sessions-end");
        REQUIRE(got.outcome == (is_open ? outcome : Outcome::expired));
      } else if (is_new && back == 0 && got.outcome != Outcome::stale) {
        const RuleScope scope("raft.kv-commands");
        REQUIRE(got.outcome == outcome);
        REQUIRE(got.value == answer.value);
      } else {
        REQUIRE(got.outcome == outcome);
        if (back == 0) REQUIRE(got.value == answer.value);
      }
      if (dice.one_in(2)) break;
    }
  }
  void restore(Dice& dice) {
    if (std::exchange(restored_at, store.index) == store.index) return;
    step_about("raft.restore-whole", "take a snapshot, and restore it");
    const auto snapshot = store.machine->snapshot();
    if (dice.one_in(2)) store.machine = std::make_unique<KvMachine>(store.sessions_max);
    REQUIRE(store.machine->restore(snapshot));
    check(store.machine->snapshot() == snapshot, "raft.equal-snapshots",
          "equal states give equal snapshots");
  }
  void compare() const {}
};

TEST_CASE("3d.60 In any sequence of commands and restores, each is applied once", "[3d.60]") {
  using M = SessionModel;
  check_sequences<M>({&M::open, &M::send, &M::send, &M::restore}, 6000, Shrink::numbers);
}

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

TEST_CASE("3d.63 Nodes that compact at any time agree, also with large numbers", "[3d.63]") {
  using M = raft::ClusterModel<'d'>;
  check_sequences<M>({&M::propose, &M::disturb, &M::compact, &M::time_out, &M::restart, &M::settle},
                     1500, Shrink::numbers);
}
