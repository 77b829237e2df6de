// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3d: sessions end by the log alone, and travel in snapshots.
#include <testkit/catch.hpp>
#include <testkit/raft/kv_words.hpp>
#include <testkit/rule.hpp>

#include <patina/kv/kv_machine.hpp>

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

using namespace testkit;
using namespace testkit::kv;
using patina::kv::KvMachine;

TEST_CASE("3d.08 A command without a session is not applied: it may be a repeated one (thesis 6.3)",
          "[3d.08]") {
  step("send commands before any session is open, and with ids that no session has");
  KvMachine machine;
  KvLog log(machine);
  CHECK(log(put(1, 1, "x", "a")) == answer(Outcome::expired));
  const auto client = log.open();
  CHECK(log(put(0, 1, "x", "a")) == answer(Outcome::expired));
  CHECK(log(put(client + 1, 1, "x", "a")) == answer(Outcome::expired));
  CHECK(log.ask("x") == answer(Outcome::not_found));
}

TEST_CASE("3d.09 The number of sessions is limited, and the least recently used one ends first",
          "[3d.09]") {
  KvMachine machine(3);
  KvLog log(machine);
  const auto first = log.open();
  const auto second = log.open();
  const auto third = log.open();
  for (const auto client : {second, first, third}) log(append(client, 1, "x", "a"));
  step("open a fourth session: the second one was unused for longest, and ends");
  const auto fourth = log.open();
  CHECK(log(append(second, 2, "x", "b")) == answer(Outcome::expired));
  step("the other sessions go on, and are still known");
  for (const auto client : {first, third}) CHECK(log(append(client, 1, "x", "a")) == done());
  CHECK(log(append(fourth, 1, "x", "c")) == done());
  CHECK(log.ask("x") == done("aaac"));
}

TEST_CASE("3d.10 A client that only repeats its last command keeps its session", "[3d.10]") {
  step("with room for two sessions, one client repeats old commands while others open sessions");
  KvMachine machine(2);
  KvLog log(machine);
  const auto loyal = log.open();
  log(append(loyal, 5, "x", "a"));
  for (int i = 0; i < 10; ++i) {
    log.open();
    CHECK(log(append(loyal, i % 2 == 0 ? 5 : 4, "x", "a")) ==
          answer(i % 2 == 0 ? Outcome::done : Outcome::stale));
  }
  CHECK(log.ask("x") == done("a"));
}

TEST_CASE("3d.11 A snapshot contains the sessions, so a restored node knows the applied commands",
          "[3d.11]") {
  KvMachine machine;
  KvLog log(machine);
  const auto client = log.open();
  log(append(client, 1, "x", "a"));
  CHECK(log(swap(client, 2, "x", "a", "b")) == done());
  const auto reader = log.open();
  CHECK(log(get(reader, 1, "x")) == done("b"));
  step("restore the snapshot on another node");
  KvMachine restored;
  REQUIRE(restored.restore(machine.snapshot()));
  KvLog later(restored, log.last().value());
  CHECK(later.ask("x") == done("b"));
  CHECK(later(swap(client, 2, "x", "a", "b")) == done());
  CHECK(later(append(client, 1, "x", "a")) == answer(Outcome::stale));
  CHECK(later(append(client, 3, "x", "c")) == done());
  CHECK(later.ask("x") == done("bc"));
  CHECK(later(get(reader, 1, "x")) == done("b"));
  step_about("raft.restore-whole",
             "restore a snapshot over other data, which must be gone afterwards");
  REQUIRE(restored.restore(KvMachine().snapshot()));
  CHECK(later.ask("x") == answer(Outcome::not_found));
  CHECK(later(append(client, 4, "x", "d")) == answer(Outcome::expired));
}

static Command nth_command(std::uint64_t n, std::uint64_t client) {
  const std::string key = "key" + std::to_string(n * 7 % 31);
  if (n % 5 == 0) return erase(client, n, key);
  if (n % 3 == 0) return append(client, n, key, std::to_string(n));
  return put(client, n, key, std::string(n % 4, 'v'));
}

TEST_CASE("3d.12 Equal states give equal snapshots, whether they were applied or restored",
          "[3d.12]") {
  step("two machines apply the same commands, and one restores the snapshots of the other");
  KvMachine all(4);
  KvLog log(all);
  KvMachine part(4);
  std::vector<std::uint64_t> clients;
  for (std::uint64_t n = 1; n <= 120; ++n) {
    const std::uint64_t before = log.last().value();
    const std::uint64_t client = log.open();
    clients.push_back(client);
    KvLog same(part, before);
    same.open();
    for (const Command& command :
         {nth_command(n, client),
          nth_command(n, clients[n - 1 - n * n % std::min<std::uint64_t>(n, 5)])}) {
      const Answer answer = log(command);
      CHECK(same(command) == answer);
    }
    REQUIRE((part.snapshot() == all.snapshot()));
    if (n % 10 == 0) REQUIRE(part.restore(all.snapshot()));
  }
  step("two stores get the same keys in opposite orders, and one of them also erases a key");
  KvMachine ascending;
  KvMachine descending;
  KvLog up(ascending);
  KvLog down(descending);
  const std::uint64_t writer = up.open();
  down.open();
  for (std::uint64_t n = 1; n <= 40; ++n) {
    up(put(writer, n, std::to_string(n), "v"));
    down(put(writer, n, std::to_string(41 - n), "v"));
  }
  up(put(writer, 41, "gone", "v"));
  up(erase(writer, 42, "gone"));
  down(put(writer, 41, "1", "other"));
  down(put(writer, 42, "1", "v"));
  for (KvLog* const each : {&up, &down}) (*each)(get(writer, 43, "1"));
  CHECK((ascending.snapshot() == descending.snapshot()));
}

TEST_CASE("3d.13 A restore is all or nothing", "[3d.13]") {
  KvMachine machine;
  KvLog log(machine);
  const auto client = log.open();
  for (std::uint64_t n = 1; n <= 9; ++n) log(nth_command(n, client));
  const std::string whole(machine.snapshot().view());
  KvMachine other;
  KvLog(other).open();
  const Bytes before = other.snapshot();
  for (std::size_t size = 0; size < whole.size(); ++size) {
    const Bytes part(std::string_view(whole).substr(0, size));
    if (other.restore(part)) {
      INFO("restore took the first " << size << " bytes of " << whole.size());
      REQUIRE((other.snapshot() == part));  // then they are a snapshot, of something smaller
      REQUIRE(other.restore(before));
    }
    REQUIRE((other.snapshot() == before));
  }
  step("restore a snapshot with extra bytes after its end");
  if (other.restore(Bytes(whole + "x"))) CHECK((other.snapshot() == Bytes(whole + "x")));
  CHECK(other.restore(Bytes(whole)));
  CHECK((other.snapshot() == Bytes(whole)));
}

TEST_CASE(
    "3d.54 A session's id is the index of the entry that opened it, and opening counts as a use",
    "[3d.54]") {
  KvMachine machine(2);
  KvLog log(machine, 40);
  step("entry 41 opens a session, entry 42 uses it, and entry 43 opens another one");
  REQUIRE(log.open() == 41);
  log(put(41, 1, "x", "a"));
  REQUIRE(log.open() == 43);
  step("a third session exceeds the limit: session 41 ends, although 43 has sent no command");
  log.open();
  CHECK(log(put(43, 1, "x", "b")) == done());
  CHECK(log(put(41, 2, "x", "c")) == answer(Outcome::expired));
}

TEST_CASE("3d.55 Sessions::read takes what write wrote, and returns false if the data is cut short",
          "[3d.55]") {
  patina::kv::Sessions sessions(4);
  const ClientId client = sessions.open(Index{1});
  REQUIRE_FALSE(sessions.look_up(client, Serial{1}, Index{2}).has_value());
  sessions.record(client, Serial{1}, done("a long answer"));
  patina::kv::Writer writer;
  sessions.write(writer);
  const std::string whole(writer.view());
  for (const std::size_t size : {whole.size(), whole.size() / 2, std::size_t{0}}) {
    step("read " + std::to_string(size) + " of the " + std::to_string(whole.size()) + " bytes");
    patina::kv::Reader reader(std::string_view(whole).substr(0, size));
    CHECK(patina::kv::Sessions(4).read(reader) == (size == whole.size()));
  }
}
