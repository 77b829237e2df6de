// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3d: commands that fail, unusual keys and values, and queries other than a get.
#include <testkit/catch.hpp>
#include <testkit/raft/kv_words.hpp>

#include <patina/kv/kv_machine.hpp>

#include <cstdint>
#include <string>

using namespace testkit;
using namespace testkit::kv;
using patina::kv::KvMachine;

TEST_CASE(
    "3d.50 A repeated command that failed gets its first answer, even if it would succeed now "
    "(paper 8)",
    "[3d.50]") {
  KvMachine machine;
  KvLog log(machine);
  const auto eraser = log.open();
  const auto swapper = log.open();
  const auto writer = log.open();
  step("an erase finds no key, and a compare-and-swap finds another value");
  log(erase(eraser, 1, "x"));
  log(put(writer, 1, "x", "a"));
  log(swap(swapper, 1, "x", "b", "c"));
  log(put(writer, 2, "x", "b"));
  KvMachine restored;
  REQUIRE(restored.restore(machine.snapshot()));
  for (KvMachine* const each : {&machine, &restored}) {
    step(each == &machine ? "both are repeated"
                          : "both are repeated after a snapshot was restored");
    KvLog later(*each, log.last().value());
    CHECK(later(swap(swapper, 1, "x", "b", "c")) == answer(Outcome::mismatch, "a"));
    CHECK(later(erase(eraser, 1, "x")) == answer(Outcome::not_found));
    CHECK(later.ask("x") == done("b"));
  }
}

TEST_CASE("3d.51 A key with an empty value exists, and a failed command creates no key",
          "[3d.51]") {
  KvMachine machine;
  KvLog log(machine);
  const auto client = log.open();
  step("compare-and-swap on a missing key");
  log(swap(client, 1, "x", "", "a"));
  CHECK(log.ask("x") == answer(Outcome::not_found));
  step("put an empty value, and append nothing to a missing key");
  log(put(client, 2, "x", ""));
  log(append(client, 3, "y", ""));
  CHECK(log.ask("x") == done(""));
  CHECK(log.ask("y") == done(""));
  step("compare-and-swap and erase find a key with an empty value");
  CHECK(log(swap(client, 4, "x", "a", "b")) == answer(Outcome::mismatch, ""));
  CHECK(log(swap(client, 5, "x", "", "b")) == done());
  CHECK(log(erase(client, 6, "y")) == done());
}

TEST_CASE("3d.52 Keys and values may be empty or hold any bytes, and a snapshot keeps them",
          "[3d.52]") {
  KvMachine machine;
  KvLog log(machine);
  const auto client = log.open();
  const std::string odd("a\0 1:\n\xff", 7);
  log(put(client, 1, "", odd));
  log(put(client, 2, odd, ""));
  step("restore a snapshot with an empty key, an empty value, and zeros, blanks and line ends");
  KvMachine restored;
  REQUIRE(restored.restore(machine.snapshot()));
  const KvLog later(restored);
  CHECK(later.ask("") == done(odd));
  CHECK(later.ask(odd) == done(""));
}

TEST_CASE("3d.53 query answers a get of any client and serial, and calls everything else invalid",
          "[3d.53]") {
  KvMachine machine;
  KvLog log(machine);
  const auto client = log.open();
  log(put(client, 5, "x", "a"));
  const auto query = [&](const Bytes& bytes) {
    return patina::kv::decode<Answer>(machine.query(bytes)).value_or(done("no Answer"));
  };
  step("a get with the serial of the client's last command, and with an older one");
  CHECK(query(encode(get(client, 5, "x"))) == done("a"));
  CHECK(query(encode(get(client, 1, "x"))) == done("a"));
  for (const Bytes& question :
       {Bytes(), Bytes("get"), encode(kv::open()), encode(erase(client, 6, "x")),
        encode(append(client, 6, "x", "b")), encode(swap(client, 6, "x", "a", "b"))}) {
    step("the question is \"" + std::string(question.view()) + "\"");
    CHECK(query(question) == answer(Outcome::invalid));
  }
}
