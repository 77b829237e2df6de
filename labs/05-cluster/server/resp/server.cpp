// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/server.hpp>

#include <patina/async/patience.hpp>
#include <server/resp/line.hpp>

namespace patina::resp {

Server::Server(asio::io_context& io, Executor& executor, mvcc::Service& service,
               ClusterCommands& cluster)
    : acceptor_(io), executor_(executor), service_(service), cluster_(cluster) {}

Result<Server::Endpoint, std::string> Server::listen(const Endpoint& at) {
  const std::string why = access::objection(access::Port::clients, at, guards_->kinds());
  if (!why.empty()) return unexpected(why);
  if (const asio::error_code error = access::open_port(acceptor_, at))
    return unexpected(access::why_not_open(error, at, "--redis"));
  const auto welcome = [this](Socket socket) { return serve(std::move(socket)); };
  executor_.spawn(access::accept_all(acceptor_, executor_, welcome)).detach();
  return acceptor_.local_endpoint();
}

void Server::close() {
  is_closing_ = true;
  asio::error_code ignored;
  acceptor_.close(ignored);
}

void Server::guard(const access::Guards& guards, std::function<void(const std::string&)> log) {
  guards_ = &guards;
  log_ = std::move(log);
}

Task<void> Server::serve(Socket socket) {
  if (clients_ >= clients_max_) {
    send_away(socket);
    co_return;
  }
  ++clients_;
  Session session(service_, executor_, cursors_, cluster_, guards_->password());
  Parser parser;
  Line line(std::move(socket), guards_->begin(access::Side::called));
  while (!session.is_over() && !is_closing_) {
    const auto heard = co_await line.hear(parser.part());
    if (!heard) {
      if (!line.trouble().empty()) log_("a client does not get in: " + line.trouble());
      co_await line.end();
      break;
    }
    parser.feed(*heard);
    std::string replies;
    while (auto words = parser.next()) {
      replies += co_await run(session, std::move(*words));
      if (session.is_over()) break;
      if (replies.size() < reply_bytes) continue;
      const bool is_there = co_await line.say(std::exchange(replies, {}));
      if (!is_there) break;
    }
    if (parser.error()) replies += error("ERR " + *parser.error());
    const bool is_there = replies.empty() || co_await line.say(std::move(replies));
    if (!is_there) break;
    if (!parser.error()) continue;
    co_await line.end();
    break;
  }
  --clients_;
}

// An error fits into a new socket, so this does not wait.
void Server::send_away(Socket& socket) const {
  if (guards_->kinds().has_tls) return;
  asio::error_code ignored;
  socket.non_blocking(true, ignored);
  socket.write_some(asio::buffer(error("ERR max number of clients reached")), ignored);
}

Task<std::string> Server::run(Session& session, Words words) {
  if (!hear_served_) co_return co_await session.run(std::move(words));
  Served served = begin_served(words);
  const Time begun = co_await time_now();
  std::string reply = co_await session.run(std::move(words));
  const Time ended = co_await time_now();
  served.took = ended - begun;
  served.transaction = session.transaction();
  served.has_failed = reply.starts_with('-');
  hear_served_(served);
  co_return reply;
}

}  // namespace patina::resp
