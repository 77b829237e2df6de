// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/server.hpp>

#include <patina/async/beside.hpp>
#include <patina/async/patience.hpp>
#include <server/client/cluster_service.hpp>
#include <server/resp/line.hpp>
#include <server/resp/pipeline.hpp>

#include <fcntl.h>

namespace patina::resp {

namespace {

const cluster::NodeHealth* health_of(ClusterCommands& commands) {
  cluster::ClusterService* const service = commands.cluster_service();
  return service != nullptr ? &service->asker().health() : nullptr;
}

}  // namespace

struct Server::Connection {
  Connection(Server& server, Line& own, Drain::Member& drained)
      : line(own),
        member(drained),
        abandonment(std::make_shared<Abandonment>([&own] { return own.has_input_ended(); },
                                                  health_of(server.cluster_))),
        session(server.abandoning_, server.executor_, server.cursors_, server.cluster_,
                server.guards_->password(), server.budget_, server.transaction_ids_),
        pipeline(session, server.batcher_, server.budget_),
        input(server.budget_),
        output(server.budget_) {
    session.name_client(own.peer());
    pipeline.on_served(server.hear_served_);
    pipeline.abandon_by(abandonment, server.abandoning_);
  }
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;
  ~Connection() { abandonment->disconnect(); }

  Line& line;
  Drain::Member& member;
  std::shared_ptr<Abandonment> abandonment;  // shared: a batch may hold it after `line` is gone
  Session session;
  Pipeline pipeline;
  Parser parser;
  Reservation input, output;  // the memory of the parser, and of `replies`
  std::string replies;        // not written yet
  std::string refusal;        // the error for the command that the parser skips
};

Server::Server(asio::io_context& io, Executor& executor, mvcc::Service& service,
               ClusterCommands& cluster)
    : acceptor_(io), executor_(executor), service_(service), cluster_(cluster) {}

Result<Server::Endpoint, std::string> Server::listen(const Endpoint& at, int listening) {
  const std::string why = access::objection(access::Port::clients, at, guards_->kinds());
  if (!why.empty()) return unexpected(why);
  asio::error_code error;
  if (listening >= 0)
    acceptor_.assign(at.protocol(), listening, error);
  else
    error = access::open_port(acceptor_, at);
  if (error) return unexpected(access::why_not_open(error, at, "--redis"));
  const auto welcome = [this](Socket socket) { return serve(std::move(socket)); };
  executor_.spawn(access::accept_all(acceptor_, executor_, welcome)).detach();
  return acceptor_.local_endpoint();
}

int Server::share_port() { return ::fcntl(acceptor_.native_handle(), F_DUPFD_CLOEXEC, 0); }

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
  ++connections_received_;
  Line line(std::move(socket), guards_->begin(access::Side::called));
  Drain::Member member(drain_, [&line] { return line.is_settled(); });
  const bool may_be_sending = co_await converse(line, member);
  if (!line.trouble().empty())
    co_await log_limited(strangers_, "a client does not get in: " + line.trouble());
  if (may_be_sending) co_await line.end();
  --clients_;
}

// Serves one connection. A commit runs to its end even if its client has gone; only a Drain cancels
// it. All of the client's memory is freed on return. Returns true iff the client may still be
// sending.
Task<bool> Server::converse(Line& line, Drain::Member& member) {
  Connection client(*this, line, member);
  client.parser.distrust(!client.session.is_admitted());
  while (!client.session.is_over() && !is_closing_) {
    const bool has_room = co_await reserve_input(client);
    if (!has_room) {
      client.replies = error(client.refusal);
      co_return co_await flush(client);
    }
    const bool has_read = co_await read_more(client);
    if (!has_read) co_return true;
    member.is_busy = true;
    const bool is_there = co_await run_commands(client);
    member.is_busy = false;
    if (client.parser.has_seen_http())
      co_await log_limited(http_requests_,
                           "an HTTP request came to the Redis port, and its connection was closed: "
                           "a wrong URL, or a web page that tries to send commands");
    if (!is_there || client.parser.error()) co_return is_there;
  }
  co_return is_closing_;
}

// Reserves memory for the command that has partly arrived. A client may wait for memory only while
// it holds little. Otherwise clients with large, half-read commands could block each other. Returns
// false iff the connection cannot go on.
Task<bool> Server::reserve_input(Connection& client) {
  const std::size_t wanted = client.parser.bytes_held();
  if (client.input.try_resize(wanted)) co_return true;
  const std::size_t in_all = wanted + client.session.bytes_held();
  const std::size_t arrived = wanted - std::min(wanted, client.parser.bytes_awaited());
  if (arrived <= 2 * Line::piece_bytes && client.input.fits_alone(in_all)) {
    client.input.resize(arrived);
    const bool is_granted = co_await client.input.wait_for(wanted);
    if (is_granted) co_return true;
  }
  client.refusal = client.input.refusal(in_all);
  client.pipeline.set_refusal(client.refusal);
  client.parser.skip_command();
  co_return client.input.try_resize(client.parser.bytes_held());
}

Task<bool> Server::read_more(Connection& client) {
  std::size_t bytes = client.session.is_admitted() ? client.line.backlog() : 0;
  // The bytes that the parser awaits need no new memory: they are reserved, or will be discarded.
  const std::size_t awaited = client.parser.bytes_awaited();
  if (bytes > awaited && !client.input.try_resize(client.input.bytes() + bytes - awaited))
    bytes = awaited;
  auto hearing = client.line.hear(client.parser.part(), bytes);
  std::optional<std::string_view> heard;
  if (client.session.can_expire())
    heard = co_await beside(std::move(hearing), client.session.expire_in_time());
  else
    heard = co_await std::move(hearing);
  if (heard) client.parser.feed(*heard);
  // Read the rest of the input too, so that a pipeline that has fully arrived becomes one batch.
  if (heard && bytes == 0 && client.session.is_admitted()) {
    bytes = client.line.backlog();
    if (bytes > 0 && client.input.try_resize(client.input.bytes() + bytes))
      client.parser.feed(client.line.hear_backlog(bytes));
  }
  client.line.forget();
  co_return heard.has_value();
}

// Returns false iff the client has gone. The rest of its pipeline is not run then.
Task<bool> Server::run_commands(Connection& client) {
  for (;;) {
    while (client.pipeline.wants_more()) {
      std::optional<Words> words = client.parser.next();
      if (!words) break;
      client.pipeline.push(std::move(*words));
    }
    if (client.pipeline.is_empty()) break;
    client.input.resize(client.parser.bytes_held());
    const std::size_t begun = client.pipeline.size();
    Pipeline::Replies replies = co_await client.member.guard(client.pipeline.step());
    if (replies.empty()) {
      client.session.drop_transactions();
      for (std::size_t i = 0; i < begun; ++i)
        client.replies += error("UNDETERMINED the node stopped before this command had ended");
      break;
    }
    for (std::string& reply : replies)
      client.replies =
          client.replies.empty() ? std::move(reply) : std::move(client.replies) + reply;
    const bool may_gather = client.replies.size() < reply_bytes && client.session.is_admitted() &&
                            client.output.fits(client.replies.size());
    client.output.resize(client.replies.size());
    client.pipeline.release();
    client.parser.distrust(!client.session.is_admitted());
    if (client.session.is_admitted()) client.line.spool_into(spool_space_);
    if (client.session.is_over() || is_closing_) break;
    if (may_gather) continue;
    replies.clear();
    const bool is_there = co_await flush(client);
    if (!is_there) co_return false;
  }
  if (client.parser.error() && !is_closing_)
    client.replies += error("ERR " + *client.parser.error());
  if (client.replies.empty()) co_return true;
  co_return co_await flush(client);
}

Task<bool> Server::flush(Connection& client) {
  auto saying = client.line.say(std::exchange(client.replies, {}));
  bool is_there = false;
  if (client.session.can_expire())
    is_there = co_await beside(std::move(saying), client.session.expire_in_time());
  else
    is_there = co_await std::move(saying);
  client.output.resize(0);
  co_return is_there;
}

Task<void> Server::log_limited(access::RateLimit& limit, std::string sentence) {
  const Time now = co_await time_now();
  if (log_ && limit.admits(now)) log_(sentence);
}

// Refuses a client over the limit. The error fits into a new socket's buffer, so this never waits.
void Server::send_away(Socket& socket) const {
  if (guards_->kinds().has_tls) return;
  asio::error_code ignored;
  socket.non_blocking(true, ignored);
  socket.write_some(asio::buffer(error("ERR max number of clients reached")), ignored);
}

}  // namespace patina::resp
