// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests that EXEC is serializable, and what that costs.
#include "two_clients.hpp"

#include <patina/async/beside.hpp>

#include <catch2/catch.hpp>

#include <string>
#include <variant>

namespace patina::serializable_exec {
namespace {

using Catch::Matchers::Contains;
using Catch::Matchers::EndsWith;
using Catch::Matchers::StartsWith;

// Counts the validating scans and the second phases of commits.
void count_validation(TwoClients& world, int& requests) {
  world.cluster.on_call = [&requests](const mvcc::Request& request) {
    const auto* const scan = std::get_if<mvcc::Scan>(&request);
    if ((scan != nullptr && scan->since) || std::holds_alternative<mvcc::Commit>(request))
      ++requests;
    return std::optional<mvcc::Unreachable>();
  };
}

}  // namespace

TEST_CASE("Of two EXECs that read each other's key, at least one sees the other") {
  TwoClients world;
  const std::string read = GENERATE("EXISTS", "KEYS", "RANGE");
  world.ann("MULTI; SET a 1; " + read + " b");
  world.bob("MULTI; SET b 1; " + read + (read == "RANGE" ? " a b" : " a"));
  auto ann = world.executor.spawn(TwoClients::talk(world.first, "EXEC", 4));
  auto bob = world.executor.spawn(TwoClients::talk(world.second, "EXEC", GENERATE(range(0, 10))));
  const std::string ann_reply = world.executor.block_on(std::move(ann));
  const std::string bob_reply = world.executor.block_on(std::move(bob));
  CHECK_THAT(ann_reply, StartsWith("*2 +OK"));
  CHECK_THAT(bob_reply, StartsWith("*2 +OK"));
  CHECK(ann_reply.ends_with('0') != bob_reply.ends_with('0'));
}

TEST_CASE("An EXEC validates nothing if it writes each key that it reads, or writes none") {
  TwoClients world;
  world.ann("MSET a 1 b 1");
  int requests = 0;
  count_validation(world, requests);
  CHECK_THAT(world.ann(std::string("MULTI; ") +
                       GENERATE("INCR a; INCR b", "GET a; SET a 2", "SET c 1; GET c",
                                "GET a; DBSIZE", "SETNX a 2; GET b") +
                       "; EXEC"),
             Contains("*2") && !Contains("-"));
  CHECK(requests == 0);
}

TEST_CASE("An EXEC validates each key that it has only read once") {
  TwoClients world;
  world.ann("SET a 1");
  int requests = 0;
  count_validation(world, requests);
  world.ann("MULTI; SETNX a 2; INCR b; MGET a c; INCR d; EXEC");
  CHECK(requests == 3);  // a, c, and the commit
}

TEST_CASE("An EXEC that reads too much fails whole if it writes, and otherwise runs") {
  TwoClients world;
  std::string keys;
  for (std::size_t i = 0; i < resp::validated_reads_max; ++i) keys += " k" + std::to_string(i);
  CHECK_THAT(world.ann("MULTI; SET a 1; EXISTS more" + keys + "; EXEC; DBSIZE"),
             Contains("-ERR an EXEC that writes may read at most 4096") && EndsWith(":0"));
  CHECK_THAT(world.ann("MULTI; DEL a; EXISTS more" + keys + "; EXEC"), EndsWith("*2 :0 :0"));
  CHECK_THAT(world.ann("WATCH w; MULTI; SET a 1; EXISTS" + keys + "; EXEC"), EndsWith("+OK :0"));
}

TEST_CASE("An EXEC whose range keeps getting new keys gives up, and says why") {
  TwoClients world;
  const auto add_keys = [&]() -> Task<void> {
    for (int number = 99'999;; --number)
      co_await TwoClients::talk(world.second, "SET k" + std::to_string(number) + " 1");
  };
  const Time began = world.time.now();
  Task<std::string> exec =
      TwoClients::talk(world.first, "MULTI; RANGE k l 1; SET a 1; EXEC; EXISTS a");
  CHECK_THAT(world.executor.block_on(beside(std::move(exec), add_keys())),
             Contains("-CONFLICT others changed what this transaction had read") && EndsWith(":0"));
  CHECK(world.time.now() - began < std::chrono::seconds(11));
}

}  // namespace patina::serializable_exec
