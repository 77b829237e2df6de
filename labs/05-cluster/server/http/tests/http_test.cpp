// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The HTTP port of a node: how it reads requests, and what it says over a real socket. All of it
// happens on loopback, at ports that the system chooses.
#include <patina/async/asio.hpp>
#include <patina/executor.hpp>
#include <patina/task.hpp>
#include <server/http/request.hpp>
#include <server/http/server.hpp>

#include <asio/write.hpp>

#include <catch2/catch.hpp>

#include <array>
#include <memory>
#include <string>
#include <string_view>

using namespace patina;
using asio::ip::tcp;

namespace {

const std::string fields = " HTTP/1.1\r\nHost: 127.0.0.1:8181\r\n\r\n";

// The status with which a request is refused; 0: it is served, and -1: more bytes are needed.
int verdict(std::string_view bytes) {
  http::RequestReader reader;
  if (!reader.feed(bytes)) return -1;
  return reader.refusal() ? reader.refusal()->status : 0;
}

int verdict_on_field(const std::string& field) {
  return verdict("GET / HTTP/1.1\r\nHost: localhost\r\n" + field + "\r\n\r\n");
}
int verdict_on_host(const std::string& host) {
  return verdict("GET / HTTP/1.1\r\nHost: " + host + "\r\n\r\n");
}

}  // namespace

TEST_CASE("A request is read, in pieces of any size") {
  const std::string bytes = "\r\nGET /debug/a%2fb%20c?seconds=5&x=%3c+%3E&flag" + fields;
  for (std::size_t size = 1; size <= bytes.size(); ++size) {
    http::RequestReader reader;
    for (std::size_t at = 0; at < bytes.size(); at += size) {
      CHECK_FALSE(reader.request());
      reader.feed(std::string_view(bytes).substr(at, size));
    }
    REQUIRE(reader.request());
    CHECK_FALSE(reader.request()->is_head);
    CHECK(reader.request()->path == "/debug/a/b c");
    CHECK(reader.request()->query == http::Query{{"seconds", "5"}, {"x", "< >"}, {"flag", ""}});
  }
}

TEST_CASE("A line may end without a carriage return, as people type it") {
  CHECK(verdict("GET / HTTP/1.0\n\n") == 0);
  CHECK(verdict("GET / HTTP/1.1\nHost: localhost\n\n") == 0);
}

TEST_CASE("A request that this server does not serve is refused with its first line") {
  CHECK(verdict("POST / HTTP/1.1\r\n") == 405);
  CHECK(verdict("OPTIONS /metrics HTTP/1.0\r\n") == 405);
  CHECK(verdict("GET / HTTP/2.0\r\n") == 505);
  CHECK(verdict("*1\r\n") == 400);
  CHECK(verdict("GET /\r\n") == 400);
  CHECK(verdict("GET http://127.0.0.1/ HTTP/1.1\r\n") == 400);
  CHECK(verdict("GET /%4 HTTP/1.1\r\n") == 400);
  CHECK(verdict("GET /%zz HTTP/1.1\r\n") == 400);
  CHECK(verdict(std::string_view("GET /\0 HTTP/1.1\r\n", 17)) == 400);
}

TEST_CASE("HAProxy's default health check is served, and its Host is checked as any other") {
  CHECK(verdict("OPTIONS /health HTTP/1.0\r\n\r\n") == 0);
  CHECK(verdict("OPTIONS /health HTTP/1.1\r\nHost: example.org\r\n\r\n") == 421);
}

TEST_CASE("Fields that a server must not guess about are refused") {
  CHECK(verdict_on_field("Accept: */*") == 0);
  CHECK(verdict_on_field("Content-Length: 0") == 0);
  CHECK(verdict_on_field("content-length: 5") == 413);
  CHECK(verdict_on_field("Transfer-Encoding: chunked") == 413);
  CHECK(verdict_on_field("Host: localhost") == 400);
  CHECK(verdict_on_field("Accept : x") == 400);
  CHECK(verdict_on_field(" folded") == 400);
  CHECK(verdict_on_field("no colon") == 400);
  CHECK(verdict("GET / HTTP/1.1\r\n\r\n") == 400);
}

TEST_CASE("A request that names another machine is refused") {
  for (const char* const own : {"127.0.0.1", "127.0.0.1:8181", "localhost:8181", "[::1]:8181"})
    CHECK(verdict_on_host(own) == 0);
  for (const char* const other : {"", "example.org", "127.0.0.1.example.org", "[::1", "[::1].org"})
    CHECK(verdict_on_host(other) == 421);
}

TEST_CASE("A request above the limit is refused at the limit") {
  const std::size_t limit = http::RequestReader::head_bytes_max;
  CHECK(verdict(std::string(limit, 'x')) == -1);
  CHECK(verdict(std::string(limit + 1, 'x')) == 414);
  CHECK(verdict("GET / HTTP/1.1\r\n" + std::string(limit, 'x')) == 431);
  std::string many = "GET / HTTP/1.1\r\n";
  for (std::size_t i = 0; i <= http::RequestReader::fields_max; ++i) many += "a: b\r\n";
  CHECK(verdict(many) == 431);
}

namespace {

struct Site {
  Site() {
    const auto listening = server.listen({asio::ip::address_v4::loopback(), 0});
    REQUIRE(listening.has_value());
    at = listening.value();
  }
  ~Site() { executor.reset(); }  // its tasks use the server

  // All that comes back, until the server closes.
  std::string ask(const std::string& bytes) { return executor->block_on(talk(bytes)); }

  Task<std::string> talk(std::string bytes) {
    tcp::socket socket(io);
    const auto connected = co_await socket.async_connect(at, as_future);
    if (!connected.has_value()) co_return "no connection";
    const auto sent = co_await asio::async_write(socket, asio::buffer(bytes), as_future);
    if (!sent.has_value()) co_return "nothing could be sent";
    std::string answer;
    const auto room = std::make_unique<std::array<char, 1024>>();
    for (;;) {
      const auto size = co_await socket.async_read_some(asio::buffer(*room), as_future);
      if (!size.has_value()) co_return answer;
      answer.append(room->data(), size.value());
    }
  }

  static Task<http::Reply> answer(http::Request request) {
    if (request.path != "/here") co_return http::trouble(404, "there is no such page");
    http::Reply reply;
    reply.body = "hello";
    co_return reply;
  }

  asio::io_context io{1};
  AsioDriver driver{io};
  std::unique_ptr<Executor> executor = std::make_unique<Executor>(driver);
  http::Server server{io, *executor, answer};
  tcp::endpoint at;
};

}  // namespace

TEST_CASE("A server answers a request, and ends the connection") {
  Site site;
  const std::string answer = site.ask("GET /here" + fields);
  CHECK(answer.find("HTTP/1.1 200 OK\r\n") == 0);
  CHECK(answer.find("\r\nContent-Length: 5\r\n") != answer.npos);
  CHECK(answer.substr(answer.find("\r\n\r\n")) == "\r\n\r\nhello");
}

TEST_CASE("An answer to HEAD says how long the body would be, and has none") {
  Site site;
  const std::string answer = site.ask("HEAD /here" + fields);
  CHECK(answer.find("\r\nContent-Length: 5\r\n") != answer.npos);
  CHECK(answer.substr(answer.find("\r\n\r\n")) == "\r\n\r\n");
}

TEST_CASE("A client hears why it is refused, even if it has sent much") {
  Site site;
  const std::string answer = site.ask(std::string(200'000, 'x'));
  CHECK(answer.find("HTTP/1.1 414 URI Too Long\r\n") == 0);
  CHECK(site.ask("GET /there" + fields).find("HTTP/1.1 404 Not Found\r\n") == 0);
}

TEST_CASE("A server does not listen where other machines could reach it") {
  asio::io_context io{1};
  AsioDriver driver{io};
  Executor executor(driver);
  http::Server server(io, executor, Site::answer);
  CHECK_FALSE(server.listen({asio::ip::address_v4::any(), 0}).has_value());
}
