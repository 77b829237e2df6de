// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests that no writer starves in a healthy cluster: each write takes a bounded number of round
// trips to the leaders.
#include <server/node/tests/scripted_cluster.hpp>

#include <testkit/catch.hpp>

namespace testkit::cluster {
namespace {

constexpr auto round_trip = 100ms;
constexpr auto writer_wait_max = 60 * round_trip;

Task<void> repeat_script(ScriptedCluster& cluster, Host& host, std::string script, int& done) {
  for (;;) {
    const ScriptedCluster::Exchange exchange = co_await cluster.send(host, script);
    done += exchange.has_error() ? 0 : 1;
  }
}

// Four rival clients, on the nodes near the leaders, repeat the script `rival` without a pause.
void check_writers_get_through(const std::string& rival) {
  sim::simulate([&](sim::Run& run) {
    int rivals_done = 0;
    std::optional<ScriptedCluster::Exchange> written;
    ScriptedCluster cluster(run);
    cluster.set_distance(round_trip / 2);
    for (std::size_t i = 0; i < 4; ++i)
      cluster.start(cluster.nearby[i % 2],
                    [&](Host& host) { return repeat_script(cluster, host, rival, rivals_done); });
    for (const std::string script :
         {"INCR a", "MSET a 1 k 1", "COPY a d REPLACE", "MULTI; INCR a; INCR k; EXEC",
          "MULTI; MGET a k; INCR d; EXEC", "BEGIN PESSIMISTIC; INCR a; COMMIT"}) {
      const FaultyCluster::Client write = [&](Host& host) -> Task<void> {
        written = co_await cluster.send(host, script);
      };
      written.reset();
      cluster.start(cluster.distant, write);
      cluster.run_until(
          "the distant writer commits " + script, [&] { return written && !written->has_error(); },
          writer_wait_max);
      rivals_done = 0;
      cluster.run_until(
          "its rivals go on", [&] { return rivals_done > 1; }, 2s);
    }
  });
}

}  // namespace

TEST_CASE("A distant writer gets its turn among autocommit commands") {
  check_writers_get_through(GENERATE("INCR a", "SET a 0", "MSET a 0 k 0"));
}

TEST_CASE("A distant writer gets its turn among transactions of each mode") {
  check_writers_get_through(GENERATE("BEGIN PESSIMISTIC; INCR a; SLEEP 100; COMMIT",
                                     "BEGIN; SET a 0; COMMIT", "MULTI; INCR k; INCR a; EXEC",
                                     "BEGIN SERIALIZABLE; INCR a; COMMIT"));
}

TEST_CASE("A distant waiter keeps its turn while it is between two of its requests") {
  sim::simulate([](sim::Run& run) {
    int done = 0;
    std::optional<ScriptedCluster::Exchange> written;
    ScriptedCluster cluster(run);
    cluster.set_distance(200ms);
    cluster.start(cluster.nearby[0], [&](Host& host) {
      return repeat_script(cluster, host, "BEGIN PESSIMISTIC; INCR a; SLEEP 2000; COMMIT", done);
    });
    const std::string script = "BEGIN PESSIMISTIC; INCR a; COMMIT";
    const FaultyCluster::Client write = [&](Host& host) -> Task<void> {
      written = co_await cluster.send(host, script);
    };
    cluster.start(cluster.distant, write);
    cluster.run_until("the waiter is the next to write",
                      [&] { return written && written->replies[1] == ":2\r\n"; });
  });
}

TEST_CASE("A distant QUERY gets its turn") {
  sim::simulate([](sim::Run& run) {
    int done = 0;
    ScriptedCluster cluster(run);
    cluster.ask(cluster.nearby[0], "QUERY 'create table t (k, v)'");
    cluster.set_distance(round_trip / 2);
    const std::string replace = "QUERY 'replace into t values (1, 1)'";
    cluster.start(cluster.nearby[0],
                  [&](Host& host) { return repeat_script(cluster, host, replace, done); });
    check(!cluster.ask(cluster.distant, replace).has_error() && done > 1, "both write the row");
  });
}

TEST_CASE("A distant writer gets its turn among readers") {
  check_writers_get_through("GET a; SLEEP 1; GET d");
}

}  // namespace testkit::cluster
