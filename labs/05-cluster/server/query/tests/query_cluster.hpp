// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// QueryCluster: three simulated nodes that answer QUERY, one command at a time.
//
//   with_query_cluster([](QueryCluster& cluster) { cluster.ask("select count(*)"); });
//
// Thread rule: one simulation at a time.
#pragma once

#include <server/query/run_query.hpp>
#include <server/resp/footprint.hpp>
#include <server/resp/tests/no_cluster.hpp>
#include <testkit/cluster/members.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace testkit::cluster {

class QueryCluster {
 public:
  // Pages end after `page_bytes`.
  QueryCluster(sim::Run& run, std::size_t page_bytes)
      : run_(run), nodes_(run.world(), members(3, [page_bytes](auto& config) {
                            config.rpc.batch_bytes = page_bytes;
                            config.flush_rows = 1 << 16;
                            config.segment_bytes = 1 << 20;
                          })) {
    for (int i = 0; i < 3; ++i) nodes_.add();
    run.world().run_for(2s);
  }

  std::shared_ptr<patina::resp::MemoryBudget> budget =
      std::make_shared<patina::resp::MemoryBudget>();

  std::string ask(const std::string& statement) { return ask_words({"QUERY", statement}); }
  std::string ask_words(const std::vector<std::string>& words) {
    return finish([&](Service& service) { return query(service, words); });
  }
  void set(const std::string& key, const std::string& value) {
    check(finish([&](Service& service) { return put(service, key, value); }) == "OK", "SET works");
  }
  void split(const std::string& key) {
    check(finish([&](Service& service) { return cut(service, key); }) == "OK", "a region splits");
  }

  using Service = patina::cluster::ClusterService;
  // Runs the client to its end, and returns its reply. Each call uses the next node in turn.
  std::string finish(const std::function<Task<std::string>(Service&)>& client) {
    std::optional<std::string> reply;
    nodes_.act(NodeId{1 + commands_++ % 3},
               [&](Member& member) { member.run(keep(client(member.node()->service()), reply)); });
    for (int i = 0; i < 10'000 && !reply; ++i) run_.world().run_for(10ms);
    check(reply.has_value(), "a command gets its reply");
    return reply.value_or("");
  }

 private:
  static Task<void> keep(Task<std::string> client, std::optional<std::string>& reply) {
    reply = co_await std::move(client);
  }
  Task<std::string> query(Service& service, const std::vector<std::string>& words) const {
    patina::resp::Footprint footprint(budget);
    const patina::NoCluster commands;
    const patina::sql::QueryContext context{service, service, footprint,
                                            patina::resp::Protocol::resp2, commands};
    co_return co_await patina::sql::run_query(words, context);
  }
  static Task<std::string> put(Service& service, std::string key, std::string value) {
    auto begun = co_await Transaction::begin(service);
    if (!begun.has_value()) co_return begun.error().why;
    begun->put(key, value);
    const TransactionOutcome outcome = co_await begun->commit();
    co_return outcome.kind == TransactionOutcome::committed ? "OK" : "not committed";
  }
  static Task<std::string> cut(Service& service, std::string key) {
    const auto regions = co_await service.split(key);
    co_return regions.has_value() ? "OK" : "not split";
  }

  sim::Run& run_;
  Nodes<Member> nodes_;
  std::uint64_t commands_ = 0;
};

inline void with_query_cluster(const std::function<void(QueryCluster&)>& story,
                               std::size_t page_bytes = 1 << 20) {
  sim::simulate([&](sim::Run& run) {
    QueryCluster cluster(run, page_bytes);
    story(cluster);
  });
}

// Returns the encoded rows of a SELECT's reply, or the whole reply if it is an error.
inline std::string rows_in(const std::string& reply) {
  if (!reply.starts_with("*3\r\n")) return reply;
  const std::size_t begin = reply.find("\r\n*", 4) + 2;
  return reply.substr(begin, reply.rfind("*10\r\n$9\r\nrows_read") - begin);
}

inline long long figure_in(const std::string& reply, const std::string& name) {
  const std::size_t place = reply.rfind(name + "\r\n:");
  return place == std::string::npos ? -1 : std::stoll(reply.substr(place + name.size() + 3, 20));
}

}  // namespace testkit::cluster
