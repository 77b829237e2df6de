// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/http/server.hpp>

#include <patina/timer.hpp>

#include <asio/write.hpp>

#include <array>
#include <memory>

namespace patina::http {

Server::Server(asio::io_context& io, Executor& executor, Answer answer)
    : acceptor_(io), executor_(executor), answer_(std::move(answer)) {}

Result<Server::Endpoint, std::string> Server::listen(const Endpoint& at) {
  const std::string why = access::objection(access::Port::pages, at, {});
  if (!why.empty()) return unexpected(why);
  if (const asio::error_code error = access::open_port(acceptor_, at))
    return unexpected(access::why_not_open(error, at, "--http"));
  const auto welcome = [this](Socket socket) { return serve(std::move(socket)); };
  executor_.spawn(access::accept_all(acceptor_, executor_, welcome)).detach();
  return acceptor_.local_endpoint();
}

void Server::close() {
  asio::error_code ignored;
  acceptor_.close(ignored);
}

Task<void> Server::serve(Socket socket) {
  if (clients_ >= connections_max_) co_return;
  ++clients_;
  RequestReader reader;
  const auto heard = co_await timeout(patience, hear(socket, reader));
  const bool is_gone = heard.has_value() && !heard.value();
  if (!is_gone) {
    Reply reply = trouble(408, "a request has to come within some seconds");
    if (reader.refusal()) reply = trouble(reader.refusal()->status, reader.refusal()->why);
    if (reader.request()) reply = co_await answer_to(*reader.request());
    const bool is_head = reader.request() && reader.request()->is_head;
    const std::string bytes = to_bytes(reply, is_head);
    const auto said = co_await timeout(patience, say(socket, bytes));
    static_cast<void>(said);  // if the client does not read in time, the reply is dropped
  }
  --clients_;
}

Task<Reply> Server::answer_to(Request request) {
  if (clients_ > clients_max) co_return trouble(503, "too many others are asking: try again");
  co_return co_await answer_(std::move(request));
}

// Reads the request into `reader`. Returns false if the client has disconnected.
Task<bool> Server::hear(Socket& socket, RequestReader& reader) {
  const auto room = std::make_unique<std::array<char, 4 << 10>>();
  for (;;) {
    const auto size = co_await socket.async_read_some(asio::buffer(*room), as_future);
    if (!size.has_value()) co_return false;
    if (reader.feed({room->data(), size.value()})) co_return true;
  }
}

// Writes the reply. Closing a socket that has unread input resets the connection, and the client
// could then lose the reply. So the server shuts down its sending side first, and then reads and
// discards the client's input, up to a limit.
Task<void> Server::say(Socket& socket, const std::string& bytes) {
  const auto sent = co_await asio::async_write(socket, asio::buffer(bytes), as_future);
  if (!sent.has_value()) co_return;
  asio::error_code ignored;
  socket.shutdown(Socket::shutdown_send, ignored);
  const auto room = std::make_unique<std::array<char, 4 << 10>>();
  for (std::size_t heard = 0; heard < heard_bytes_max;) {
    const auto size = co_await socket.async_read_some(asio::buffer(*room), as_future);
    if (!size.has_value()) co_return;
    heard += size.value();
  }
}

}  // namespace patina::http
