// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// AsioTransport on real sockets, with the reference's calls and executor. All of it happens on
// loopback, at ports that the system chooses.
#include "transport_peers.hpp"

#include <patina/cluster/calls.hpp>

#include <asio/read.hpp>
#include <asio/write.hpp>

#include <catch2/catch.hpp>

#include <memory>
#include <string>

using namespace patina;
using namespace patina::cluster;
using namespace std::chrono_literals;
using asio::ip::tcp;

namespace {

// Someone who knows TCP, and not our protocol.
struct Stranger {
  Stranger(Loop& in, const tcp::endpoint& at) : loop(in), socket(in.io) { socket.connect(at); }
  void say(const std::string& bytes) { asio::write(socket, asio::buffer(bytes)); }
  static std::string framed(const std::string& frame) {
    return std::string{static_cast<char>(frame.size()), 0, 0, 0} + frame;
  }
  // All that comes until the other side closes.
  std::string hear() {
    std::string all;
    loop.executor.block_on([](tcp::socket& from, std::string& to) -> Task<> {
      for (std::string room(1000, 0);;) {
        const auto bytes = co_await from.async_read_some(asio::buffer(room), as_future);
        if (!bytes) co_return;
        to.append(room, 0, *bytes);
      }
    }(socket, all));
    return all;
  }
  Loop& loop;
  tcp::socket socket;
};

}  // namespace

TEST_CASE("Nodes ask each other questions over TCP") {
  Loop loop;
  Peer one(loop, 1), two(loop, 2);
  one.transport.know(NodeId{2}, two.transport.listen(any_port).value());
  two.transport.know(NodeId{1}, one.transport.listen(any_port).value());
  Calls asker(one.transport, loop.executor, loop.driver);
  Calls server(two.transport, loop.executor, loop.driver);
  server.on_question(
      [](NodeId, std::string question, Time) -> Task<std::string> { co_return "re: " + question; });
  const Time deadline = loop.driver.now() + 5s;
  CHECK(loop.executor.block_on(asker.call(NodeId{2}, "hello", deadline)).value() == "re: hello");
  const std::string large(3 << 20, 'x');
  CHECK(loop.executor.block_on(asker.call(NodeId{2}, large, deadline)).value().size() ==
        large.size() + 4);
  CHECK(loop.executor.block_on(server.call(NodeId{1}, "you?", deadline)).error() ==
        CallError::refused);
}

TEST_CASE("Frames arrive whole and in order, also at the own node") {
  Loop loop;
  Peer one(loop, 1), two(loop, 2);
  one.transport.know(NodeId{2}, two.transport.listen(any_port).value());
  for (int i = 0; i < 10'000; ++i) one.transport.send(NodeId{2}, std::to_string(i));
  one.transport.send(NodeId{1}, "self");
  CHECK(one.heard.empty());
  REQUIRE(loop.until([&] { return two.heard.size() == 10'000 && one.heard.size() == 1; }));
  for (std::size_t i = 0; i < two.heard.size(); ++i)
    REQUIRE(two.heard[i] == "1:" + std::to_string(i));
  CHECK(one.heard[0] == "1:self");
}

TEST_CASE("A client without a port is answered over its own connection") {
  Loop loop;
  Peer server(loop, 1), client(loop, 1000);
  client.transport.know(NodeId{1}, server.transport.listen(any_port).value());
  client.transport.send(NodeId{1}, "question");
  REQUIRE(loop.until([&] { return server.has_heard("1000:question"); }));
  server.transport.send(NodeId{1000}, "answer");
  CHECK(loop.until([&] { return client.has_heard("1:answer"); }));
}

TEST_CASE("A port that is taken is an error that says so") {
  Loop loop;
  Peer one(loop, 1), two(loop, 2);
  const tcp::endpoint at = one.transport.listen(any_port).value();
  CHECK(at.address().is_loopback());
  const auto second = two.transport.listen(at);
  REQUIRE_FALSE(second.has_value());
  CHECK(second.error().code == asio::error::address_in_use);
  CHECK(second.error().what == "cannot listen on 127.0.0.1:" + std::to_string(at.port()) +
                                   ": port " + std::to_string(at.port()) + " is taken already");
}

TEST_CASE("A node of another cluster is refused, and both logs say why") {
  Loop loop;
  Peer one(loop, 1, "red"), two(loop, 2, "blue");
  const tcp::endpoint at = one.transport.listen(any_port).value();
  two.transport.know(NodeId{1}, at);
  two.transport.send(NodeId{1}, "hello");
  const std::string why = "the caller is of cluster \"blue\", and this node of \"red\"";
  CHECK(loop.until([&] { return two.log.find(why) != std::string::npos; }));
  CHECK(one.log == "a connection is refused: " + why + "\n");
  CHECK(one.heard.empty());
}

TEST_CASE("A peer that is no node is refused, whatever it sends") {
  Loop loop;
  Peer one(loop, 1);
  const tcp::endpoint at = one.transport.listen(any_port).value();
  SECTION("another program") {
    Stranger stranger(loop, at);
    stranger.say("GET / HTTP/1.1\r\n\r\n");
    CHECK(stranger.hear().empty());
    CHECK(one.log.find("without a hello: a frame of 542393671 bytes is too long") !=
          std::string::npos);
  }
  SECTION("a frame that is no hello") {
    Stranger stranger(loop, at);
    stranger.say(Stranger::framed("hello"));
    CHECK(stranger.hear().find("the caller is no node of Patina") == 4);
  }
  SECTION("a later version of the protocol, whatever follows it") {
    Stranger stranger(loop, at);
    stranger.say(Stranger::framed("\x06patina\x09 what the future brings"));
    CHECK(stranger.hear().find("the caller speaks version 9 of the protocol") == 4);
  }
  SECTION("a node that wants another one") {
    Stranger stranger(loop, at);
    stranger.say(Stranger::framed(encode(Hello{protocol_version, {"test", NodeId{2}}, NodeId{3}})));
    CHECK(stranger.hear().find("the caller wants node 3, and this is node 1") == 4);
  }
  SECTION("a node that then sends more than the limit") {
    Stranger stranger(loop, at);
    stranger.say(Stranger::framed(encode(Hello{protocol_version, {"test", NodeId{2}}, NodeId{1}})));
    REQUIRE(loop.until([&] { return stranger.socket.available() == 4; }));
    stranger.say("\x01\x02\x03\x04");
    CHECK(stranger.hear() == std::string(4, '\0'));  // welcome, and the end
  }
  CHECK(one.heard.empty());
}

TEST_CASE("A node that sends what is no frame of a call is cut off, and the log says why") {
  Loop loop;
  Peer one(loop, 1);
  Calls calls(one.transport, loop.executor, loop.driver);
  const tcp::endpoint at = one.transport.listen(any_port).value();
  Stranger stranger(loop, at);
  stranger.say(Stranger::framed(encode(Hello{protocol_version, {"test", NodeId{2}}, NodeId{1}})));
  stranger.say(Stranger::framed("GET / HTTP/1.1"));
  CHECK(stranger.hear().size() <= 4);  // welcome, and the end
  CHECK(one.log == "the connection of node 2 is closed: it has sent bytes that are no frame\n");
}

TEST_CASE("A node that comes back is reached again") {
  Loop loop;
  Peer one(loop, 1);
  auto two = std::make_unique<Peer>(loop, 2);
  const tcp::endpoint at = two->transport.listen(any_port).value();
  one.transport.know(NodeId{2}, at);
  one.transport.send(NodeId{2}, "before");
  REQUIRE(loop.until([&] { return two->has_heard("1:before"); }));
  two.reset();
  for (int i = 0; i < 20; ++i) {
    one.transport.send(NodeId{2}, "while it is away");
    loop.run_for(10ms);
  }
  CHECK(one.log.find("node 2 at 127.0.0.1:") == 0);
  two = std::make_unique<Peer>(loop, 2);
  REQUIRE(two->transport.listen(at).has_value());
  CHECK(loop.until([&] {
    one.transport.send(NodeId{2}, "after");
    return two->has_heard("1:after");
  }));
  CHECK(loop.until([&] { return one.log.find("answers") != std::string::npos; }));
}

TEST_CASE("When too much waits for a connection, the oldest frames go first") {
  Loop loop;
  Peer one(loop, 1), two(loop, 2);
  one.transport.know(NodeId{2}, two.transport.listen(any_port).value());
  const std::size_t fits = AsioLink::queue_bytes_max >> 20;
  for (std::size_t i = 0; i < fits + 5; ++i)
    one.transport.send(NodeId{2}, std::string(1 << 20, static_cast<char>('A' + i % 26)));
  REQUIRE(loop.until([&] { return two.heard.size() == fits; }));
  CHECK(two.heard.front()[2] == 'F');
}
