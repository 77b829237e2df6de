// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3d: random sequences of commands and restores, and what a command costs.
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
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

// The twin gets each command once, in a single session, and is never restored.
struct SessionModel {
  AppliedStore store, twin{1};
  ClientId twins_client = twin.run({}).client;
  std::vector<std::pair<Command, Answer>> last;  // of each client
  std::vector<ClientId> by_use;                  // the open sessions
  std::uint64_t restored_at = 0;

  explicit SessionModel(Dice& dice) : store{static_cast<std::uint32_t>(1 + dice.size(300))} {
    step(numbered("make a store for ", store.sessions_max) + " sessions");
  }
  void open(Dice&) {
    step(numbered("open session ", store.index + 1));
    by_use.push_back(last.emplace_back().first.client = store.run({}).client);
    if (by_use.size() > store.sessions_max) by_use.erase(by_use.begin());
  }
  void send(Dice& dice) {
    if (last.empty()) return;
    auto& [command, answer] = last[last.size() - 1 - dice.size(last.size() - 1)];
    const bool is_open = std::erase(by_use, command.client) > 0;
    if (is_open) by_use.push_back(command.client);
    if (command.serial == Serial{} || dice.one_in(2)) {
      const auto operation = static_cast<Operation>(1 + dice.below(5));
      const Serial serial{command.serial.value() + 1};
      const std::string key = numbered("k", dice.size(300));
      const std::string value(dice.size(300), 'v');
      command = {operation, command.client, serial, key, value, ""};
      if (is_open) answer = twin.run({operation, twins_client, Serial{twin.index}, key, value, ""});
    }
    Command sent = command;
    for (const std::size_t back : {std::size_t{0}, dice.size(command.serial.value() - 1)}) {
      sent.serial = Serial{command.serial.value() - back};
      step(numbered("client ", sent.client.value()) + numbered(", serial ", sent.serial.value()) +
           ": " + std::string(name_of(sent.operation)) + " " + sent.key);
      const Answer got = store.run(sent);
      const Outcome outcome = back == 0 ? answer.outcome : Outcome::stale;
      REQUIRE(got.outcome == (is_open ? outcome : Outcome::expired));
      if (is_open && back == 0) REQUIRE(got.value == answer.value);
      if (dice.one_in(2)) break;
    }
  }
  void restore(Dice& dice) {
    if (std::exchange(restored_at, store.index) == store.index) return;
    step("take a snapshot, and restore it");
    const auto snapshot = store.machine->snapshot();
    if (dice.one_in(2)) store.machine = std::make_unique<KvMachine>(store.sessions_max);
    REQUIRE(store.machine->restore(snapshot));
    check(store.machine->snapshot() == snapshot, "equal states give equal snapshots");
  }
  void compare() const {}
};

TEST_CASE("3d.60 In any sequence of commands and restores, each is applied once", "[3d.60]") {
  using M = SessionModel;
  check_sequences<M>({&M::open, &M::send, &M::send, &M::restore}, 6000);
}

TEST_CASE("3d.61 A command gets no slower with more sessions and keys", "[3d.61]") {
  check_work([](Meter& meter) {
    AppliedStore store{static_cast<std::uint32_t>(meter.size())};
    std::vector<ClientId> clients(meter.size());
    for (ClientId& client : clients) client = store.run({}).client;
    const auto put = [&](int i) {
      const ClientId client = clients[i * 77 % meter.size()];
      store.run({Operation::put, client, Serial{1}, numbered("k", 10'000 + i), "v", ""});
    };
    meter.each("apply a command", put);
    meter.each("repeat a command", put);
    meter.all("snapshot and restore",
              [&] { REQUIRE(store.machine->restore(store.machine->snapshot())); });
  });
}

TEST_CASE("3d.62 A store keeps nothing of old answers, ended sessions and erased keys", "[3d.62]") {
  AppliedStore store{4};
  const ClientId client = store.run({}).client;
  std::uint64_t serial = 0;
  check_no_growth("put and erase a new key, while other sessions come and go", [&](int i) {
    for (const auto operation : {Operation::put, Operation::erase, Operation::get})
      store.run({operation, client, Serial{++serial}, numbered("k", i), "v", ""});
    store.run({Operation::get, store.run({}).client, Serial{1}, "k", "", ""});
  });
}
