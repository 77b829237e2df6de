// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/manifest.hpp>
#include <grader/workshop/http.hpp>
#include <grader/workshop/http_head.hpp>

#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/read.hpp>
#include <asio/read_until.hpp>
#include <asio/signal_set.hpp>
#include <asio/steady_timer.hpp>
#include <asio/write.hpp>

#include <csignal>
#include <list>
#include <utility>

namespace grader::workshop {
namespace serving {

using asio::ip::tcp;

struct Peer {
  explicit Peer(int sharers) : requests(300.0 * sharers, 600.0 * sharers) {}
  int connections = 0;
  TokenBucket requests;
};

struct Peers {
  std::map<std::string, Peer> by_address;  // current clients, and some earlier ones
  int sharers = 1;
  int connections = 0;
};

class Connection : public std::enable_shared_from_this<Connection> {
 public:
  Connection(tcp::socket socket, std::string address, Peers& peers, const HttpHandler& handler)
      : socket_(std::move(socket)),
        address_(std::move(address)),
        peers_(peers),
        peer_(peers.by_address.try_emplace(address_, peers.sharers).first->second),
        handler_(handler) {
    ++peers_.connections;
    ++peer_.connections;
  }
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;
  ~Connection() {
    --peers_.connections;
    --peer_.connections;
  }

  [[nodiscard]] bool has_room() const {
    return peer_.connections <= 32 * peers_.sharers && peers_.connections <= 900;
  }

  void read_head() {
    close_after(std::chrono::seconds(10));
    asio::async_read_until(socket_, asio::dynamic_buffer(input_, head_bytes_max), "\r\n\r\n",
                           [self = shared_from_this()](asio::error_code error, std::size_t size) {
                             self->is_head_request_ = self->input_.starts_with("HEAD ");
                             if (error == asio::error::not_found) self->end(431, "too-large");
                             if (!error) self->read_body(size);
                           });
  }

 private:
  void close_after(std::chrono::seconds time) {
    deadline_.expires_after(time);
    deadline_.async_wait([weak = weak_from_this()](asio::error_code error) {
      if (const auto self = weak.lock(); self && !error) self->socket_.close(error);
    });
  }

  void read_body(std::size_t head_bytes) {
    std::optional<HttpHead> head = parse_head(std::string_view(input_).substr(0, head_bytes));
    input_.erase(0, head_bytes);
    if (!head) return end(400, "malformed");
    if (head->body_bytes > body_bytes_max) return end(413, "too-large");
    if (!peer_.requests.take()) return end(429, "too-fast");
    head_ = std::move(*head);
    if (is_head_request_) head_.first = "GET";
    const std::size_t missing = head_.body_bytes - std::min(head_.body_bytes, input_.size());
    asio::async_read(socket_, asio::dynamic_buffer(input_), asio::transfer_exactly(missing),
                     [self = shared_from_this()](asio::error_code error, std::size_t) {
                       if (!error) self->handle();
                     });
  }

  void handle() {
    const HttpRequest request{head_.first, head_.second.substr(0, head_.second.find('?')),
                              input_.substr(0, head_.body_bytes), std::move(head_.headers),
                              address_};
    input_.erase(0, head_.body_bytes);
    try {
      handler_(request, [self = shared_from_this()](const HttpResponse& response) {
        self->write(response, true);
      });
    } catch (const Refusal& refusal) {
      write({refusal.status, refusal.what(), "text/plain"}, true);
    } catch (const std::exception& error) {  // an error such as a full disk must not stop the room
      write({500, error.what(), "text/plain"}, true);
    }
  }

  void end(int status, const std::string& why) {
    write({status, say("workshop.http-" + why), "text/plain"}, false);
  }

  void write(const HttpResponse& response, bool goes_on) {
    // Browsers refuse to stream WebAssembly if its Content-Type has a parameter, such as a charset.
    const char* const charset = response.type == "application/wasm" ? "" : "; charset=utf-8";
    const char* const scripts =
        response.may_run_webassembly ? "; script-src 'self' 'wasm-unsafe-eval'" : "";
    const bool has_body = response.status != 304;
    const char* const reason = response.status == 200 ? "OK"
                               : has_body             ? "Refused"
                                                      : "Not Modified";
    output_ = fmt::format("HTTP/1.1 {} {}\r\n", response.status, reason);
    if (has_body)
      output_ += fmt::format("Content-Type: {}{}\r\nContent-Length: {}\r\n", response.type, charset,
                             response.body.size());
    output_ += fmt::format(
        "Connection: {}\r\nCache-Control: {}\r\n{}X-Content-Type-Options: nosniff\r\n"
        "Content-Security-Policy: default-src 'self'; frame-ancestors 'none'{}\r\n\r\n",
        goes_on ? "keep-alive" : "close", response.caching, response.headers, scripts);
    if (!is_head_request_) output_ += response.body;
    // The handler's time does not count. A large response gets more, because the Wi-Fi may be slow.
    close_after(std::chrono::seconds(output_.size() > body_bytes_max ? 60 : 10));
    asio::async_write(socket_, asio::buffer(output_),
                      [self = shared_from_this(), goes_on](asio::error_code error, std::size_t) {
                        if (!error && goes_on) self->read_head();
                      });
  }

  tcp::socket socket_;
  asio::steady_timer deadline_{socket_.get_executor()};
  std::string address_;
  Peers& peers_;
  Peer& peer_;
  const HttpHandler& handler_;
  std::string input_, output_;
  HttpHead head_;
  bool is_head_request_ = false;  // the method HEAD: answered as GET, without the body
};

// Each port counts its own connections, so a flood on the guests' port cannot lock out the host.
struct Listener {
  tcp::acceptor acceptor;
  HttpHandler handler;
  Peers& peers;
  asio::steady_timer pause{acceptor.get_executor()};

  void accept() {
    acceptor.async_accept([this](asio::error_code error, tcp::socket socket) {
      if (error) {  // out of descriptors, most likely
        pause.expires_after(std::chrono::milliseconds(50));
        pause.async_wait([this](asio::error_code) { accept(); });
        return;
      }
      if (peers.by_address.size() > 4096)
        std::erase_if(peers.by_address, [](const auto& each) { return !each.second.connections; });
      std::string address = socket.remote_endpoint(error).address().to_string();
      socket.set_option(tcp::no_delay(true), error);
      const auto connection =
          std::make_shared<Connection>(std::move(socket), std::move(address), peers, handler);
      if (connection->has_room()) connection->read_head();
      accept();
    });
  }
};

struct Ticker {
  asio::steady_timer timer;
  std::chrono::milliseconds period;
  std::function<void()> work;

  void wait() {
    timer.expires_after(period);
    timer.async_wait([this](asio::error_code) {
      work();
      wait();
    });
  }
};

}  // namespace serving

using namespace serving;

std::string HttpRequest::header(const std::string& name) const {
  const auto found = headers.find(name);
  return found == headers.end() ? "" : found->second;
}

bool TokenBucket::is_empty() {
  const Clock::time_point now = Clock::now();
  const std::chrono::duration<double> passed = now - std::exchange(filled_, now);
  tokens_ = std::min(burst_, tokens_ + rate_ * passed.count());
  return tokens_ < 1;
}

bool TokenBucket::take() {
  if (is_empty()) return false;
  tokens_ -= 1;
  return true;
}

struct HttpServer::State {
  std::list<Peers> peers;  // must outlive the connections, which `io` owns
  asio::io_context io{1};
  std::list<Listener> listeners;
  std::list<Ticker> tickers;
};

HttpServer::HttpServer() : state_(std::make_unique<State>()) {}
HttpServer::~HttpServer() = default;

int HttpServer::listen(const std::string& address, int port, HttpHandler handler, int sharers) {
  if (port < 0 || port > 65535) throw UsageError(say("workshop.bad-port", port));
  try {
    const tcp::endpoint at(asio::ip::make_address(address), static_cast<std::uint16_t>(port));
    Listener& listener = state_->listeners.emplace_back(
        Listener{tcp::acceptor(state_->io, at), std::move(handler), state_->peers.emplace_back()});
    listener.peers.sharers = sharers;
    listener.accept();
    return listener.acceptor.local_endpoint().port();
  } catch (const std::system_error& error) {
    throw UsageError(say("workshop.no-port", address, port, error.code().message()));
  }
}

void HttpServer::every(std::chrono::milliseconds period, std::function<void()> work) {
  state_->tickers.emplace_back(Ticker{asio::steady_timer(state_->io), period, std::move(work)})
      .wait();
}

void HttpServer::run() {
  asio::signal_set signals(state_->io, SIGINT, SIGTERM);
  signals.async_wait([this](asio::error_code, int) { state_->io.stop(); });
  state_->io.run();
}

}  // namespace grader::workshop
