// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Server: Redis' clients of one node, over TCP.
//
// Interface:
//   Server server(io, executor, service, cluster)
//   server.listen(endpoint)      Result: where it listens, or why it can't
//   server.close()               no new clients; those that are there end after their next reply
//   co_await server.drain()      after close(): until they have the replies to what has begun
//   server.clients()             how many there are; connections_received(): how many there were
//   server.on_served(function)   calls it after each command, with what served.hpp says
//   server.share_port()          a descriptor of the port, for listen(endpoint, descriptor) of the
//                                next Server. Clients that connect meanwhile wait for that one
//   server.guard(guards, log)    before listen: who is served. The log hears why others are not
//   server.admit(count)          before listen: so many clients at once, and no more (10,000)
//   server.limit_memory(bytes)   for all clients' commands, transactions and replies (32 MiB)
//   server.memory_used()         how much of it they hold
//   server.limit_spool(bytes)    for pipelines whose clients do not read yet (spool.hpp; 1 GiB)
//   server.route_by(function)    the region of a key, for the batches (batcher.hpp)
//
// Commands of one client take effect in their order; those of different clients run in parallel. If
// a client sends several commands at once (pipeline.hpp), their replies leave in one write. Where
// it listens, and for whom, server/net/port.hpp says; how long a client may hesitate, line.hpp.
// Beyond the limit, a new client gets Redis' own error, and its connection ends
// (redis.io/docs/latest/develop/reference/errors/common/err-max-clients). With TLS it gets no
// error, because that would take a handshake.
//
// A command that does not fit into the memory (memory_budget.hpp) waits unread. If it has waited in
// vain, or holds much memory already, it is read, discarded and answered with an error.
// Needs asio without boost (Debian: libasio-dev). Lifetime: executor, service and cluster outlive
// it.
// Thread rule: the executor's thread.
#pragma once

#include <patina/async/asio.hpp>
#include <patina/executor.hpp>
#include <server/net/guards.hpp>
#include <server/net/port.hpp>
#include <server/net/rate_limit.hpp>
#include <server/resp/abandoning_service.hpp>
#include <server/resp/batcher.hpp>
#include <server/resp/drain.hpp>
#include <server/resp/memory_budget.hpp>
#include <server/resp/parser.hpp>
#include <server/resp/served.hpp>
#include <server/resp/session.hpp>
#include <server/resp/spool.hpp>

#include <asio/ip/tcp.hpp>

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>

namespace patina::resp {

class Line;

class Server {
 public:
  using Socket = asio::ip::tcp::socket;
  using Endpoint = asio::ip::tcp::endpoint;

  Server(asio::io_context& io, Executor& executor, mvcc::Service& service,
         ClusterCommands& cluster);
  Server(const Server&) = delete;
  Server& operator=(const Server&) = delete;

  Result<Endpoint, std::string> listen(const Endpoint& at, int listening = -1);
  int share_port();

  void close();
  Task<void> drain() { return drain_->run(); }
  void guard(const access::Guards& guards, std::function<void(const std::string&)> log);
  void admit(std::size_t count) { clients_max_ = count; }
  void limit_memory(std::size_t bytes) { budget_->limit(bytes); }
  std::size_t memory_used() const { return budget_->used(); }
  void limit_spool(std::size_t bytes) { spool_space_->bytes_max = bytes; }
  void limit_spool_files(std::size_t count) { spool_space_->files_max = count; }
  void route_by(Batcher::RegionOf region_of) { batcher_.route_by(std::move(region_of)); }
  std::size_t clients() const { return clients_; }
  std::uint64_t connections_received() const { return connections_received_; }
  void on_served(std::function<void(const Served&)> hear) { hear_served_ = std::move(hear); }

 private:
  struct Connection;

  Task<void> serve(Socket socket);
  Task<bool> converse(Line& line, Drain::Member& member);
  static Task<bool> reserve_input(Connection& client);
  static Task<bool> read_more(Connection& client);
  Task<bool> run_commands(Connection& client);
  static Task<bool> flush(Connection& client);
  Task<void> log_limited(access::RateLimit& limit, std::string sentence);
  void send_away(Socket& socket) const;

  static constexpr std::size_t reply_bytes = 256 << 10;  // then a pipeline hears the first part

  asio::ip::tcp::acceptor acceptor_;
  Executor& executor_;
  mvcc::Service& service_;
  AbandoningService abandoning_{service_};
  ClusterCommands& cluster_;
  access::Guards no_guards_;
  const access::Guards* guards_ = &no_guards_;
  std::function<void(const std::string&)> log_;
  ScanCursors cursors_;
  Batcher batcher_{service_, executor_, cursors_, cluster_};
  const std::shared_ptr<SpoolSpace> spool_space_ = std::make_shared<SpoolSpace>();
  const std::shared_ptr<Drain> drain_ = std::make_shared<Drain>();
  std::function<void(const Served&)> hear_served_;
  std::size_t clients_max_ = 10'000;
  const std::shared_ptr<MemoryBudget> budget_ = std::make_shared<MemoryBudget>();
  const std::shared_ptr<TransactionIds> transaction_ids_ = std::make_shared<TransactionIds>();
  access::RateLimit strangers_{10}, http_requests_{1};
  std::size_t clients_ = 0;
  std::uint64_t connections_received_ = 0;
  bool is_closing_ = false;
};

}  // namespace patina::resp
