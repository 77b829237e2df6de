// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Who gets into a cluster with certificates, and who does not. Each test makes its own authorities
// in a temporary folder, and all connections are on loopback.
#include "authorities.hpp"
#include "transport_peers.hpp"

#include <catch2/catch.hpp>

#include <memory>
#include <string>

using namespace patina;
using namespace patina::cluster;

namespace {

// Node 1 of cluster "test" is called by a node that has these credentials, or none.
struct Call {
  explicit Call(const Authority& authority, const access::Credentials* caller,
                const std::string& cluster = "test")
      : credentials(authority.give("node 1 of test")),
        one(loop, 1, "test", credentials.get()),
        two(loop, 2, cluster, caller) {
    two.transport.know(NodeId{1}, one.transport.listen(any_port).value());
    two.transport.send(NodeId{1}, "hello");
  }
  // The sentences that both nodes write into their logs.
  bool is_refused(const std::string& by_one, const std::string& by_two) {
    const bool is_logged = loop.until([&] {
      return one.log.find(by_one) != std::string::npos && two.log.find(by_two) != std::string::npos;
    });
    INFO("node 1: " + one.log + "node 2: " + two.log);
    CHECK(is_logged);
    return one.heard.empty();
  }
  Loop loop;
  std::unique_ptr<access::Credentials> credentials;
  Peer one, two;
};

}  // namespace

TEST_CASE("Nodes with certificates of one authority hear each other, whole and in order") {
  const Authority authority;
  const auto caller = authority.give("node 2 of test");
  Call call(authority, caller.get());
  for (int i = 0; i < 10'000; ++i) call.two.transport.send(NodeId{1}, std::to_string(i));
  call.two.transport.send(NodeId{1}, std::string(3 << 20, 'x'));
  REQUIRE(call.loop.until([&] { return call.one.heard.size() == 10'002; }));
  CHECK(call.one.heard.front() == "2:hello");
  for (std::size_t i = 0; i < 10'000; ++i)
    REQUIRE(call.one.heard[i + 1] == "2:" + std::to_string(i));
  CHECK(call.one.heard.back().size() == (3 << 20) + 2);
  CHECK(call.one.log == "");
  CHECK(call.two.log == "");
  call.one.transport.send(NodeId{2}, "and back");
  CHECK(call.loop.until([&] { return call.two.has_heard("1:and back"); }));
}

TEST_CASE("A node refuses a caller without a certificate") {
  const Authority authority;
  const Trusting caller;
  CHECK(Call(authority, &caller).is_refused("it has no certificate", "it wants a certificate"));
}

TEST_CASE("A node refuses a caller with a certificate of another authority") {
  const Authority authority, other;
  const Trusting caller(other.files("node 2 of test"));
  CHECK(Call(authority, &caller)
            .is_refused("its certificate is of another authority",
                        "it refuses this certificate, which is of another authority"));
}

TEST_CASE("A node says nothing to a node with a certificate of another authority") {
  const Authority authority, other;
  const auto caller = other.give("node 2 of test");
  CHECK(Call(authority, caller.get())
            .is_refused("it refuses this certificate, which is of another authority",
                        "its certificate is of another authority"));
}

TEST_CASE("A node refuses a caller with another node's certificate, or a client's") {
  const Authority authority;
  const std::string name = GENERATE("node 3 of test", "node 2 of production", "client");
  const auto caller = authority.give(name);
  const std::string why =
      "the caller says that it is node 2, and its certificate is for \"" + name + "\"";
  CHECK(Call(authority, caller.get()).is_refused(why, why));
}

TEST_CASE("A node of another cluster with the same number is refused, even by one authority") {
  const Authority authority;
  const auto caller = authority.give("node 2 of production");
  Call call(authority, caller.get(), "production");
  const std::string why = "its certificate is for \"node 1 of test\", and not for";
  CHECK(call.loop.until([&] { return call.two.log.find(why) != std::string::npos; }));
  CHECK(call.one.heard.empty());
}

TEST_CASE("A node with certificates refuses a caller that does not speak TLS") {
  const Authority authority;
  CHECK(Call(authority, nullptr).is_refused("it does not speak TLS", "node 1 at"));
}

TEST_CASE("A node with certificates says nothing to a node that has none") {
  const Authority authority;
  const auto credentials = authority.give("node 2 of test");
  Loop loop;
  Peer one(loop, 1), two(loop, 2, "test", credentials.get());
  two.transport.know(NodeId{1}, one.transport.listen(any_port).value());
  two.transport.send(NodeId{1}, "secret");
  CHECK(loop.until([&] { return !one.log.empty() && !two.log.empty(); }));
  CHECK(one.heard.empty());
}

TEST_CASE("A node says before its start what is wrong with its certificate") {
  const Authority authority, other;
  const access::CredentialFiles one = authority.files("one"), two = authority.files("two");
  const auto why = [](const access::CredentialFiles& files) {
    const auto read = access::read_credentials(files);
    return read.has_value() ? "" : read.error();
  };
  CHECK(why(one) == "");
  CHECK(why({one.certificate, "", one.authority}) ==
        "--cert, --key and --authority belong together: give all three, or none");
  CHECK(why({"/nowhere.pem", one.key, one.authority}).find("cannot read /nowhere.pem: ") == 0);
  CHECK(why({one.certificate, two.key, one.authority}) ==
        "the certificate " + one.certificate + " does not fit the key " + two.key +
            ": name two files that were made together");
  CHECK(why({one.certificate, one.certificate, one.authority}).find("holds no key") !=
        std::string::npos);
  CHECK(why({one.key, one.key, one.authority}).find("holds no certificate") != std::string::npos);
  CHECK(why({one.certificate, one.key, other.files("one").authority})
            .find("because its certificate is of another authority") != std::string::npos);
}

TEST_CASE("An authority never writes over a certificate or a key") {
  const Authority authority;
  authority.files("one");
  CHECK(access::certify(authority.folder, "one", "one").find("they exist already") !=
        std::string::npos);
  CHECK(access::certify(authority.folder, "long", std::string(65, 'x')).find("1 to 64") !=
        std::string::npos);
}
