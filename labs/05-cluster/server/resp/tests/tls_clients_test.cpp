// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Redis' clients of a node with certificates and a password. All of it happens on loopback.
#include <server/net/tests/authorities.hpp>
#include "no_cluster.hpp"

#include <patina/async/asio.hpp>
#include <patina/executor.hpp>
#include <server/resp/client.hpp>
#include <server/resp/server.hpp>

#include <catch2/catch.hpp>

#include <atomic>
#include <chrono>
#include <memory>
#include <string>
#include <thread>

using namespace patina;

namespace {

struct Node {
  explicit Node(const Authority& authority)
      : guards(authority.give("node 1 of test"), access::Password("sesame")) {
    server.guard(guards, [this](const std::string& line) { log += line + "\n"; });
    const auto listening = server.listen({asio::ip::address_v4::loopback(), 0});
    REQUIRE(listening.has_value());
    port = listening->port();
  }
  ~Node() { executor.reset(); }  // its tasks use the server

  // The last reply, or why there is none.
  std::string ask(const access::Credentials* credentials,
                  const std::vector<resp::Words>& commands) {
    std::string answer = "no answer";
    std::atomic<bool> is_done = false;
    std::thread client([&] {
      resp::Client connection;
      if (credentials != nullptr) connection.secure(*credentials);
      bool is_there = connection.connect("127.0.0.1", port, std::chrono::seconds(5));
      for (const resp::Words& words : commands) {
        const auto reply = is_there ? connection.run(words) : std::nullopt;
        if (reply) answer = reply->text;
        is_there = reply.has_value();
      }
      if (!connection.trouble().empty()) answer = connection.trouble();
      is_done = true;
    });
    executor->block_on([](const std::atomic<bool>& asked) -> Task<> {
      while (!asked) co_await sleep_for(std::chrono::milliseconds(1));
    }(is_done));
    client.join();
    // The server logs a refusal after it has sent it, so the client may be done first.
    executor->block_on([](const std::string& lines) -> Task<> {
      for (int i = 0; i < 200 && lines.empty(); ++i)
        co_await sleep_for(std::chrono::milliseconds(1));
    }(log));
    return answer;
  }

  asio::io_context io{1};
  AsioDriver driver{io};
  std::unique_ptr<Executor> executor = std::make_unique<Executor>(driver);
  NoCluster cluster;
  access::Guards guards;
  resp::Server server{io, *executor, cluster, cluster};
  std::string log;
  std::uint16_t port = 0;
};

}  // namespace

TEST_CASE("A client with a certificate and the password is served by TLS") {
  const Authority authority;
  Node node(authority);
  const auto client = authority.give("client");
  CHECK(node.ask(client.get(), {{"PING"}}) == "NOAUTH Authentication required.");
  const std::string large(300'000, 'x');
  CHECK(node.ask(client.get(), {{"AUTH", "sesame"}, {"ECHO", large}}) == large);
  CHECK(node.log == "");
}

TEST_CASE("A client without a certificate of the cluster's authority does not reach the password") {
  const Authority authority, other;
  Node node(authority);
  SECTION("another authority's") {
    const Trusting client(other.files("client"));
    CHECK(node.ask(&client, {{"AUTH", "sesame"}}) ==
          "it refuses this certificate, which is of another authority");
    CHECK(node.log == "a client does not get in: its certificate is of another authority\n");
  }
  SECTION("none") {
    const Trusting client;
    CHECK(node.ask(&client, {{"AUTH", "sesame"}}) == "it wants a certificate");
    CHECK(node.log == "a client does not get in: it has no certificate\n");
  }
  SECTION("no TLS") {
    CHECK(node.ask(nullptr, {{"AUTH", "sesame"}}) ==
          "ERR this port speaks TLS only: a client needs a certificate");
    CHECK(node.log == "a client does not get in: it does not speak TLS\n");
  }
}

TEST_CASE("A client tells its password to nobody but a node") {
  const Authority authority;
  Node node(authority);
  node.guards = access::Guards(authority.give("another client"), access::Password("sesame"));
  const auto client = authority.give("client");
  CHECK(node.ask(client.get(), {{"AUTH", "sesame"}}) ==
        "its certificate is for \"another client\", which is no node");
}
