// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3d: random sequences of commands, queries and snapshot restores on the key-value state machine.
#include <testkit/catch.hpp>
#include <testkit/reach.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

#include <patina/kv/kv_machine.hpp>

using namespace testkit;
using namespace patina::kv;

static const Reach machine_reach("3d KvMachine",
                                 {"open", "get", "put", "append", "erase", "compare_and_swap",
                                  "a repeated command", "a stale command",
                                  "a command without a session", "bytes that are no command",
                                  "query", "restore", "restore over another state",
                                  "restore of damaged bytes"},
                                 // These pairs of a command and a state cannot occur, because the
                                 // commands need a session.
                                 {{"get", "no session"},
                                  {"put", "no session"},
                                  {"append", "no session"},
                                  {"erase", "no session"},
                                  {"compare_and_swap", "no session"},
                                  {"a repeated command", "no session"},
                                  {"a stale command", "no session"}});

struct SessionModel {
  std::uint32_t sessions_max;
  std::unique_ptr<KvMachine> machine = std::make_unique<KvMachine>(sessions_max);
  KvMachine twin{sessions_max};  // gets the same commands, but is never restored
  std::uint64_t index = 0;
  std::map<std::string, std::string> values;
  std::vector<std::pair<Command, Answer>> last;  // each client's last command and its answer
  std::vector<ClientId> by_use;                  // open sessions, least recently used first
  Bytes older_snapshot = twin.snapshot();
  std::optional<std::uint64_t> restored_at;

  explicit SessionModel(Dice& dice) : sessions_max(static_cast<std::uint32_t>(1 + dice.size(300))) {
    step(numbered("make a store for ", sessions_max) + " sessions");
  }

  Kinds kinds() const {
    const auto is_empty = [](const auto& each) { return each.second.empty(); };
    return {{"no session", by_use.empty()},
            {"room for a session", !by_use.empty() && by_use.size() < sessions_max},
            {"no room for a session", by_use.size() == sessions_max},
            {"a session has ended", last.size() > by_use.size()},
            {"no keys", values.empty()},
            {"an empty value", std::ranges::any_of(values, is_empty)},
            {"just restored", restored_at == index}};
  }

  static Answer decoded(const Bytes& bytes) {
    const auto answer = decode<Answer>(bytes);
    check(answer.has_value(), "the store returns an encoded Answer");
    return answer.value_or(Answer{});
  }

  Answer run(std::string_view operation, const Command& command) {
    machine_reach.count(operation, *this);
    const Bytes bytes = encode(command);
    ++index;
    twin.apply(Index{index}, bytes);
    return decoded(machine->apply(Index{index}, bytes));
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

  std::string draw_key(Dice& dice) const {
    if (!values.empty() && dice.one_in(3))
      return std::next(values.begin(), static_cast<std::ptrdiff_t>(dice.below(values.size())))
          ->first;
    if (dice.one_in(12)) return dice.one_in(2) ? std::string("1 \0\n\xff", 5) : "";
    const std::string prefix(dice.one_in(4) ? 300 : 1, 'k');
    return prefix + std::to_string(dice.size(300));
  }

  Command draw_command(Dice& dice, const Command& before) const {
    Command command = before;
    command.operation = static_cast<Operation>(1 + dice.below(5));
    command.serial = before.serial + (dice.one_in(9) ? 1 + (dice.next() >> 28) : 1);
    command.key = draw_key(dice);
    const std::size_t size = dice.size(dice.one_in(40) ? 70'000 : 300);
    command.value = std::string(size, index % 4 == 0 ? '\0' : 'v');
    command.expected = values.contains(command.key) ? values.at(command.key) : "";
    if (!command.expected.empty() && dice.one_in(2)) command.expected.back() = 'x';
    if (command.operation == Operation::compare_and_swap && dice.one_in(3)) {
      const std::string near = command.expected;
      command.expected =
          std::array{std::string(), near.substr(0, near.size() / 2), near + "v"}[dice.below(3)];
      if (dice.one_in(2)) command.value = near;
    }
    return command;
  }

  void open(Dice& dice) {
    Command command;
    if (!last.empty() && dice.one_in(4)) command = last.back().first;
    command.operation = Operation::open;
    if (dice.one_in(8)) index += dice.next() >> 28;
    step(numbered("open session ", index + 1) + numbered(" as client ", command.client.value()));
    const ClientId client = run("open", command).client;
    REQUIRE(client.value() == index);
    by_use.push_back(client);
    last.emplace_back().first.client = client;
    if (by_use.size() > sessions_max) by_use.erase(by_use.begin());
  }

  Answer tell_and_run(std::string_view operation, const Command& sent) {
    step(numbered("client ", sent.client.value()) + numbered(", serial ", sent.serial.value()) +
         ": " + std::string(name_of(sent.operation)) + " " + Catch::Detail::stringify(sent.key));
    return run(operation, sent);
  }

  void send_without_session(const Command& command) {
    const Answer got = tell_and_run("a command without a session", command);
    const RuleScope scope("raft.sessions-end");
    REQUIRE(got.outcome == Outcome::expired);
  }

  static void expect(const Answer& got, const Answer& expected, bool is_new) {
    check(got.outcome != Outcome::expired, "raft.sessions-end", "the session is still open");
    if (is_new && got.outcome != Outcome::stale) {
      const RuleScope scope("raft.kv-commands");
      REQUIRE(got.outcome == expected.outcome);
      REQUIRE(got.value == expected.value);
    }
    REQUIRE(got.outcome == expected.outcome);
    if (got.outcome != Outcome::stale) REQUIRE(got.value == expected.value);
  }

  void send(Dice& dice) {
    if (last.empty() || dice.one_in(10)) {
      Command unknown;
      unknown.client = ClientId{dice.one_in(2) ? index + 1 : 0};
      return send_without_session(draw_command(dice, unknown));
    }
    auto& [command, answer] = last[last.size() - 1 - dice.size(last.size() - 1)];
    if (std::erase(by_use, command.client) == 0) {
      const bool is_new = command.serial == Serial{} || dice.one_in(2);
      return send_without_session(is_new ? draw_command(dice, command) : command);
    }
    by_use.push_back(command.client);
    const std::size_t age = command.serial == Serial{} ? 0 : dice.below(4);
    if (age == 2 && command.serial > Serial{1}) {
      Command stale = command;
      stale.serial = Serial{command.serial.value() - 1 - dice.size(command.serial.value() - 2)};
      return expect(tell_and_run("a stale command", stale), {Outcome::stale, "", {}}, false);
    }
    if (age == 1) {
      // Only the serial tells that a command is repeated, so the rest of it may differ.
      Command again = dice.one_in(3) ? draw_command(dice, command) : command;
      again.serial = command.serial;
      return expect(tell_and_run("a repeated command", again), answer, false);
    }
    command = draw_command(dice, command);
    const Answer got = tell_and_run(name_of(command.operation), command);
    answer = effect_of(command);
    expect(got, answer, true);
    if (dice.one_in(2)) expect(tell_and_run("a repeated command", command), answer, false);
  }

  // The contract: "Bytes that are no command: invalid, and nothing changes."
  void send_garbage(Dice& dice) {
    std::string bytes(
        encode(draw_command(dice, last.empty() ? Command{} : last.back().first)).view());
    bytes = dice.one_in(2) ? bytes + "?" : bytes.substr(0, bytes.size() / 2);
    if (decode<Command>(Bytes(bytes))) return;
    step_about("raft.kv-commands", "apply a command that is cut short, or has an extra byte");
    machine_reach.count("bytes that are no command", *this);
    ++index;
    twin.apply(Index{index}, Bytes("?"));
    REQUIRE(decoded(machine->apply(Index{index}, Bytes(bytes))).outcome == Outcome::invalid);
  }

  // The contract of a query: "A get, whatever its client and serial; any other operation is
  // invalid." So a get needs no session.
  void query(Dice& dice) {
    Command question = draw_command(dice, last.empty() ? Command{} : last.front().first);
    if (!dice.one_in(4)) question.operation = Operation::get;
    if (dice.one_in(2)) question.serial = Serial{1};
    step_about("raft.kv-commands", "query: " + std::string(name_of(question.operation)) + " " +
                                       Catch::Detail::stringify(question.key));
    machine_reach.count("query", *this);
    const Answer got = decoded(machine->query(encode(question)));
    const bool is_get = question.operation == Operation::get;
    const Answer expected = is_get ? effect_of(question) : Answer{Outcome::invalid, "", {}};
    REQUIRE(got.outcome == expected.outcome);
    REQUIRE(got.value == expected.value);
  }

  // Restoring a damaged snapshot must leave the state machine as it was. The contract: "Unless it
  // understands every byte, it changes nothing."
  void restore_damaged(Dice& dice, const Bytes& current) {
    std::string bytes(older_snapshot.view());
    bytes = dice.one_in(3) ? bytes + "?" : bytes.substr(0, dice.below(bytes.size() + 1));
    step_about("raft.restore-whole", "restore an older snapshot, cut short or with an extra byte");
    machine_reach.count("restore of damaged bytes", *this);
    if (machine->restore(Bytes(bytes))) REQUIRE(machine->restore(current));
    check(machine->snapshot() == current, "a restore that fails changes nothing");
  }

  void restore(Dice& dice) {
    if (restored_at == index && !dice.one_in(4)) return;
    step_about("raft.restore-whole", "take a snapshot, and restore it");
    const Bytes snapshot = machine->snapshot();
    // The contract: "Equal states give equal snapshots, byte for byte, even if one of the states
    // was restored."
    check(snapshot == twin.snapshot(), "raft.equal-snapshots",
          "a store that got the same commands, and was never restored, has the same snapshot");
    if (dice.one_in(3)) return restore_damaged(dice, snapshot);
    const std::size_t target = dice.below(3);
    machine_reach.count(target == 2 ? "restore over another state" : "restore", *this);
    if (target == 1) machine = std::make_unique<KvMachine>(sessions_max);
    if (target == 2) {
      REQUIRE(machine->restore(older_snapshot));
      check(machine->snapshot() == older_snapshot, "an older snapshot replaces the whole state");
    }
    REQUIRE(machine->restore(snapshot));
    check(machine->snapshot() == snapshot, "raft.equal-snapshots",
          "equal states give equal snapshots");
    if (dice.one_in(2)) older_snapshot = snapshot;
    restored_at = index;
  }

  void compare() const {}
};

TEST_CASE("3d.60 In any sequence of commands and restores, each is applied once", "[3d.60]") {
  using M = SessionModel;
  check_sequences<M>(
      {&M::open, &M::send, &M::send, &M::send, &M::restore, &M::query, &M::send_garbage}, 12'000,
      Shrink::numbers);
}
