// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/http.hpp>
#include <grader/workshop/http_head.hpp>

#include <fmt/format.h>
#include <asio/connect.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/read.hpp>
#include <asio/read_until.hpp>
#include <asio/write.hpp>

#include <cstdlib>

namespace grader::workshop {

struct HttpClient::State {
  std::string host, port;
  asio::io_context io{1};
  asio::ip::tcp::socket socket{io};
  asio::error_code error = {};
  std::size_t size = 0;

  auto done() {
    return [this](asio::error_code result, std::size_t bytes) {
      error = result;
      size = bytes;
    };
  }

  // Waits up to four seconds for the asynchronous operation that the caller has started. Returns
  // true iff it succeeded in that time.
  bool finish() {
    io.restart();
    io.run_for(std::chrono::seconds(4));
    const bool is_late = !io.stopped();
    asio::error_code ignored;
    if (is_late || error) socket.close(ignored);
    io.run();
    return !is_late && !error;
  }

  bool connect() {
    const auto places = asio::ip::tcp::resolver(io).resolve(host, port, error);
    if (error) return false;
    asio::async_connect(socket, places, [this](auto result, const auto&) { error = result; });
    if (!finish()) return false;
    socket.set_option(asio::ip::tcp::no_delay(true), error);
    return true;
  }
};

HttpClient::HttpClient(const std::string& address) : state_(std::make_unique<State>()) {
  const std::size_t colon = address.rfind(':');
  state_->host = address.substr(0, colon);
  state_->port = address.substr(colon + 1);
}
HttpClient::~HttpClient() = default;

bool HttpClient::was_turned_away() const {
  return state_->error == asio::error::connection_refused;
}

std::optional<HttpResponse> HttpClient::post(const std::string& path, const std::string& token,
                                             const std::string& body) {
  State& state = *state_;
  if (!state.socket.is_open() && !state.connect()) return std::nullopt;
  const std::string request = fmt::format(
      "POST {} HTTP/1.1\r\nHost: {}:{}\r\nAuthorization: Bearer {}\r\n"
      "Content-Type: application/json\r\nContent-Length: {}\r\n\r\n{}",
      path, state.host, state.port, token, body.size(), body);
  asio::async_write(state.socket, asio::buffer(request), state.done());
  if (!state.finish()) return std::nullopt;
  std::string input;
  asio::async_read_until(state.socket, asio::dynamic_buffer(input, head_bytes_max), "\r\n\r\n",
                         state.done());
  if (!state.finish()) return std::nullopt;
  const std::optional<HttpHead> head = parse_head(std::string_view(input).substr(0, state.size));
  if (!head || head->body_bytes > body_bytes_max) {
    state.socket.close(state.error);
    return std::nullopt;
  }
  input.erase(0, state.size);
  const std::size_t missing = head->body_bytes - std::min(head->body_bytes, input.size());
  asio::async_read(state.socket, asio::dynamic_buffer(input), asio::transfer_exactly(missing),
                   state.done());
  if (!state.finish()) return std::nullopt;
  return HttpResponse{std::atoi(head->second.c_str()), std::move(input)};
}

}  // namespace grader::workshop
