// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// BEGIN PESSIMISTIC, BEGIN SERIALIZABLE and async commit, as clients on three nodes see them. The
// keys a, d and k lie in three regions.
#include <server/node/tests/faulty_cluster.hpp>
#include <server/node/tests/mode_clients.hpp>
#include <server/resp/explicit_mode.hpp>
#include <server/resp/inline_command.hpp>
#include <server/resp/tests/kept_id.hpp>

#include <testkit/catch.hpp>

#include <regex>
#include <sstream>

namespace testkit::cluster {

namespace {

// A connection. It takes inline commands between semicolons, and joins the replies with spaces.
class Terminal {
 public:
  Terminal(FaultyCluster& cluster, std::uint64_t node) : cluster_(cluster), node_(node) {}

  void send(const std::string& script) {
    replies_.reset();
    cluster_.finish(node_, [&](Host& host) { return start(host, script); });
  }
  void expect(const std::string& pattern, sim::Duration within = 1s) {
    cluster_.run_until(
        "a client gets " + pattern, [this] { return !is_waiting(); }, within);
    const std::string replies = replies_.value_or("");
    check(std::regex_match(replies, std::regex(pattern)), replies + " matches " + pattern);
  }
  void run(const std::string& script, const std::string& pattern, sim::Duration within = 1s) {
    send(script);
    expect(pattern, within);
  }
  void disconnect() { cluster_.host(node_)->front().disconnect(0); }

  [[nodiscard]] bool is_waiting() const { return !replies_; }
  [[nodiscard]] sim::Time answered() const { return answered_; }

 private:
  Task<void> start(Host& host, std::string script) {
    host.run(talk(host.front().session(0), std::move(script)));
    co_return;
  }
  Task<void> talk(patina::resp::Session& session, std::string script) {
    std::string replies;
    std::istringstream lines(script);
    for (std::string line; std::getline(lines, line, ';'); session.release()) {
      auto words = patina::resp::split_inline(line).value_or(patina::resp::Words{"unbalanced"});
      std::string reply = co_await session.run(kept_.command(std::move(words)));
      replies += kept_.reply(std::move(reply));
    }
    std::erase(replies, '\r');
    std::erase(replies, '+');
    std::ranges::replace(replies, '\n', ' ');
    std::ranges::replace(replies, '$', '#');
    replies.pop_back();
    replies_ = std::move(replies);
    answered_ = cluster_.world().now();
  }

  FaultyCluster& cluster_;
  NodeId node_;
  patina::KeptId kept_;
  std::optional<std::string> replies_;
  sim::Time answered_{};
};

struct Terminals {
  explicit Terminals(sim::Run& run) : cluster(run) {
    cluster.settle();
    cluster.split("c");
    cluster.split("h");
    cluster.settle();
    for (Terminal* const each : {&ann, &bob, &eve}) each->run("MSET a 1 d 1 k 1", "OK", 10s);
  }

  FaultyCluster cluster;
  Terminal ann{cluster, 1}, bob{cluster, 2}, eve{cluster, 3};
};

void at_three_terminals(const std::function<void(Terminals&)>& story) {
  sim::simulate([&](sim::Run& run) {
    Terminals terminals(run);
    story(terminals);
  });
}

}  // namespace

TEST_CASE("BEGIN allows write skew, and BEGIN SERIALIZABLE refuses it") {
  at_three_terminals([](Terminals& at) {
    at.ann.run("BEGIN; MGET a k; SET a 0", "OK .2 #1 1 #1 1 OK");
    at.bob.run("BEGIN; MGET a k; SET k 0; COMMIT", "OK .2 #1 1 #1 1 OK OK");
    at.ann.run("COMMIT; MSET a 1 k 1", "OK OK");
    at.ann.run("BEGIN SERIALIZABLE; MGET a k; SET a 0", "OK .2 #1 1 #1 1 OK");
    at.bob.run("BEGIN SERIALIZABLE; MGET a k; SET k 0; COMMIT", "OK .2 #1 1 #1 1 OK OK");
    at.ann.run("COMMIT; GET a", "-CONFLICT k was changed after this transaction read it.* #1 1");
  });
}

TEST_CASE("A key that appears in a range that was read refuses a serializable commit") {
  at_three_terminals([](Terminals& at) {
    at.ann.run("BEGIN SERIALIZABLE; DBSIZE; SET a 3", "OK :3 OK");
    at.bob.run("SET e 1", "OK");
    at.ann.run("COMMIT", "-CONFLICT e was changed .*");
  });
}

TEST_CASE("A pessimistic lock outlives a long pause, and its waiter wakes at the commit") {
  at_three_terminals([](Terminals& at) {
    at.ann.run("BEGIN PESSIMISTIC; GET d FOR UPDATE; INCR k", "OK #1 1 :2");
    at.bob.send("BEGIN PESSIMISTIC; INCR k");
    at.eve.run("MGET d k", ".2 #1 1 #1 1");
    at.cluster.run_for(20s);
    check(at.bob.is_waiting(), "the second writer waits");
    at.ann.run("COMMIT", "OK");
    at.bob.expect("OK :3");
    check(at.bob.answered() < at.ann.answered() + 50ms, "it does not wait for its next round");
    at.bob.run("COMMIT; GET k", "OK #1 3");
  });
}

TEST_CASE("A deadlock over three regions and nodes is told as its cycle, and the others go on") {
  at_three_terminals([](Terminals& at) {
    at.ann.run("BEGIN PESSIMISTIC; INCR a", "OK :2");
    at.bob.run("BEGIN PESSIMISTIC; INCR d", "OK :2");
    at.eve.run("BEGIN PESSIMISTIC; INCR k", "OK :2");
    at.ann.send("INCR d; COMMIT");
    at.bob.send("INCR k; COMMIT");
    at.cluster.run_for(5s);
    at.eve.run("GET a FOR UPDATE",
               R"(-DEADLOCK this transaction \((@\d+)\) waits for "a", locked by (@\d+); )"
               R"(\2 waits for "d", locked by (@\d+); \3 waits for "k", locked by \1\. .*)");
    at.ann.expect(":3 OK");
    at.bob.expect(":2 OK");
    at.eve.run("SET k 9; COMMIT; MGET a d k", "-DEADLOCK .* -DEADLOCK .* .3 #1 2 #1 3 #1 2");
  });
}

TEST_CASE("Pessimistic locks end with a ROLLBACK, their connection, their age and their node") {
  at_three_terminals([](Terminals& at) {
    const std::string take = "BEGIN PESSIMISTIC; MSET a 7 k 7";
    const std::string try_it = "BEGIN PESSIMISTIC; GET a FOR UPDATE; GET k FOR UPDATE; COMMIT";
    const std::string untouched = "OK #1 1 #1 1 OK";
    at.ann.run(take + "; ROLLBACK", "OK OK OK");
    at.bob.run(try_it, untouched);
    at.ann.run(take, "OK OK");
    at.ann.disconnect();
    at.bob.run(try_it, untouched);
    at.ann.run(take, "OK OK");
    at.cluster.restart(NodeId{1});
    at.bob.run(try_it, untouched, 10s);
    at.eve.run(take, "OK OK", 5s);
    at.cluster.run_for(patina::cluster::transaction_age_max);
    at.eve.run("GET a", "-ERR .* has expired.*");
    at.bob.run(try_it, untouched);
  });
}

TEST_CASE("A wait for a lock ends after 30 seconds, and frees the waiter's own locks") {
  at_three_terminals([](Terminals& at) {
    at.ann.run("BEGIN PESSIMISTIC; INCR a", "OK :2");
    at.bob.run("BEGIN PESSIMISTIC; INCR k; INCR a", "OK :2 -CONFLICT a stays locked.*",
               patina::resp::lock_wait_max + 2s);
    at.eve.run("INCR k", ":2");
  });
}

TEST_CASE("An optimistic COMMIT gives way to a pessimistic lock at once") {
  at_three_terminals([](Terminals& at) {
    at.ann.run("BEGIN; MSET a 5 k 5", "OK OK");
    at.bob.run("BEGIN PESSIMISTIC; INCR k", "OK :2");
    at.ann.run("COMMIT", "-CONFLICT k .*");
    at.bob.run("INCR a; COMMIT", ":2 OK");
  });
}

TEST_CASE("A command that does not fit the mode is refused, and its transaction fails") {
  at_three_terminals([](Terminals& at) {
    std::string many = "DEL";
    for (std::size_t i = 0; i < patina::resp::locks_max; ++i) many += " x" + std::to_string(i);
    at.ann.run("TXN BEGIN SOON; GET a FOR UPDATE", "-ERR syntax .* -ERR FOR UPDATE needs .*");
    const auto refuses = [&](const std::string& mode, const std::string& command,
                             const std::string& why) {
      at.ann.run("BEGIN " + mode + "; SET new 1; " + command, "OK OK -ERR " + why + ".*");
      at.ann.run("COMMIT; DBSIZE", "-ERR the transaction has failed.* :3");
    };
    refuses("", "get a for update", "FOR UPDATE needs");
    refuses("pessimistic", "FLUSHALL", "FLUSHALL names");
    refuses("PESSIMISTIC", many, "a pessimistic transaction locks at most 1024");
    refuses("PESSIMISTIC", "GET " + std::string(5000, 'k') + " FOR UPDATE", "a key has at most");
  });
}

TEST_CASE("A transaction is committed once all its async locks stand, without a second phase") {
  at_three_terminals([](Terminals& at) {
    const auto lock_all = [](Host& host) -> Task<void> {
      auto& service = host.node()->service();
      const auto start = co_await service.timestamp();
      for (const char* const key : {"a", "k"}) {
        patina::mvcc::Prewrite piece{start.value(), "a", {}, 3000};
        piece.mutations.push_back({patina::mvcc::LockKind::put, key, "8"});
        piece.secondaries.emplace(1, "k");
        piece.max_commit = patina::mvcc::newest;
        patina::cluster::FindRegion wanted{key};
        const auto found = co_await service.ask_map(std::move(wanted));
        const auto route = std::get<patina::cluster::Route>(found.value());
        patina::cluster::Question question =
            patina::cluster::AskRegion{route.region.group, route.region.epoch, std::move(piece)};
        patina::cluster::Attempt attempt;
        const auto deadline = service.asker().deadline();
        co_await service.asker().ask_region(route, std::move(question), deadline, attempt);
      }
    };
    at.cluster.run_for(3s);
    at.cluster.finish(NodeId{1}, lock_all);
    at.bob.run("GET k; GET a", "#1 8 #1 8");
  });
}

TEST_CASE("Each mode keeps its level while all modes, pipelines and counters run together") {
  std::map<std::string, int> counts;
  sim::simulate([&](sim::Run& run) {
    isolation::ModeWorkload workload = mode_workload();
    Terminals at(run);
    at.cluster.client = [&](Host& host) { return mode_client(at.cluster, host, workload); };
    at.cluster.run_for(40s);
    at.cluster.notes.is_over = true;
    check_modes(at.cluster, workload);
    counts = workload.counts();
  });
  for (const char* const name :
       {"commits of BEGIN", "commits of PESSIMISTIC", "commits of SERIALIZABLE", "deadlocks told",
        "pipelined INCRs", "pipelined SETs", "snapshots of pipelines"})
    CHECK(counts[name] > 0);
}

}  // namespace testkit::cluster
