// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests what happens to a client's commands after it has closed its side of the connection
// (resp/abandonment.hpp).
#include <server/node/tests/scripted_cluster.hpp>

#include <testkit/catch.hpp>

#include <deque>

namespace testkit::cluster {

namespace {

// Each script adds 1 to the keys a and k.
constexpr const char* waiting_scripts[] = {
    "INCR a; INCR k; PING",
    "MULTI; INCR a; EXEC; INCR k; PING",
    "BEGIN PESSIMISTIC; INCR k; INCR a; COMMIT; PING",
};

class LeavingClients : public ScriptedCluster {
 public:
  using ScriptedCluster::ScriptedCluster;

  // Starts the script. The returned Exchange has no replies until the script has ended.
  const Exchange& begin(NodeId id, const std::string& script,
                        std::optional<sim::Duration> input_lasts = std::nullopt) {
    Exchange& exchange = exchanges_.emplace_back();
    if (input_lasts) input_ends = world().now() + *input_lasts;
    start(id, [&](Host& up) { return send_into(up, script, exchange); });
    return exchange;
  }
  const std::string& last_reply(const Exchange& exchange) {
    run_until("a client gets its replies", [&] { return !exchange.replies.empty(); });
    return exchange.replies.back();
  }
  const Exchange& lock_a_for(int ms) {
    const Exchange& holder = begin(nearby.front(), "BEGIN PESSIMISTIC; GET a FOR UPDATE; SLEEP " +
                                                       std::to_string(ms) + "; ROLLBACK");
    run_for(300ms);
    return holder;
  }
  int count(const std::string& key) {
    return std::stoi(ask(nearby.front(), "INCRBY " + key + " 0").replies.back().substr(1));
  }
  sim::Duration draw(int ms_min, int ms_max) {
    const std::string name = "draw/" + std::to_string(exchanges_.size());
    return std::chrono::milliseconds(world().stream(name).between(ms_min, ms_max));
  }

 private:
  Task<void> send_into(Host& host, std::string script, Exchange& exchange) {
    exchange = co_await send(host, std::move(script));
  }

  std::deque<Exchange> exchanges_;
};

bool is_abandoned(const std::string& reply) { return reply.starts_with("-ABANDONED"); }

}  // namespace

TEST_CASE("A command behind a lock is abandoned with its client, and so is its pipeline") {
  sim::simulate(sim::seeds(3), [](sim::Run& run) {
    LeavingClients cluster(run);
    for (const char* const script : waiting_scripts) {
      const auto& holder = cluster.lock_a_for(8000);
      const auto& gone = cluster.begin(cluster.distant, script, cluster.draw(0, 4000));
      check(is_abandoned(cluster.last_reply(gone)), "the pipeline is abandoned");
      check(holder.replies.empty(), "the error does not wait for the lock");
      cluster.last_reply(holder);
      check(cluster.count("a") == 0 && cluster.count("k") == 0, "nothing is written");
    }
  });
}

TEST_CASE("Commands without a quorum are abandoned with their client, and others' are not") {
  sim::simulate(sim::seeds(3), [](sim::Run& run) {
    LeavingClients cluster(run);
    int stayed = 0;
    for (const char* const script : {waiting_scripts[0], waiting_scripts[1], waiting_scripts[2],
                                     "GET a; SLEEP 0; INCR k", "SET a 1"}) {
      run.world().isolate(actor(cluster.distant));
      const auto& gone = cluster.begin(cluster.distant, script, cluster.draw(0, 2000));
      const auto& patient = cluster.begin(cluster.distant, "INCR b; INCR l", 1h);
      cluster.run_for(3s);
      run.world().heal();
      check(is_abandoned(cluster.last_reply(gone)), "the pipeline is abandoned");
      check(cluster.last_reply(patient) == ":" + std::to_string(++stayed) + "\r\n",
            "the client that has stayed is served");
      check(cluster.count("a") == 0 && cluster.count("k") == 0, "nothing is written");
    }
  });
}

TEST_CASE("A command is not abandoned if it is only slow, waits briefly, or has its client") {
  sim::simulate(sim::seeds(2), [](sim::Run& run) {
    LeavingClients cluster(run);
    const auto is_served = [&](const std::string& script, sim::Duration input_lasts) {
      const auto& exchange = cluster.begin(cluster.distant, script, input_lasts);
      cluster.last_reply(exchange);
      return !exchange.has_error();
    };
    for (const char* const script : waiting_scripts) {
      cluster.lock_a_for(600);
      check(is_served(script, 0s), "a short wait is no reason");
      cluster.lock_a_for(4000);
      check(is_served(script, 1h), "a client that stays is served");
    }
    cluster.set_distance(40ms);
    std::string many;
    for (int i = 0; i < 30; ++i) many += "INCR a" + std::to_string(i) + "; GET k; ";
    // A transaction fetches its keys in one batch, but each scan takes a round trip of its own.
    std::string scans;
    for (int i = 0; i < 30; ++i) scans += "RANGE s" + std::to_string(i) + " t; ";
    const auto began = run.world().now();
    check(is_served("MULTI; " + scans + many + "EXEC", 0s), "a slow transaction is served");
    check(run.world().now() - began > 2s, "the transaction was slow");
    check(is_served(many + "PING", 0s), "a slow pipeline is served");
  });
}

TEST_CASE("No command is abandoned for a slow disk, its own or that of the work ahead") {
  sim::simulate(sim::seeds(2), [](sim::Run& run) {
    LeavingClients cluster(run);
    for (const char* const script : {waiting_scripts[0], waiting_scripts[1], waiting_scripts[2],
                                     "SET a 1; SET a 2", "GET b; SLEEP 0; INCR k", "DBSIZE"}) {
      cluster.run_for(1s);
      for (const NodeId id : cluster.members()) cluster.machine(id).log_stall = Stall{0, 2500ms};
      const auto& ahead = cluster.begin(cluster.distant, "SET b 1");
      cluster.run_for(100ms);
      const auto& gone = cluster.begin(cluster.distant, script, 0s);
      cluster.last_reply(gone);
      check(!gone.has_error(), "a command behind a slow sync is served");
      check(ahead.answered - ahead.sent > 2s || ahead.replies.empty(), "the sync was slow");
    }
  });
}

TEST_CASE("The reply to a client that has left is true, whenever an outage begins") {
  for (auto moment = 0ms; moment < 400ms; moment += 70ms)
    sim::simulate(sim::seeds(1), [moment](sim::Run& run) {
      LeavingClients cluster(run);
      cluster.set_distance(40ms);
      for (const char* const script :
           {"INCR a", "MULTI; INCR a; EXEC", "MULTI; INCR a; INCR k; EXEC",
            "BEGIN SERIALIZABLE; GET d; INCR a; INCR k; COMMIT",
            "BEGIN PESSIMISTIC; INCR a; INCR k; COMMIT"}) {
        const int before = cluster.count("a");
        const auto& gone = cluster.begin(cluster.distant, script, 0s);
        run.world().run_for(moment);
        for (const NodeId id : cluster.nearby) run.world().cut(actor(id), actor(cluster.distant));
        cluster.run_for(12s);  // longer than the timeout of a request
        run.world().heal();
        const std::string reply = cluster.last_reply(gone);
        const int times = cluster.count("a") - before;
        check(reply.starts_with("-UNDETERMINED") ? times <= 1 : times == (reply[0] == '-' ? 0 : 1),
              "the reply says whether the write counts");
      }
    });
}

}  // namespace testkit::cluster
