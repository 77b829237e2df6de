// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests of peers that are addressed by host name. They use a fake resolver, and no name server.
#include "transport_peers.hpp"

#include <catch2/catch.hpp>

#include <algorithm>
#include <future>
#include <string>
#include <vector>

namespace patina::cluster {

TEST_CASE("An address is a host name or an IP address, and a port") {
  for (const char* const good : {"db-1.example.org:1", "db_1:7001", "[::1]:0", "127.0.0.1:65535"})
    CHECK(access::parse_address(good));
  for (const char* const bad : {"db", ":1", "db:", "db:65536", "a b:1", "a..b:1", "127.0.1:1"})
    CHECK_FALSE(access::parse_address(bad));
}

TEST_CASE("A name is resolved for each attempt, logged once, and all its addresses are tried") {
  Loop loop;
  Peer one(loop, 1), two(loop, 2);
  const auto at = two.transport.listen(any_port).value();
  asio::ip::tcp::socket refusing(loop.io, any_port);  // bound, but it does not listen
  int lookups = 0;
  one.transport.resolve_with([&](const access::Address&, const auto& done) {
    if (++lookups < 3) return done(unexpected(std::string("no such name")));
    done(std::vector{refusing.local_endpoint(), at});
  });
  one.transport.know(NodeId{2}, "two:7001");
  CHECK(loop.until([&] {
    one.transport.send(NodeId{2}, "hello");
    return two.has_heard("1:hello") && one.log.ends_with("answers\n");
  }));
  CHECK(lookups == 3);
  CHECK(one.log == "node 2 at two:7001: no such name\nnode 2 at two:7001 answers\n");
}

TEST_CASE("A lookup that stalls delays neither another one nor the resolver's end") {
  std::promise<void> test_ends;
  const auto lookup = [end = test_ends.get_future().share()](const access::Address& address) {
    if (address.host == "stalls") end.wait();
    return access::Resolved(std::vector{any_port});
  };
  Loop loop;
  access::ThreadResolver resolver(loop.io, lookup);
  std::string resolved;
  for (const char* const host : {"stalls", "quick"})
    resolver.resolve({host, 1}, [&resolved, host](const access::Resolved&) { resolved += host; });
  CHECK(loop.until([&] { return resolved == "quick"; }));
}

TEST_CASE("Without TLS a name that resolves beyond loopback is not called") {
  Loop loop;
  Peer one(loop, 1), two(loop, 2);
  const auto at = two.transport.listen(any_port).value();
  // The wildcard address does not count as loopback, so it serves as a remote address here. Yet a
  // connection to it could only reach this test's own port.
  one.transport.resolve_with([&](const access::Address&, const auto& done) {
    done(std::vector{asio::ip::tcp::endpoint(asio::ip::address_v4::any(), at.port())});
  });
  one.transport.know(NodeId{2}, "two:7001");
  one.transport.send(NodeId{2}, "secret");
  CHECK(loop.until([&] { return one.log.find("need certificates") != std::string::npos; }));
  CHECK(two.heard.empty());
}

TEST_CASE("A peer that calls in is called back without the backoff") {
  Loop loop;
  Peer one(loop, 1), two(loop, 2);
  int lookups = 0;
  one.transport.resolve_with([&](const access::Address&, const auto& done) {
    ++lookups;
    done(unexpected(std::string("no such name")));
  });
  one.transport.know(NodeId{2}, "two:7001");
  REQUIRE(loop.until([&] { return one.transport.send(NodeId{2}, "hello"), lookups >= 6; }));
  two.transport.know(NodeId{1}, one.transport.listen(any_port).value());
  two.transport.send(NodeId{1}, "first");
  REQUIRE(loop.until([&] { return one.has_heard("2:first"); }));
  two.transport.send(NodeId{1}, "second");
  REQUIRE(loop.until([&] { return one.has_heard("2:second"); }));
  CHECK(lookups >= 7);
}

TEST_CASE("Frames of all sizes arrive whole, while the link's buffer grows and shrinks") {
  Loop loop;
  Peer one(loop, 1), two(loop, 2);
  one.transport.know(NodeId{2}, two.transport.listen(any_port).value());
  std::vector<std::string> sent;
  for (const std::size_t size : {1U, 8U << 20, 0U, 70'000U, 3U << 20, 5U}) {
    one.transport.send(NodeId{2}, std::string(size, static_cast<char>('a' + sent.size())));
    sent.push_back("1:" + std::string(size, static_cast<char>('a' + sent.size())));
  }
  CHECK(loop.until([&] { return two.heard == sent; }));
}

}  // namespace patina::cluster
