// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Who may reach a node, and what a client has to say first. Addresses beyond loopback are only
// looked at here: nothing listens or connects there.
#include <server/resp/tests/no_cluster.hpp>

#include <patina/async/asio.hpp>
#include <patina/executor.hpp>
#include <server/net/password.hpp>
#include <server/net/port.hpp>

#include <catch2/catch.hpp>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>
#include <utility>

#include <unistd.h>

using namespace patina;
using access::objection;
using access::Port;

namespace {

asio::ip::tcp::endpoint at(const char* address) { return {asio::ip::make_address(address), 7101}; }

struct TempFile {
  explicit TempFile(const std::string& text) {
    char name[] = "/tmp/patina-access-XXXXXX";
    const int file = ::mkstemp(name);
    REQUIRE(file >= 0);
    ::close(file);
    path = name;
    std::ofstream(path) << text;
  }
  ~TempFile() { std::filesystem::remove(path); }
  std::string path;
};

struct Client {
  explicit Client(const access::Password* password)
      : session(cluster, executor, cursors, cluster, password) {}
  std::string say(resp::Words words) { return executor.block_on(session.run(std::move(words))); }
  asio::io_context io{1};
  AsioDriver driver{io};
  Executor executor{driver};
  NoCluster cluster;
  resp::ScanCursors cursors;
  resp::Session session;
};

const std::string ok = "+OK\r\n";
const std::string noauth = "-NOAUTH Authentication required.\r\n";
const std::string wrongpass = "-WRONGPASS invalid username-password pair or user is disabled.\r\n";

}  // namespace

TEST_CASE("A node on loopback needs neither certificates nor a password") {
  for (const Port port : {Port::nodes, Port::clients, Port::pages})
    for (const char* const address : {"127.0.0.1", "127.0.0.2", "::1"})
      CHECK(objection(port, at(address), {}) == "");
}

TEST_CASE("A node does not listen where other machines could reach it unguarded") {
  for (const char* const address : {"0.0.0.0", "::", "10.0.0.1", "fe80::1"}) {
    CHECK(objection(Port::nodes, at(address), {false, true}) != "");
    CHECK(objection(Port::nodes, at(address), {true, false}) == "");
    CHECK(objection(Port::clients, at(address), {false, true}) != "");
    CHECK(objection(Port::clients, at(address), {true, false}) != "");
    CHECK(objection(Port::clients, at(address), {true, true}) == "");
    CHECK(objection(Port::pages, at(address), {true, true}) != "");
  }
}

TEST_CASE("A password is the first line of its file") {
  CHECK(access::Password::read(TempFile("open sesame\n").path).value().is("open sesame"));
  CHECK(access::Password::read(TempFile("open sesame\r\nmore\n").path).value().is("open sesame"));
  CHECK_FALSE(access::Password::read(TempFile("").path).has_value());
  CHECK_FALSE(access::Password::read(TempFile("\nsecond\n").path).has_value());
  CHECK_FALSE(access::Password::read(TempFile(std::string(513, 'x')).path).has_value());
  CHECK(access::Password::read("/nowhere/at/all").error() ==
        "cannot read the password file /nowhere/at/all: write the password into it, in one line");
}

TEST_CASE("Only the whole password is the password") {
  const access::Password password("sesame");
  CHECK(password.is("sesame"));
  for (const char* const wrong : {"", "s", "sesam", "sesame ", "Sesame", "sesamf"})
    CHECK_FALSE(password.is(wrong));
  CHECK_FALSE(password.is(std::string("sesame\0", 7)));
  CHECK_FALSE(password.is("sesame" + std::string(600, '\0')));
}

TEST_CASE("A client that has not said the password is served no command") {
  const access::Password password("sesame");
  Client client(&password);
  for (const char* const name : {"PING", "GET", "MULTI", "STATUS", "CONFIG", "nonsense"})
    CHECK(client.say({name, "x"}) == noauth);
  CHECK(client.say({"HELLO", "2"}).find("-NOAUTH HELLO must be called") == 0);
  CHECK(client.say({"AUTH", "wrong"}) == wrongpass);
  CHECK(client.say({"AUTH", "somebody", "sesame"}) == wrongpass);
  CHECK(client.say({"HELLO", "2", "AUTH", "default", "wrong"}) == wrongpass);
  CHECK(client.say({"PING"}) == noauth);
  CHECK(client.say({"QUIT"}) == ok);
}

TEST_CASE("A client says the password once, in any of Redis' three ways") {
  const access::Password password("sesame");
  Client client(&password);
  SECTION("AUTH password") { CHECK(client.say({"auth", "sesame"}) == ok); }
  SECTION("AUTH default password") { CHECK(client.say({"AUTH", "default", "sesame"}) == ok); }
  SECTION("HELLO") {
    CHECK(client.say({"HELLO", "2", "AUTH", "default", "sesame"}).front() == '*');
  }
  CHECK(client.say({"PING"}) == "+PONG\r\n");
  CHECK(client.say({"AUTH", "wrong"}) == wrongpass);
  CHECK(client.say({"PING"}) == "+PONG\r\n");
}

TEST_CASE("A client hears that a node without a password needs none") {
  Client client(nullptr);
  CHECK(client.say({"PING"}) == "+PONG\r\n");
  CHECK(client.say({"AUTH", "x"}).find("-ERR AUTH <password> called without any password") == 0);
}
