// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests RESP3, inline commands, the commands about a connection, and how MULTI queues them.
#include "two_clients.hpp"

#include <catch2/catch.hpp>

#include <string>

namespace patina::connection {

using Catch::Matchers::Contains;
using Catch::Matchers::EndsWith;
using Catch::Matchers::StartsWith;

TEST_CASE("HELLO 3 switches one connection to RESP3's nulls, maps and verbatim strings") {
  TwoClients world;
  CHECK_THAT(world.ann("HELLO 3"), StartsWith("%7 $6 server") && Contains("proto :3"));
  CHECK(world.ann("GET k; MGET k; SET k v XX; RANDOMKEY; CLIENT GETNAME") == "_ *1 _ _ _ _");
  CHECK(world.ann("BEGIN; GET k; COMMIT; INFO") == "+OK _ +OK =8 txt:fine");
  CHECK(world.ann("CONFIG GET SAV? save; COMMAND DOCS") == "%1 $4 save $0  %0");
  CHECK(world.ann("COMMAND INFO mset no") ==
        "*2 *10 $4 mset :-3 ~1 +write :1 :-1 :2 ~0 ~0 ~0 ~0 _");
  CHECK(world.bob("GET k; INFO") == "$-1 $4 fine");
  CHECK_THAT(world.ann("HELLO"), StartsWith("%7"));
  CHECK_THAT(world.ann("HELLO 2; GET k"), StartsWith("*14") && EndsWith("$-1"));
}

TEST_CASE("After a refused SELECT no command touches a key, until SELECT 0 or RESET") {
  TwoClients world;
  const std::string select =
      GENERATE("SELECT 1", "select -1", "SELECT one", "SELECT 1 2", "MULTI; SELECT 1; EXEC");
  const std::string cure = GENERATE("SELECT 0", "RESET", "MULTI; SELECT 0; GET k; EXEC");
  CHECK_THAT(world.ann("SET k v; " + select), Contains("-ERR"));
  for (const resp::CommandRow& row : resp::all_commands()) {
    if (row.kind != resp::CommandKind::data) continue;
    std::string command(row.name);
    for (std::size_t i = 1; i < row.words_min; ++i) command += " k";
    CHECK_THAT(world.ann(command), StartsWith("-ERR") && Contains("send SELECT 0"));
  }
  for (const char* const command : {"QUERY drop k", "SNAPSHOT OPEN", "GET k FOR UPDATE", "WATCH k"})
    CHECK_THAT(world.ann(command), Contains("send SELECT 0"));
  CHECK_THAT(world.ann("MULTI; SELECT 0; DISCARD; DEL k"), Contains("send SELECT 0"));
  CHECK(world.ann("PING; INFO") == "+PONG $4 fine");
  CHECK_THAT(world.ann("HELLO 2"), StartsWith("*14"));
  CHECK_FALSE(world.first.is_autocommit());
  CHECK(world.bob("GET k") == "$1 v");
  CHECK_THAT(world.ann(cure + "; GET k"), EndsWith("$1 v") && !Contains("-ERR"));
}

TEST_CASE("A transaction that goes on after a refused SELECT commits nothing") {
  TwoClients world;
  CHECK_THAT(world.ann("MULTI; SET a 1; SELECT 1; SET b 1; EXEC"), Contains("-EXECABORT"));
  CHECK_THAT(world.ann("SELECT 0; BEGIN; SET a 1; SELECT 1; SET b 1; SELECT 0; COMMIT"),
             !EndsWith("+OK"));
  CHECK(world.ann("DBSIZE") == ":0");
}

TEST_CASE("A HELLO that fails leaves the protocol as it was") {
  TwoClients world;
  CHECK(world.ann("HELLO 4") == "-NOPROTO unsupported protocol version");
  CHECK(world.ann("HELLO 3 SETNAME") == "-ERR Syntax error in HELLO option 'SETNAME'");
  CHECK_THAT(world.ann("HELLO 3 AUTH nobody x"), StartsWith("-WRONGPASS"));
  CHECK(world.first.protocol() == resp::Protocol::resp2);
}

TEST_CASE("HELLO authenticates and names a client at once, and RESET undoes all of it") {
  TwoClients world;
  const access::Password password("sesame");
  resp::Session session(world, world.executor, world.cursors, world.cluster, &password);
  const auto say = [&](const char* script) {
    return world.executor.block_on(TwoClients::talk(session, script));
  };
  CHECK_THAT(say("HELLO 3 SETNAME AUTH SETNAME x"), StartsWith("-NOAUTH"));
  CHECK_THAT(say("HELLO 3 AUTH default sesame SETNAME ann; CLIENT GETNAME"), EndsWith("$3 ann"));
  CHECK_THAT(say("BEGIN; SET k v; RESET; GET k"), StartsWith("+OK +OK +RESET -NOAUTH"));
  CHECK(say("RESET; AUTH sesame; GET k; CLIENT GETNAME") == "+RESET +OK $-1 $-1");
  CHECK(say("MULTI; RESET; AUTH sesame; EXEC") == "+OK +RESET +OK -ERR EXEC without MULTI");
}

TEST_CASE("A connection has an id, and keeps its name") {
  TwoClients world;
  CHECK(world.ann("CLIENT ID") != world.bob("CLIENT ID"));
  CHECK_THAT(world.ann("CLIENT SETNAME a; CLIENT SETNAME 'b c'; CLIENT GETNAME"),
             StartsWith("+OK -ERR Client names cannot") && EndsWith("$1 a"));
  CHECK(world.ann("CLIENT SETNAME ''; CLIENT GETNAME") == "+OK $-1");
  CHECK(world.ann("client setname") ==
        "-ERR wrong number of arguments for 'client|setname' command");
  CHECK(world.ann("client no") == "-ERR unknown subcommand 'no'. Try CLIENT HELP.");
  CHECK_THAT(world.ann("TIME"), StartsWith("*2 $10 "));
}

TEST_CASE("EXEC has one reply for each command, whether or not it is about keys") {
  TwoClients world;
  world.ann("MULTI");
  for (const char* const command : {"PING", "ECHO e", "SELECT 0", "UNWATCH", "INFO", "LEADER k"})
    CHECK(world.ann(command) == "+QUEUED");
  CHECK(world.ann("EXEC") == "*6 +PONG $1 e +OK +OK $4 fine :0");
  CHECK_THAT(world.ann("MULTI; GET k; HELLO 3; GET k; EXEC; GET k"),
             Contains("*3 $-1 %7") && EndsWith("*0 _ _"));
}

TEST_CASE("A queued command changes the connection only if its EXEC commits") {
  TwoClients world;
  world.cluster.on_call = [](const mvcc::Request&) {
    return std::optional(mvcc::Unreachable{"no luck", true});
  };
  CHECK_THAT(world.ann("MULTI; CLIENT SETNAME a; GET k; EXEC; CLIENT GETNAME"),
             EndsWith("-ERR no luck $-1"));
}

TEST_CASE("A mistake that Redis finds late fails its own command, and any other the whole MULTI") {
  TwoClients world;
  for (const std::string late : {"MSET a 1 b", "MSETNX a 1 b", "PING a b", "SET a 1 b c d"})
    CHECK_THAT(world.ann("MULTI; " + late + "; SET k v; EXEC"),
               Contains("*2 -ERR") && EndsWith("+OK"));
  for (const std::string early : {"MSET a", "NO", "CLIENT NO", "SPLIT k", "QUERY q"})
    CHECK_THAT(world.ann("MULTI; " + early + "; EXEC"), Contains("-EXECABORT"));
  CHECK_THAT(world.ann("MULTI; EXEC now; EXEC"), EndsWith("command -ERR EXEC without MULTI"));
  CHECK(world.ann("no a b") == "-ERR unknown command 'no', with args beginning with: 'a' 'b' ");
}

TEST_CASE("An inline command loses its quotes and escapes, and must close its quotes") {
  CHECK(resp::split_inline(R"( set "a b\x41\n\"\xZ" 'it\'s\n' x"y z" "")") ==
        resp::Words{"set", "a bA\n\"xZ", "it's\\n", "xy z", ""});
  for (const std::string line : {"get \"a", "get 'a", "get \"a\"b", "get \"a\\\""}) {
    resp::Parser parser;
    parser.feed(line + "\r\n");
    CHECK_FALSE(parser.next());
    CHECK(parser.error() == "Protocol error: unbalanced quotes in request");
  }
}

}  // namespace patina::connection
