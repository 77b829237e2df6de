// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests TXN: however a client library pools, shares or replaces its connections, a transaction
// commits whole or not at all, and a plain command commits by itself.
#include "two_clients.hpp"

#include <catch2/catch.hpp>

#include <set>
#include <string>

namespace patina::transaction_ids {
namespace {

using Catch::Matchers::Contains;
using Catch::Matchers::EndsWith;
using Catch::Matchers::StartsWith;

// Begins a transaction on ann's connection. Returns the prefix of its commands, "TXN id ".
std::string begin(TwoClients& world, const std::string& mode = "") {
  const std::string reply = world.ann("TXN BEGIN " + mode);
  REQUIRE_THAT(reply, StartsWith("$10 "));
  return "TXN " + reply.substr(4) + " ";
}

}  // namespace

TEST_CASE("A plain command commits by itself while its connection has a transaction") {
  TwoClients world;
  const std::string txn = begin(world);
  CHECK(world.ann(txn + "SET a 1; SET b 1; GET a; " + txn + "GET a") == "+OK +OK $-1 $1 1");
  CHECK(world.first.is_autocommit());
  CHECK(world.ann(txn + "ROLLBACK") == "+OK");
  CHECK(world.bob("MGET a b") == "*2 $-1 $1 1");
}

TEST_CASE("The transactions of one connection are independent of each other, and of its MULTI") {
  TwoClients world;
  const std::string one = begin(world), two = begin(world);
  CHECK(world.ann(one + "SET a 1; " + two + "SET b 1; " + two + "GET a") == "+OK +OK $-1");
  CHECK(world.ann("WATCH c; MULTI; SET c 1; EXEC") == "+OK +OK +QUEUED *1 +OK");
  CHECK(world.ann(one + "ROLLBACK; " + two + "COMMIT") == "+OK +OK");
  CHECK(world.bob("MGET a b c") == "*3 $-1 $1 1 $1 1");
}

TEST_CASE("A command with an unknown id does not run, and its COMMIT is undetermined") {
  TwoClients world;
  const std::string txn = begin(world);
  const std::string ending = GENERATE("COMMIT", "ROLLBACK", "RESET");
  world.ann(ending == "RESET" ? ending : txn + ending);
  CHECK_THAT(world.ann(txn + "SET a 1"), StartsWith("-NOTXN"));
  CHECK_THAT(world.ann(txn + "ROLLBACK"), StartsWith("-NOTXN"));
  CHECK_THAT(world.ann(txn + "COMMIT"), StartsWith("-UNDETERMINED"));
  CHECK_THAT(world.ann("TXN SET a 1"), StartsWith("-NOTXN"));
  CHECK_THAT(world.ann("TXN COMMIT"), StartsWith("-ERR syntax error"));
  CHECK(world.ann("DBSIZE") == ":0");
}

TEST_CASE("An id that is used on another connection rolls its transaction back") {
  TwoClients world;
  const std::string txn = begin(world, GENERATE("", "PESSIMISTIC", "SERIALIZABLE"));
  world.ann(txn + "SET a 1");
  CHECK_THAT(world.bob(txn + GENERATE("SET b 1", "GET b", "COMMIT", "ROLLBACK")),
             StartsWith("-NOTXN"));
  CHECK(world.first.bytes_held() == 0);
  CHECK_THAT(world.ann(txn + "SET c 1"), StartsWith("-NOTXN"));
  CHECK_THAT(world.ann(txn + "COMMIT"), StartsWith("-NOTXN"));
  CHECK(world.bob("DBSIZE; SET a 2") == ":0 +OK");
}

TEST_CASE("Both connections get true replies if the id is used on both at the same time") {
  TwoClients world;
  const std::string txn = begin(world, GENERATE("", "PESSIMISTIC", "SERIALIZABLE"));
  const std::string script = txn + "GET c; " + txn + "INCR a; " + txn + "INCR b; " + txn + "COMMIT";
  auto own = world.executor.spawn(TwoClients::talk(world.first, script));
  auto other =
      world.executor.spawn(TwoClients::talk(world.second, txn + "COMMIT", GENERATE(range(0, 9))));
  const bool has_committed = world.executor.block_on(std::move(own)).ends_with("+OK");
  CHECK_THAT(world.executor.block_on(std::move(other)),
             StartsWith(has_committed ? "-UNDETERMINED" : "-NOTXN"));
  CHECK(world.bob("EXISTS a b") == (has_committed ? ":2" : ":0"));
}

TEST_CASE("A transaction commits nothing after one of its writes has got an error") {
  TwoClients world;
  world.ann("SET text x");
  const std::string txn = begin(world);
  const std::string command = GENERATE("INCR text", "SET b", "SETT b 1", "SET b 1 EX 9", "MULTI",
                                       "", "QUERY 'drop table t'", "SPLIT b", "GET b FOR UPDATE");
  CHECK_THAT(world.ann(txn + "SET a 1; " + txn + command), StartsWith("+OK -ERR"));
  CHECK_THAT(world.ann(txn + "COMMIT"), Contains("nothing of it is committed"));
  CHECK(world.ann("DBSIZE") == ":1");
}

TEST_CASE("A transaction goes on after a read has got an error") {
  TwoClients world;
  CHECK_THAT(world.ann("BEGIN; SET a 1; SCAN x; COMMIT; GET a"),
             Contains("-ERR") && EndsWith("+OK $1 1"));
}

TEST_CASE("A TXN inside MULTI fails both transactions") {
  TwoClients world;
  const std::string txn = begin(world);
  CHECK_THAT(world.ann(txn + "SET a 1; MULTI; SET b 1; " + txn + "SET c 1; EXEC"),
             Contains("-EXECABORT"));
  CHECK_THAT(world.ann(txn + "COMMIT; DBSIZE"), StartsWith("-ERR") && EndsWith(":0"));
}

TEST_CASE("A BEGIN without TXN is refused, and so are the writes that follow it") {
  TwoClients world;
  const resp::Words words =
      GENERATE(resp::Words{"BEGIN"}, resp::Words{"begin;"}, resp::Words{"BEGIN", "PESSIMISTIC"},
               resp::Words{"BEGIN SERIALIZABLE"}, resp::Words{"start", "transaction"});
  CHECK_THAT(world.executor.block_on(world.first.run(words)), Contains("TXN BEGIN"));
  CHECK_FALSE(world.first.is_autocommit());
  for (const char* const write : {"SET a 1", "MULTI; SELECT 0; SET a 1; EXEC", "QUERY drop"})
    CHECK_THAT(world.ann(write), Contains("BEGIN was refused"));
  SECTION("until COMMIT, which fails") { CHECK_THAT(world.ann("COMMIT"), StartsWith("-ERR")); }
  SECTION("until ROLLBACK") { CHECK(world.ann("ROLLBACK") == "+OK"); }
  SECTION("until TXN BEGIN") { begin(world); }
  CHECK(world.ann("SET b 1; DBSIZE") == "+OK :1");
}

TEST_CASE("A COMMIT without an id commits nothing") {
  TwoClients world;
  CHECK_THAT(world.ann(begin(world) + "SET a 1; COMMIT; GET a"),
             Contains("COMMIT needs a transaction's id") && EndsWith("$-1"));
}

TEST_CASE("A transaction does not wait for a lock of its own connection") {
  TwoClients world;
  const std::string one = begin(world, "PESSIMISTIC"), two = begin(world, "PESSIMISTIC");
  CHECK_THAT(world.ann(one + "INCR a; " + two + "INCR a"), StartsWith(":1 -DEADLOCK"));
  CHECK(world.ann(one + "COMMIT") == "+OK");
}

TEST_CASE("A pessimistic transaction loses no update of a key that it has read without a lock") {
  TwoClients world;
  world.ann(std::string("MSET a 100 b 100; BEGIN PESSIMISTIC; ") + GENERATE("GET a", "RANGE"));
  world.bob("INCRBY a 50");
  SECTION("a write that follows the read is a conflict") {
    CHECK_THAT(world.ann("SET b 99; SET a 101"), StartsWith("+OK -CONFLICT a has changed"));
    CHECK_THAT(world.ann("COMMIT; MGET a b"), EndsWith("$3 150 $3 100"));
  }
  SECTION("unless the key is read again under a lock") {
    CHECK(world.ann("GET a FOR UPDATE; SET a 151; COMMIT") == "$3 150 +OK +OK");
  }
}

TEST_CASE("A pessimistic write has no conflict over a value that its transaction has not read") {
  TwoClients world;
  world.ann(std::string("SET a 100; BEGIN PESSIMISTIC; ") +
            GENERATE("GET b", "RANGE b c", "KEYS *"));
  world.bob("INCRBY a 50");
  CHECK(world.ann("INCR a; COMMIT") == ":151 +OK");
}

TEST_CASE("A pessimistic transaction does not overwrite a key that was missing from its list") {
  TwoClients world;
  world.ann("BEGIN PESSIMISTIC; KEYS *");
  world.bob("SET a 1");
  CHECK_THAT(world.ann("SET a 2"), StartsWith("-CONFLICT a has changed"));
}

TEST_CASE("A connection has a limited number of transactions, and failed ones do not count") {
  TwoClients world;
  std::set<std::string> all;
  while (all.size() < resp::ExplicitTransactions::running_max)
    REQUIRE(all.insert(begin(world)).second);
  CHECK_THAT(world.ann("TXN BEGIN"), StartsWith("-ERR a connection has at most 1024"));
  world.executor.block_on(world.first.expire_in_time());
  CHECK(world.first.bytes_held() == 0);
  CHECK_FALSE(world.cluster.open.oldest());
  CHECK(world.ann(begin(world) + "COMMIT") == "+OK");
}

TEST_CASE("On a full node a connection can begin one transaction, and no second one") {
  TwoClients world;
  const auto budget = std::make_shared<resp::MemoryBudget>();
  budget->limit(0);
  resp::Session session(world, world.executor, world.cursors, world.cluster, nullptr, budget);
  CHECK_THAT(world.executor.block_on(TwoClients::talk(session, "TXN BEGIN; TXN BEGIN")),
             StartsWith("$10 ") && Contains(" -NOMEMORY"));
}

}  // namespace patina::transaction_ids
