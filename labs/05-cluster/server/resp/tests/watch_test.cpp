// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests WATCH: EXEC replies with null iff a watched key was written after the WATCH.
#include "two_clients.hpp"

#include <catch2/catch.hpp>

#include <string>
#include <variant>

namespace patina::watching {
namespace {

using Catch::Matchers::EndsWith;
using Catch::Matchers::StartsWith;

constexpr const char* set_x = "MULTI; SET x 1; EXEC";
constexpr const char* has_run = "+OK +QUEUED *1 +OK";
constexpr const char* has_not_run = "+OK +QUEUED *-1";

}  // namespace

TEST_CASE("Any write to a watched key stops EXEC, even one that restores the old value") {
  TwoClients world;
  const std::string write = GENERATE("SET k 1", "INCR k; DECR k", "DEL k", "RENAME k l", "FLUSHALL",
                                     "SET none 1; DEL none", "APPEND k ''");
  world.ann("SET k 1; WATCH k none");
  SECTION("by another client") { world.bob(write); }
  SECTION("by the same client") { world.ann(write); }
  CHECK(world.ann(set_x) == has_not_run);
  CHECK(world.ann("EXISTS x") == ":0");
  CHECK(world.ann(set_x) == has_run);
}

TEST_CASE("Reads, failed writes and writes to other keys do not stop EXEC") {
  TwoClients world;
  world.ann("SET k v; WATCH k none");
  world.bob("GET k; SETNX k w; INCR k; DEL none; COPY k kk; SET j 1; BEGIN; DEL k; ROLLBACK");
  world.bob("WATCH k; MULTI; SET y 1; EXEC");
  CHECK(world.ann(set_x) == has_run);
}

TEST_CASE("Each key is watched from its own first WATCH") {
  TwoClients world;
  CHECK_THAT(world.ann("WATCH a; SET b 1; WATCH b; MULTI; EXEC"), EndsWith("*0"));
  CHECK_THAT(world.ann("WATCH a; SET a 1; WATCH a; MULTI; EXEC"), EndsWith("*-1"));
  CHECK_THAT(world.ann("HELLO 3; WATCH a; SET a 1; MULTI; UNWATCH; EXEC"), EndsWith("+QUEUED _"));
}

TEST_CASE("A WATCH holds back garbage collection and memory until it ends") {
  TwoClients world;
  world.ann("WATCH k; SET k 1");
  CHECK(world.cluster.open.oldest());
  CHECK(world.first.bytes_held() > 0);
  world.ann(GENERATE("UNWATCH", "MULTI; DISCARD", "MULTI; EXEC", "MULTI; NO; EXEC", "RESET"));
  CHECK_FALSE(world.cluster.open.oldest());
  CHECK(world.first.bytes_held() == 0);
  CHECK(world.ann(set_x) == has_run);
}

TEST_CASE("A WATCH that has failed or expired stops its EXEC") {
  TwoClients world;
  world.ann("WATCH k");
  SECTION("a key is too long") {
    CHECK_THAT(world.ann("WATCH " + std::string(5000, 'k')), StartsWith("-ERR a key has"));
  }
  SECTION("there are too many keys") {
    std::string command = "WATCH";
    for (int i = 0; i < 300; ++i) command += " " + std::string(4000, 'k') + std::to_string(i);
    CHECK_THAT(world.ann(command), StartsWith("-ERR watched keys take at most"));
  }
  SECTION("the client is silent") {
    world.executor.block_on(world.first.expire_in_time());
    CHECK(world.first.bytes_held() == 0);
  }
  SECTION("it comes back late") {
    world.executor.block_on(sleep_for(cluster::transaction_age_max));
  }
  CHECK(world.ann(set_x) == has_not_run);
}

TEST_CASE("Of two clients that watch each other's key, exactly one commits") {
  TwoClients world;
  const int delay_ms = GENERATE(range(0, 10));
  const std::string bob_watches = GENERATE("WATCH a", "WATCH a b");
  world.ann("WATCH b; MULTI; SET a 1");
  world.bob(bob_watches + "; MULTI; SET b 1");
  auto ann = world.executor.spawn(TwoClients::talk(world.first, "EXEC", 4));
  auto bob = world.executor.spawn(TwoClients::talk(world.second, "EXEC", delay_ms));
  const std::string replies =
      world.executor.block_on(std::move(ann)) + " " + world.executor.block_on(std::move(bob));
  CHECK((replies == "*1 +OK *-1" || replies == "*-1 *1 +OK"));
  CHECK(world.ann("EXISTS a b") == ":1");
}

TEST_CASE("A write that began before WATCH and arrives after it stops EXEC") {
  TwoClients world;
  const mvcc::Timestamp start = world.executor.block_on(world.timestamp()).value();
  world.ann("WATCH k");
  const mvcc::Prewrite late{start, "k", {{mvcc::LockKind::put, "k", "1"}}, 3000, true};
  REQUIRE(world.cluster.store.execute_now(late).has_value());
  CHECK(world.ann(set_x) == has_not_run);
}

TEST_CASE("The lock of a client that dies before its commit does not stop EXEC") {
  TwoClients world;
  world.ann("WATCH k");
  const mvcc::Timestamp start = world.executor.block_on(world.timestamp()).value();
  const mvcc::Prewrite dead{start, "k", {{mvcc::LockKind::put, "k", "1"}}, 3000, false};
  REQUIRE(world.cluster.store.execute_now(dead).has_value());
  CHECK(world.ann(set_x) == has_run);
}

TEST_CASE("A check-and-set that writes all of its watched keys commits in one phase") {
  TwoClients world;
  world.cluster.on_call = [](const mvcc::Request& request) {
    CHECK_FALSE(std::holds_alternative<mvcc::Commit>(request));
    return std::optional<mvcc::Unreachable>();
  };
  world.ann("WATCH x");
  CHECK(world.ann(set_x) == has_run);
}

TEST_CASE("A watched EXEC releases its other locks after its reply, when its service is gone") {
  TwoClients world;
  int resolves = 0;
  world.cluster.on_call = [&](const mvcc::Request& request) {
    resolves += std::holds_alternative<mvcc::Resolve>(request) ? 1 : 0;
    return std::optional<mvcc::Unreachable>();
  };
  CHECK_THAT(world.ann("WATCH k; MULTI; MSET a 1 b 2; EXEC"), EndsWith("*1 +OK"));
  CHECK(resolves == 0);
  world.executor.block_on(sleep_for(std::chrono::seconds(1)));
  CHECK(resolves == 1);
}

TEST_CASE("A command that was skipped for lack of memory fails its transaction") {
  TwoClients world;
  world.ann("BEGIN; SET j 1");
  world.first.refuse("NOMEMORY no memory");
  CHECK_THAT(world.ann("COMMIT; GET j"), EndsWith("begin again $-1"));
}

TEST_CASE("WATCH is refused inside MULTI") {
  TwoClients world;
  CHECK(world.ann("MULTI; WATCH k; EXEC") == "+OK -ERR WATCH inside MULTI is not allowed *0");
}

}  // namespace patina::watching
