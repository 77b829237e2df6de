// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests batches of autocommit commands, on a store in memory and in virtual time.
#include "local_cluster.hpp"

#include <server/resp/batcher.hpp>
#include <server/resp/pipeline.hpp>

#include <catch2/catch.hpp>

#include <chrono>
#include <functional>
#include <list>
#include <string>
#include <variant>
#include <vector>

namespace patina::batches {
namespace {

using Catch::Matchers::StartsWith;
using Commands = std::vector<resp::Words>;
using Failure = std::optional<mvcc::Unreachable>;
using Replies = std::vector<std::string>;
using std::chrono::seconds;

constexpr const char* okay = "+OK\r\n";

struct Client {
  Client(LocalCluster& cluster, Executor& executor, resp::ScanCursors& cursors,
         resp::Batcher& batcher)
      : session(cluster, executor, cursors, cluster), pipeline(session, batcher) {}

  Task<void> send(Commands commands) {
    for (std::size_t next = 0; replies.size() < commands.size();) {
      while (next < commands.size() && pipeline.wants_more()) pipeline.push(commands[next++]);
      const Replies some = co_await pipeline.step();
      pipeline.release();
      replies.insert(replies.end(), some.begin(), some.end());
    }
  }

  resp::Session session;
  resp::Pipeline pipeline;
  Replies replies;
};

// Keys with the same first letter are in one region.
struct World {
  World() {
    batcher.route_by([](std::string_view key) { return static_cast<unsigned char>(key.front()); });
    cluster.on_call = [this](const mvcc::Request& request) {
      if (const auto* const prewrite = std::get_if<mvcc::Prewrite>(&request)) {
        prewrites.push_back(*prewrite);
        if (before_prewrite) return before_prewrite(*prewrite);
      }
      gets += std::holds_alternative<mvcc::Get>(request) ? 1 : 0;
      return is_down ? mvcc::Unreachable{"no answer"} : Failure();
    };
  }

  Client& start(Commands commands) {
    Client& client = clients.emplace_back(cluster, executor, cursors, batcher);
    executor.spawn(client.send(std::move(commands))).detach();
    return client;
  }
  void wait(seconds span) { executor.block_on(sleep_for(span)); }
  Replies ask(Commands commands) {
    const Client& client = start(std::move(commands));
    wait(seconds(1));
    return client.replies;
  }
  mvcc::Timestamp timestamp() { return executor.block_on(cluster.timestamp()).value(); }
  // Writes as another node would. If `is_whole` is false, it leaves a lock that lives for a minute.
  void write(mvcc::Timestamp at, const std::string& key, const std::string& value, bool is_whole) {
    const mvcc::Prewrite prewrite{at, key, {{mvcc::LockKind::put, key, value}}, 60'000, is_whole};
    REQUIRE(cluster.store.execute_now(prewrite).has_value());
  }

  VirtualTime time;
  LocalCluster cluster{time};
  resp::ScanCursors cursors;
  std::list<Client> clients;
  Executor executor{time};
  resp::Batcher batcher{cluster, executor, cursors, cluster};
  std::vector<mvcc::Prewrite> prewrites;
  std::function<Failure(const mvcc::Prewrite&)> before_prewrite;
  int gets = 0;
  bool is_down = false;
};

}  // namespace

TEST_CASE("Fifty clients that add to one key share one read and one write") {
  World world;
  for (int i = 0; i < 50; ++i) world.start({{"INCR", "n"}});
  world.wait(seconds(1));
  int expected = 0;
  for (const Client& client : world.clients)
    CHECK(client.replies == Replies{resp::number(++expected)});
  CHECK(world.prewrites.size() == 1);
  CHECK(world.gets == 1);
}

TEST_CASE("A batch commits although one of its clients has left") {
  World world;
  Client& leaving =
      world.clients.emplace_back(world.cluster, world.executor, world.cursors, world.batcher);
  world.is_down = true;
  {
    const auto sending = world.executor.spawn(leaving.send({{"INCR", "n"}}));
    world.wait(seconds(1));
  }
  world.wait(seconds(1));
  REQUIRE(leaving.replies.empty());
  world.clients.clear();
  world.is_down = false;
  CHECK(world.ask({{"INCR", "n"}}) == Replies{resp::number(2)});
}

TEST_CASE("Each region has its own batch, and a pipeline over regions is one transaction") {
  World world;
  for (const char* const key : {"a1", "b1", "a2", "b2"}) world.start({{"SET", key, "v"}});
  world.start({{"SET", "a3", "v"}, {"SET", "b3", "v"}, {"SET", "c3", "v"}});
  world.wait(seconds(1));
  REQUIRE(world.prewrites.size() == 3);
  CHECK(world.prewrites[0].mutations.size() == 2);
  CHECK(world.prewrites[2].mutations.size() == 3);
}

TEST_CASE("A region without a leader holds up later pipelines over other regions for a second") {
  World world;
  world.before_prewrite = [](const mvcc::Prewrite& prewrite) {
    return prewrite.mutations.back().key == "z" ? mvcc::Unreachable{"no leader"} : Failure();
  };
  const Client& stuck = world.start({{"SET", "a", "v"}, {"SET", "z", "v"}});
  world.executor.block_on(sleep_for(std::chrono::milliseconds(10)));
  CHECK(world.ask({{"SET", "b", "v"}, {"SET", "c", "v"}}) == Replies{okay, okay});
  CHECK(world.ask({{"SET", "c", "v"}, {"SET", "d", "v"}}) == Replies{okay, okay});
  CHECK(stuck.replies.empty());
}

TEST_CASE("A command that fails leaves the others of its batch alone") {
  World world;
  const Replies replies = world.ask(
      {{"SET", "a", "x"}, {"INCR", "a"}, {"GET"}, {"INCR", "b"}, {"PING"}, {"MGET", "a", "b"}});
  REQUIRE(replies.size() == 6);
  CHECK_THAT(replies[1], StartsWith("-ERR value is not an integer"));
  CHECK_THAT(replies[2], StartsWith("-ERR wrong number"));
  CHECK(replies[5] == resp::list({resp::bulk("x"), resp::bulk("1")}));
}

TEST_CASE("A read that follows a write of its connection sees what was committed before it") {
  World world;
  world.before_prewrite = [&, at = world.timestamp()](const mvcc::Prewrite&) {
    world.write(at, "y", "new", true);
    return Failure();
  };
  SECTION("GET") { CHECK(world.ask({{"SET", "x", "1"}, {"GET", "y"}})[1] == resp::bulk("new")); }
  SECTION("a DEL that finds nothing at the start") {
    CHECK(world.ask({{"SET", "x", "1"}, {"DEL", "y"}})[1] == resp::number(1));
  }
  SECTION("and so does a read of another client's write in the batch") {
    world.batcher.route_by({});
    world.start({{"SET", "x", "1"}});
    CHECK(world.ask({{"MGET", "x", "y"}})[0] == resp::list({resp::bulk("1"), resp::bulk("new")}));
  }
}

TEST_CASE("After a conflict the batch runs again, and each command counts once") {
  World world;
  const mvcc::Timestamp other = world.timestamp();
  world.before_prewrite = [&](const mvcc::Prewrite&) {
    if (world.prewrites.size() == 1) world.write(other, "n", "10", true);
    return Failure();
  };
  CHECK(world.ask({{"INCR", "m"}, {"INCR", "n"}}) == Replies{":1\r\n", ":11\r\n"});
  CHECK(world.prewrites.size() == 2);
}

TEST_CASE("A command that meets a live lock leaves the batch, with what follows it") {
  World world;
  const mvcc::Timestamp holder = world.timestamp();
  world.write(holder, "a-locked", "5", false);
  const Client& blocked =
      world.start({{"SET", "a1", "v"}, {"INCR", "a-locked"}, {"SET", "b", "v"}});
  CHECK(world.ask({{"SET", "a2", "v"}}) == Replies{okay});
  CHECK(blocked.replies == Replies{okay});
  CHECK(world.ask({{"EXISTS", "a1"}, {"EXISTS", "b"}, {"EXISTS", "a-locked"}}) ==
        Replies{":1\r\n", ":0\r\n", ":0\r\n"});
  SECTION("and runs once the lock has gone") {
    REQUIRE(world.cluster.store.execute_now(mvcc::Rollback{holder, {"a-locked"}}).has_value());
    world.wait(seconds(1));
    CHECK(blocked.replies == Replies{okay, ":1\r\n", okay});
  }
  SECTION("or fails by itself after ten seconds") {
    world.wait(seconds(10));
    REQUIRE(blocked.replies.size() == 3);
    CHECK_THAT(blocked.replies[1], StartsWith("-CONFLICT"));
    CHECK(blocked.replies[2] == okay);
  }
}

TEST_CASE("An undetermined outcome goes to all commands of the batch, which never run again") {
  World world;
  world.before_prewrite = [&](const mvcc::Prewrite&) {
    world.is_down = true;
    return Failure(mvcc::Unreachable{"no answer"});
  };
  const Client &one = world.start({{"INCR", "a"}, {"INCR", "a"}}),
               &two = world.start({{"INCR", "a"}});
  world.wait(seconds(1));
  const Client& late = world.start({{"INCR", "a"}});
  world.wait(seconds(25));
  for (const Replies& replies : {one.replies, two.replies, Replies{one.replies.at(1)}})
    CHECK_THAT(replies.at(0), StartsWith("-UNDETERMINED"));
  CHECK_THAT(late.replies.at(0), StartsWith("-UNREACHABLE"));
  CHECK(world.prewrites.back().start == world.prewrites.front().start);
}

TEST_CASE("A batch is bounded in keys and in bytes") {
  World world;
  const std::size_t value_bytes = GENERATE(1, 30'000);
  Commands commands;
  for (int i = 0; i < (value_bytes == 1 ? 3000 : 100); ++i)
    commands.push_back({"SET", "k" + std::to_string(i), std::string(value_bytes, 'v')});
  const Client& client = world.start(commands);
  world.start(commands);
  world.wait(seconds(1));
  CHECK(client.replies == Replies(commands.size(), okay));
  CHECK(world.prewrites.size() < commands.size() / 4);
  for (const mvcc::Prewrite& prewrite : world.prewrites) {
    CHECK(prewrite.mutations.size() <= resp::Batch::keys_max);
    CHECK(prewrite.mutations.size() * value_bytes <= resp::Batch::bytes_max + value_bytes);
  }
}

TEST_CASE("A pipeline that reads large values runs them one at a time") {
  World world;
  const std::string large(1 << 20, 'v');
  Commands sets, gets;
  for (int i = 0; i < 40; ++i) sets.push_back({"SET", "k" + std::to_string(i), large});
  for (const resp::Words& set : sets) gets.push_back({"GET", set[1]});
  world.ask(sets);
  CHECK((world.ask(gets) == Replies(40, resp::bulk(large))));
  CHECK(world.gets <= 40 + 17);
}

}  // namespace patina::batches
