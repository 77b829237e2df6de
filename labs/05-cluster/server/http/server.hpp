// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Server: the HTTP port of a node, for browsers, Prometheus and curl.
//
// Interface:
//   Server server(io, executor, answer)     answer(request) is a Task that gives the Reply
//   server.listen(endpoint)                 Result: where it listens, or why it can't
//   server.close()                          no new clients; answers under way are still sent
//   server.limit_connections(count)         further ones are closed at once
//
// Contract:
//   - it listens on loopback only: its pages show keys to everybody who can reach them;
//   - a client that has not sent its request within patience hears 408, and one that comes when
//     clients_max others are there hears 503. Both lose the connection;
//   - a request that can't be served is refused at once (request.hpp).
// Needs asio without boost (Debian: libasio-dev). Lifetime: the executor outlives it, and its tasks
// end before it does: destroy the executor first.
// Thread rule: the executor's thread.
#pragma once

#include <patina/async/asio.hpp>
#include <patina/executor.hpp>
#include <patina/task.hpp>
#include <server/http/reply.hpp>
#include <server/http/request.hpp>
#include <server/net/port.hpp>

#include <asio/ip/tcp.hpp>

#include <chrono>
#include <cstddef>
#include <functional>
#include <string>
#include <utility>

namespace patina::http {

class Server {
 public:
  using Socket = asio::ip::tcp::socket;
  using Endpoint = asio::ip::tcp::endpoint;
  using Answer = std::function<Task<Reply>(Request)>;

  static constexpr std::size_t clients_max = 64;
  static constexpr auto patience = std::chrono::seconds(5);

  Server(asio::io_context& io, Executor& executor, Answer answer);
  Server(const Server&) = delete;
  Server& operator=(const Server&) = delete;

  Result<Endpoint, std::string> listen(const Endpoint& at);

  void close();
  void limit_connections(std::size_t count) { connections_max_ = count; }

 private:
  Task<void> serve(Socket socket);
  Task<Reply> answer_to(Request request);
  static Task<bool> hear(Socket& socket, RequestReader& reader);
  static Task<void> say(Socket& socket, const std::string& bytes);

  static constexpr std::size_t heard_bytes_max = 1 << 20;

  asio::ip::tcp::acceptor acceptor_;
  Executor& executor_;
  Answer answer_;
  std::size_t clients_ = 0;
  std::size_t connections_max_ = SIZE_MAX;
};

}  // namespace patina::http
