// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests the commands on strings and keys. server/tests/redis compares many more cases with Redis.
#include "two_clients.hpp"

#include <catch2/catch.hpp>

#include <set>
#include <string>
#include <variant>

namespace patina::commands {
namespace {

using Catch::Matchers::Contains;
using Catch::Matchers::EndsWith;
using Catch::Matchers::StartsWith;
using Failure = std::optional<mvcc::Unreachable>;

void fill(TwoClients& world, int count, const std::string& prefix) {
  for (int begin = 0; begin < count; begin += 500) {
    std::string command = "MSET";
    for (int i = begin; i < std::min(count, begin + 500); ++i)
      command += " " + prefix + std::to_string(i) + " v";
    REQUIRE(world.ann(command) == "+OK");
  }
}

}  // namespace

TEST_CASE("Conditional writes happen only if their condition holds") {
  TwoClients world;
  CHECK(world.ann("SETNX a 1; SETNX a 2; GET a") == ":1 :0 $1 1");
  CHECK(world.ann("MSETNX b 1 a 2; EXISTS b; MSETNX b 1 c 2; MGET b c") == ":0 :0 :1 *2 $1 1 $1 2");
  CHECK(world.ann("SET a 3 NX GET; SET a 4 xx get keepttl; SET z 1 XX") == "$1 1 $1 1 $-1");
  CHECK(world.ann("SET a 5 NX XX; GETSET a 6; GETEX a PERSIST") == "-ERR syntax error $1 4 $1 6");
  CHECK(world.ann("GETDEL a; GETDEL a; TOUCH a b b; UNLINK a b b") == "$1 6 $-1 :2 :1");
}

TEST_CASE("Parts of a value are read and written by their offsets") {
  TwoClients world;
  CHECK(world.ann("APPEND k ab; APPEND k cd; STRLEN k; STRLEN none") == ":2 :4 :4 :0");
  CHECK(world.ann("GETRANGE k 1 -2; SUBSTR k -9 0; GETRANGE k 2 99") == "$2 bc $1 a $2 cd");
  CHECK(world.ann("GETRANGE k -8 -9; GETRANGE k 3 2; GETRANGE none 0 -1") == "$0  $0  $0 ");
  CHECK(world.ann("SETRANGE k 3 XY; GET k; SETRANGE new 9 ''; EXISTS new") == ":5 $5 abcXY :0 :0");
  CHECK(world.ann("SETRANGE new 2 x; GET new") == std::string(":3 $3 \0\0x", 9));
  CHECK(world.ann("SETRANGE k -1 x") == "-ERR offset is out of range");
  CHECK(world.ann("SETRANGE k 4194303 x") == ":4194304");
  for (const char* const command : {"APPEND k x", "SETRANGE k 9223372036854775807 x"})
    CHECK(world.ann(command) ==
          "-ERR string exceeds maximum allowed size (a value has at most 4194304 bytes)");
}

TEST_CASE("An integer is accepted only in its shortest form, as a value and as an argument") {
  TwoClients world;
  const std::string bad = GENERATE("007", "+7", "-0", "' 7'", "''", "7.0", "9223372036854775808");
  const std::string refusal = "-ERR value is not an integer or out of range";
  CHECK(world.ann("SET k " + bad + "; INCR k") == "+OK " + refusal);
  for (const char* const command : {"DECRBY n ", "GETRANGE k 0 ", "SCAN 0 COUNT ", "SELECT "})
    CHECK(world.ann(command + bad) == refusal);
}

TEST_CASE("Sums have Redis' digits, and never overflow") {
  TwoClients world;
  CHECK(world.ann("SET f 10.50; INCRBYFLOAT f 0.1; INCRBYFLOAT f -10.6") == "+OK $4 10.6 $1 0");
  CHECK(world.ann("INCRBYFLOAT f 5.0e3; INCR f") == "$4 5000 :5001");
  CHECK(world.ann("INCRBYFLOAT f 1x") == "-ERR value is not a valid float");
  CHECK(world.ann("INCRBYFLOAT f inf") == "-ERR increment would produce NaN or Infinity");
  CHECK(world.ann("DECRBY f -9223372036854775808") == "-ERR decrement would overflow");
  CHECK_THAT(world.ann("INCRBY f 9223372036854775807; GET f"), EndsWith("overflow $4 5001"));
}

TEST_CASE("RENAME moves a value, and COPY keeps its source") {
  TwoClients world;
  CHECK(world.ann("RENAME a b; MSET a 1 b 2; RENAMENX a b") == "-ERR no such key +OK :0");
  CHECK(world.ann("RENAME a a; RENAME a b; MGET a b; RENAMENX b c") == "+OK +OK *2 $-1 $1 1 :1");
  CHECK(world.ann("COPY c d; INCR c; COPY c d; COPY c d DB 0 REPLACE") == ":1 :2 :0 :1");
  CHECK(world.ann("MGET c d; COPY c e DB 1") == "*2 $1 2 $1 2 -ERR DB index is out of range");
  CHECK(world.ann("COPY c c") == "-ERR source and destination objects are the same");
}

TEST_CASE("Each way of asking for expiry gets the same answer, and aborts a MULTI") {
  TwoClients world;
  const std::string command =
      GENERATE("SET k v NX PX 3000", "set k v ex 1", "SET k v GET EXAT 9", "SET k v PXAT 9",
               "GETEX k EX 1", "SETEX k 1 v", "PSETEX k 1 v", "EXPIRE k 1 NX", "pexpire k 1",
               "EXPIREAT k 1", "PEXPIREAT k 1");
  CHECK_THAT(world.ann(command), StartsWith("-ERR keys do not expire"));
  CHECK_THAT(world.ann("MULTI; SETNX k v; " + command + "; EXEC"), Contains("-EXECABORT"));
  CHECK(world.ann("TTL k; TYPE k; SET k EX; TYPE k") == ":-2 +none +OK +string");
  CHECK(world.ann("TTL k; PTTL k; EXPIRETIME k; PEXPIRETIME k; PERSIST k") == ":-1 :-1 :-1 :-1 :0");
}

TEST_CASE("KEYS, DBSIZE, RANDOMKEY and FLUSHALL see all keys, and fetch no values") {
  TwoClients world;
  CHECK(world.ann("DBSIZE; KEYS *; RANDOMKEY") == ":0 *0 $-1");
  fill(world, 2500, "k");
  world.cluster.on_call = [&](const mvcc::Request& request) {
    if (const auto* const scan = std::get_if<mvcc::Scan>(&request))
      CHECK(world.cluster.open.find(scan->at)->is_keys_only);
    return Failure();
  };
  CHECK(world.ann("DBSIZE; KEYS k7; KEYS *49[8-9]?x") == ":2500 *1 $2 k7 *0");
  CHECK(world.ann("KEYS ?2?99") == "*5 $5 k2099 $5 k2199 $5 k2299 $5 k2399 $5 k2499");
  CHECK_THAT(world.ann("KEYS k1*"), StartsWith("*1111 $2 k1 $3 k10 "));
  std::set<std::string> chosen;
  for (int i = 0; i < 60; ++i) chosen.insert(world.ann("RANDOMKEY"));
  CHECK(chosen.size() > 30);
  CHECK(world.ann("FLUSHDB now; FLUSHALL ASYNC; DBSIZE") == "-ERR syntax error +OK :0");
}

TEST_CASE("RANGE without a limit returns the whole range") {
  TwoClients world;
  fill(world, 2500, "k");
  CHECK(world.ann("RANGE").starts_with("*5000 "));
  CHECK(world.ann("RANGE '' '' 7").starts_with("*14 "));
}

TEST_CASE("FLUSHALL empties a store that is too large for one transaction") {
  TwoClients world;
  fill(world, 3500, std::string(4000, 'k'));
  CHECK_THAT(world.ann("BEGIN; FLUSHALL; ROLLBACK; DBSIZE"),
             Contains("-ERR a transaction writes at most") && EndsWith("+OK :3500"));
  int prewrites = 0;
  world.cluster.on_call = [&](const mvcc::Request& request) {
    const bool fails = std::holds_alternative<mvcc::Scan>(request) && prewrites == 2;
    prewrites += std::holds_alternative<mvcc::Prewrite>(request) || fails ? 1 : 0;
    return fails ? Failure({"no luck", true}) : Failure();
  };
  CHECK_THAT(world.ann("FLUSHALL"), StartsWith("-ERR only some keys were deleted"));
  CHECK(world.ann("FLUSHALL; DBSIZE") == "+OK :0");
}

TEST_CASE("FLUSHALL in a transaction deletes its earlier writes, and not its later ones") {
  TwoClients world;
  CHECK_THAT(world.ann("SET a 1; MULTI; SET b 1; FLUSHALL; SET c 1; KEYS *; EXEC; DBSIZE"),
             EndsWith("*4 +OK +OK +OK *1 $1 c :1"));
}

TEST_CASE("SCAN filters by type, and patterns are Redis' own") {
  TwoClients world;
  world.ann("MSET '' 1 - 1 b 1");
  CHECK(world.ann("SCAN 0 TYPE hash; SCAN 0 type String MATCH b") == "*2 $1 0 *0 *2 $1 0 *1 $1 b");
  CHECK(world.ann("SCAN 0 COUNT 0; SCAN x COUNT 0") == "-ERR syntax error -ERR invalid cursor");
  CHECK(world.ann("KEYS [\\a-c]; KEYS [c-a]; KEYS **") == "*1 $1 - *1 $1 b *2 $1 - $1 b");
}

TEST_CASE("The table says which keys a command touches, and whether it reads them") {
  const auto keys = [](const resp::Words& words) {
    std::string joined;
    for (const auto key : resp::keys_of(*resp::find_command(words[0]), words)) joined += key;
    return joined + (resp::needs_values(*resp::find_command(words[0]), words) ? " read" : "");
  };
  CHECK(keys({"mset", "a", "1", "b", "2"}) == "ab");
  CHECK(keys({"SET", "a", "1"}) == "a");
  CHECK(keys({"SET", "a", "1", "NX"}) == "a read");
  CHECK(keys({"COPY", "a", "b", "REPLACE"}) == "ab read");
  CHECK(keys({"KEYS", "a"}) == " read");
}

TEST_CASE("Each batchable command reads and writes no more than its row says") {
  for (const resp::CommandRow& row : resp::all_commands()) {
    if (!row.is_batchable) continue;
    TwoClients world;
    world.ann("SET 1 1");
    resp::Words words{std::string(row.name)};
    while (words.size() < row.words_min) words.push_back(std::to_string(words.size()));
    const auto keys = resp::keys_of(row, words);
    world.cluster.on_call = [&](const mvcc::Request& request) {
      if (const auto* const get = std::get_if<mvcc::Get>(&request))
        CHECK((row.reads && std::ranges::count(keys, get->key) == 1));
      else if (!resp::may_skew(row, words))  // may_skew: also sends validations and a Commit
        CHECK((row.writes && std::holds_alternative<mvcc::Prewrite>(request)));
      return Failure();
    };
    CHECK(world.executor.block_on(world.first.run(words)).front() != '-');
  }
}

}  // namespace patina::commands
