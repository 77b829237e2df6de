// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests a session's limits, errors and cursors, on a store in memory and in virtual time.
#include "kept_id.hpp"
#include "local_cluster.hpp"

#include <catch2/catch.hpp>

#include <chrono>
#include <string>
#include <variant>

namespace patina::session_limits {
namespace {

using Catch::Matchers::Contains;
using Catch::Matchers::StartsWith;
using Failure = std::optional<mvcc::Unreachable>;

struct World {
  std::string say(resp::Words words) {
    return kept.reply(say_to(session, kept.command(std::move(words))));
  }
  std::string say_to(resp::Session& to, resp::Words words) {
    return executor.block_on(to.run(std::move(words)));
  }
  // Runs a command as if on another node, which remembers no cursor.
  std::string say_elsewhere(resp::Words words) {
    resp::ScanCursors none;
    resp::Session other(cluster, executor, none, cluster);
    return say_to(other, std::move(words));
  }

  VirtualTime time;
  Executor executor{time};
  LocalCluster cluster{time};
  resp::ScanCursors cursors;
  resp::Session session{cluster, executor, cursors, cluster};
  KeptId kept;
};

constexpr const char* okay = "+OK\r\n";
std::string largest_value() { return std::string(resp::value_bytes_max, 'v'); }
std::string cursor_in(const std::string& reply) {
  const std::size_t begin = reply.find('\n', 4) + 1;
  return reply.substr(begin, reply.find('\r', begin) - begin);
}

}  // namespace

TEST_CASE("A write beyond the transaction's limit fails the transaction") {
  World world;
  world.say({"BEGIN"});
  for (const char* const key : {"a", "a", "a", "b", "c", "d", "e"})
    REQUIRE(world.say({"SET", key, largest_value()}) == okay);
  CHECK(world.say({"DEL", "a", "a"}) == ":1\r\n");
  CHECK(world.say({"SET", "f", largest_value()}) == okay);
  CHECK_THAT(world.say({"MSET", "small", "1", "g", largest_value()}),
             StartsWith("-ERR a transaction writes at most 25165824 bytes"));
  CHECK_THAT(world.say({"COMMIT"}), StartsWith("-ERR the transaction has failed"));
  CHECK(world.say({"DBSIZE"}) == ":0\r\n");
}

TEST_CASE("Each write counts the primary key, which is the smallest one") {
  World world;
  resp::Words words = {"MSET", std::string(resp::key_bytes_max, '0'), ""};
  for (int i = 0; i < 6200; ++i) words.insert(words.end(), {"k" + std::to_string(i), ""});
  CHECK_THAT(world.say(words), StartsWith("-ERR a transaction writes at most"));
  world.say({"BEGIN"});
  world.say({"SET", "0", ""});
  CHECK(world.say(words) == okay);
}

TEST_CASE("A reply beyond the limit is refused early, and its EXEC commits nothing") {
  World world;
  for (const char* const key : {"a", "b", "c", "d", "e"}) world.say({"SET", key, largest_value()});
  int reads = 0;
  world.cluster.on_call = [&](const mvcc::Request&) { return ++reads, Failure(); };
  const auto is_refused = StartsWith("-ERR a reply has at most 16777216 bytes");
  CHECK_THAT(world.say({"MGET", "a", "a", "a", "a", "a", "a", "a", "a"}), is_refused);
  CHECK(reads == 4);
  CHECK_THAT(world.say({"RANGE"}), is_refused);
  world.say({"MULTI"});
  world.say({"SET", "x", "1"});
  for (int i = 0; i < 5; ++i) world.say({"GET", "a"});
  CHECK_THAT(world.say({"EXEC"}), is_refused);
  CHECK(world.say({"EXISTS", "x"}) == ":0\r\n");
}

TEST_CASE("Keys, patterns, bounds and node ids are checked in every command") {
  World world;
  const std::string huge(resp::key_bytes_max + 1, 'k');
  for (const char* const name : {"SPLIT", "LEADER", "DEL", "MGET", "INCR"})
    CHECK_THAT(world.say({name, huge}), StartsWith("-ERR a key has at most 4096"));
  CHECK_THAT(world.say({"SCAN", "0", "MATCH", huge}), StartsWith("-ERR a pattern has at most"));
  CHECK_THAT(world.say({"RANGE", huge + 'k'}), StartsWith("-ERR a key has at most 4096"));
  CHECK(world.say({"RANGE", huge, huge}) == "*0\r\n");
  CHECK(world.say({"RANGE", "z", "a"}) == "*0\r\n");
  for (const char* const id : {"0", "-1", "", "3x", "99999999999999999999"})
    CHECK_THAT(world.say({"REMOVE", id}), StartsWith("-ERR REMOVE takes"));
  CHECK(world.say({"REMOVE", "3"}) == "-PENDING node 3\r\n");
}

TEST_CASE("A transaction is registered while it runs, and says how it reads and commits") {
  World world;
  std::string seen;
  world.cluster.on_call = [&](const mvcc::Request& request) {
    const auto* const entry = world.cluster.open.find(world.session.transaction());
    REQUIRE(entry != nullptr);
    if (std::holds_alternative<mvcc::Scan>(request)) seen += entry->is_keys_only ? "k" : "v";
    if (std::holds_alternative<mvcc::Prewrite>(request)) seen += entry->is_explicit ? "E" : "A";
    return Failure();
  };
  for (const resp::Words& words : std::vector<resp::Words>{
           {"SET", "a", "1"}, {"BEGIN"}, {"SCAN", "0"}, {"RANGE"}, {"SET", "a", "2"}, {"COMMIT"}})
    world.say(words);
  CHECK(seen == "AkvE");
  CHECK_FALSE(world.cluster.open.oldest());
}

TEST_CASE("An expired transaction commits nothing, and neither do its later commands") {
  World world;
  const bool is_multi = GENERATE(false, true);
  world.say({is_multi ? "MULTI" : "BEGIN"});
  world.say({"SET", "a", largest_value()});
  SECTION("the client is silent") {
    world.executor.block_on(world.session.expire_in_time());
    CHECK(world.session.bytes_held() == 0);
  }
  SECTION("it comes back") { world.executor.block_on(sleep_for(cluster::transaction_age_max)); }
  CHECK_THAT(world.say({"SET", "b", "1"}), Contains("has expired"));
  CHECK_THAT(world.say({"SET", "c", "1"}), Contains("has expired"));
  CHECK_THAT(world.say({is_multi ? "EXEC" : "COMMIT"}), Contains("has expired"));
  CHECK(world.say({"EXISTS", "a", "b", "c"}) == ":0\r\n");
}

TEST_CASE("A client that is alone never hears CONFLICT, and a final error is not retried") {
  World world;
  const bool is_final = GENERATE(false, true);
  int prewrites = 0;
  world.cluster.on_call = [&](const mvcc::Request& request) {
    const auto* const prewrite = std::get_if<mvcc::Prewrite>(&request);
    if (prewrite == nullptr) return Failure();
    ++prewrites;
    cluster::OpenTransaction* const entry = world.cluster.open.find(prewrite->start);
    entry->error = "no luck";
    entry->is_error_final = is_final;
    return Failure({"no luck", is_final});
  };
  const std::string expected = is_final ? "-ERR no luck\r\n" : "-UNREACHABLE no luck\r\n";
  CHECK(world.say({"SET", "a", "1"}) == expected);
  CHECK((prewrites == 1) == is_final);
  world.say({"BEGIN"});
  world.say({"SET", "a", "1"});
  CHECK(world.say({"COMMIT"}) == expected);
}

TEST_CASE("A cursor goes on at the right key on any node, or is refused") {
  World world;
  world.say({"MSET", "user:a", "", "user:b", "", "user:c", ""});
  const std::string cursor = cursor_in(world.say({"SCAN", "0", "COUNT", "2"}));
  CHECK(std::stoull(cursor) < std::uint64_t{1} << 53);
  const std::string rest = "*2\r\n$1\r\n0\r\n*1\r\n$6\r\nuser:c\r\n";
  world.say({"SET", "an earlier key", ""});
  CHECK(world.say_elsewhere({"SCAN", cursor}) == rest);
  world.say({"DEL", "user:b"});
  CHECK(world.say({"SCAN", cursor}) == rest);
  for (const std::string& unknown : {cursor, std::string("1"), std::string("-1")})
    CHECK_THAT(world.say_elsewhere({"SCAN", unknown}), StartsWith("-ERR invalid cursor"));
}

TEST_CASE("A node remembers only the latest cursors, within a bound in bytes") {
  resp::ScanCursors cursors;
  const std::uint64_t first = cursors.keep("first");
  const std::uint64_t used = cursors.keep("used");
  for (int i = 0; i < 300; ++i) {
    cursors.keep(std::string(resp::key_bytes_max, 'k') + std::to_string(i));
    if (i == 150) cursors.keep("used");
  }
  CHECK_FALSE(cursors.find(first));
  CHECK(cursors.find(used) == "used");
}

}  // namespace patina::session_limits
