// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Clients and nodes that begin something and then say no more. All of it happens on loopback, at
// ports that the system chooses.
#include <server/resp/tests/no_cluster.hpp>
#include "transport_peers.hpp"

#include <server/net/descriptors.hpp>
#include <server/resp/server.hpp>

#include <asio/write.hpp>

#include <catch2/catch.hpp>

#include <algorithm>
#include <array>
#include <chrono>
#include <memory>
#include <string>
#include <utility>

#include <sys/resource.h>

using namespace patina;
using namespace std::chrono_literals;
using asio::ip::tcp;
using cluster::any_port;

namespace {

// Real sockets, and a clock that can be put forward: nobody waits half a minute.
struct ForwardDriver final : Driver {
  explicit ForwardDriver(asio::io_context& io) : real(io) {}
  Time now() override { return real.now() + ahead; }
  void wait(std::optional<Time> deadline) override {
    if (deadline) *deadline -= ahead;
    real.wait(deadline);
  }
  void interrupt() noexcept override { real.interrupt(); }
  void look() override { real.look(); }
  AsioDriver real;
  std::chrono::nanoseconds ahead{0};
};

// Never says anything, and is never up.
struct DeafSession final : access::TlsSession {
  bool hear(std::string_view, std::string&) override { return true; }
  void say(std::string_view) override {}
  std::string take_wire() override { return ""; }
  bool is_up() const override { return false; }
  const std::string& peer() const override { return nothing; }
  const std::string& trouble() const override { return nothing; }
  std::string nothing;
};
struct DeafCredentials final : access::Credentials {
  std::unique_ptr<access::TlsSession> begin(access::Side) const override {
    return std::make_unique<DeafSession>();
  }
  const std::string& name() const override { return nobody; }
  std::string nobody;
};

struct RedisPort {
  explicit RedisPort(std::unique_ptr<access::Credentials> credentials = nullptr)
      : guards(std::move(credentials), std::nullopt) {
    server.guard(guards, [this](const std::string& line) { log += line; });
    at = server.listen(any_port).value();
    client.connect(at);
  }
  ~RedisPort() { executor.reset(); }  // its tasks use the server

  void say(const std::string& bytes) { asio::write(client, asio::buffer(bytes)); }
  // What comes next, or "the end" if the port closes. Meanwhile a second passes each millisecond.
  std::string hear() {
    return executor->block_on([](tcp::socket& from, ForwardDriver& clock) -> Task<std::string> {
      std::array<char, 1000> room;
      auto reading = from.async_read_some(asio::buffer(room), as_future);
      for (int i = 0; i < 5000; ++i) {
        const auto size = co_await timeout(1ms, reading);
        if (size.has_value())
          co_return size->has_value() ? std::string(room.data(), size->value()) : "the end";
        clock.ahead += 1s;
      }
      co_return "";
    }(client, driver));
  }
  // Does the port let the connection go although the client keeps it?
  bool lets_go() {
    for (int i = 0; i < 5000 && server.clients() > 0; ++i) {
      executor->block_on(sleep_for(1ms));
      driver.ahead += 1s;
    }
    return server.clients() == 0;
  }

  asio::io_context io{1};
  ForwardDriver driver{io};
  std::unique_ptr<Executor> executor = std::make_unique<Executor>(driver);
  NoCluster cluster;
  access::Guards guards;
  resp::Server server{io, *executor, cluster, cluster};
  tcp::socket client{io};
  tcp::endpoint at;
  std::string log;
};

}  // namespace

TEST_CASE("A client may be silent between two commands") {
  RedisPort port;
  port.say("PING\r\n");
  CHECK(port.hear() == "+PONG\r\n");
  port.driver.ahead += 24h;
  port.say("PING\r\n");
  CHECK(port.hear() == "+PONG\r\n");
}

TEST_CASE("A client that does not send the rest of a command loses its connection") {
  RedisPort port;
  port.say("PING\r\n*2\r\n$4\r\nECHO\r\n$9\r\nhalf");
  CHECK(port.hear() == "+PONG\r\n");
  CHECK(port.hear() == "-ERR the rest of this command is late\r\n");
  CHECK(port.hear() == "the end");
  CHECK(port.lets_go());
}

TEST_CASE("A client that does not end its TLS handshake loses its connection") {
  RedisPort port(std::make_unique<DeafCredentials>());
  SECTION("it says nothing") {}
  SECTION("it says a part") { port.say("\x16\x03\x01"); }
  CHECK(port.hear() == "the end");
  CHECK(port.log == "a client does not get in: it has not ended its handshake in time");
  CHECK(port.lets_go());
}

TEST_CASE("Beyond its limit, a port refuses new clients and serves the others") {
  RedisPort port;
  port.server.admit(1);
  port.say("PING\r\n");
  CHECK(port.hear() == "+PONG\r\n");
  tcp::socket first = std::exchange(port.client, tcp::socket(port.io));
  port.client.connect(port.at);
  CHECK(port.hear() == "-ERR max number of clients reached\r\n");
  CHECK(port.hear() == "the end");
  std::swap(first, port.client);
  port.say("PING\r\n");
  CHECK(port.hear() == "+PONG\r\n");
  port.client.close();
  CHECK(port.lets_go());
  port.client = tcp::socket(port.io);
  port.client.connect(port.at);
  port.say("PING\r\n");
  CHECK(port.hear() == "+PONG\r\n");
}

TEST_CASE("Clients leave a node the files that it needs") {
  rlimit before{}, now{};
  REQUIRE(::getrlimit(RLIMIT_NOFILE, &before) == 0);
  const rlimit few{300, before.rlim_max};
  REQUIRE(::setrlimit(RLIMIT_NOFILE, &few) == 0);
  CHECK(access::clients_max(100) == 100);
  ::getrlimit(RLIMIT_NOFILE, &now);
  CHECK(now.rlim_cur == 356);
  if (before.rlim_max < 1 << 30) CHECK(access::clients_max(1 << 30) == before.rlim_max - 256);
  ::setrlimit(RLIMIT_NOFILE, &before);
}

TEST_CASE("A node waits for another node's first frame, and not for ever") {
  cluster::Loop loop;
  cluster::Peer one(loop, 1);
  const tcp::endpoint at = one.transport.listen(any_port).value();
  tcp::socket silent(loop.io), slow(loop.io);
  silent.connect(at);
  slow.connect(at);
  asio::write(slow, asio::buffer("\x20\0\0\0patina", 10));
  tcp::acceptor deaf(loop.io, any_port);  // takes calls, and never answers
  one.transport.know(cluster::NodeId{2}, deaf.local_endpoint());
  one.transport.send(cluster::NodeId{2}, "hello?");
  loop.run_for(cluster::AsioTransport::hello_wait);
  REQUIRE(loop.until([&] { return std::count(one.log.begin(), one.log.end(), '\n') == 3; }));
  const std::string late =
      "a connection has ended without a hello: it has not said in time who it is\n";
  CHECK(one.log.find(late + late) == 0);
  CHECK(one.log.find("it has not answered in time") != std::string::npos);
}

TEST_CASE("A node that takes no more frames is called anew, and not a quarter of an hour later") {
  cluster::Loop loop;
  cluster::Peer one(loop, 1);
  tcp::acceptor other(loop.io, tcp::v4());
  other.set_option(asio::socket_base::receive_buffer_size(4096));
  other.bind(any_port);
  other.listen();
  one.transport.know(cluster::NodeId{2}, other.local_endpoint());
  one.transport.send(cluster::NodeId{2}, "hello");
  tcp::socket stuck(loop.io), next(loop.io);
  other.async_accept(stuck, [&](const asio::error_code& error) {
    if (!error) asio::write(stuck, asio::buffer("\0\0\0\0", 4));  // welcome
  });
  REQUIRE(loop.until([&] { return stuck.is_open(); }));
  loop.run_for(100ms);
  for (int i = 0; i < 12; ++i) one.transport.send(cluster::NodeId{2}, std::string(1 << 20, 'x'));
  loop.run_for(cluster::AsioLink::silence_max);
  bool is_called_anew = false;
  other.async_accept(next, [&](const asio::error_code& error) { is_called_anew = !error; });
  const auto speaks = [&] { one.transport.send(cluster::NodeId{2}, "hello?"); };
  for (int i = 0; i < 3 && !is_called_anew; ++i) {
    speaks();
    loop.until([&] { return is_called_anew; });
  }
  INFO(one.log);
  CHECK(is_called_anew);
  CHECK(one.log.find("Connection timed out") != std::string::npos);
}
