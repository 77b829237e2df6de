// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests a node's limits on its clients' memory, and which input it refuses to run. The tests use
// real sockets on loopback.
#include "kept_id.hpp"
#include "local_cluster.hpp"

#include <server/resp/server.hpp>

#include <asio/write.hpp>
#include <catch2/catch.hpp>

#include <chrono>
#include <list>
#include <memory>
#include <string>

namespace patina::client_memory {
namespace {

using asio::ip::tcp;
using Catch::Matchers::StartsWith;

struct SkippingDriver final : Driver {
  explicit SkippingDriver(asio::io_context& io) : real(io) {}
  Time now() override { return real.now() + ahead; }
  void wait(std::optional<Time> deadline) override {
    real.wait(deadline ? std::optional<Time>(*deadline - ahead) : std::nullopt);
  }
  void interrupt() noexcept override { real.interrupt(); }
  void look() override { real.look(); }
  AsioDriver real;
  std::chrono::nanoseconds ahead{0};
};

struct Caller {
  tcp::socket socket;
  std::string unsent = {}, heard = {};
  bool is_closed = false, is_reading = true;
  KeptId kept = {};

  void say(const resp::Words& command) {
    const resp::Words words = kept.command(command);
    unsent += "*" + std::to_string(words.size()) + "\r\n";
    for (const std::string& word : words) unsent += resp::bulk(word);
  }
  void pump() {
    asio::error_code error;
    unsent.erase(0, socket.write_some(asio::buffer(unsent), error));
    if (!is_reading) return;
    std::string room(1 << 16, '\0');
    heard.append(room, 0, socket.read_some(asio::buffer(room), error));
    is_closed = error && error != asio::error::would_block;
  }
};

struct Port {
  explicit Port(std::optional<access::Password> password = {})
      : guards(nullptr, std::move(password)) {
    server.limit_memory(1 << 20);
    server.guard(guards, [this](const std::string& line) { log.push_back(line); });
    at = server.listen({asio::ip::address_v4::loopback(), 0}).value();
  }
  Port(const Port&) = delete;
  Port& operator=(const Port&) = delete;
  ~Port() { executor.reset(); }  // its tasks use the server

  Caller& call() {
    Caller& caller = callers.emplace_back(Caller{tcp::socket(io)});
    caller.socket.connect(at);
    caller.socket.non_blocking(true);
    return caller;
  }
  // Runs the server until `is_so` holds. Each round moves the clock ahead by `skip`, so that the
  // test need not wait for timeouts in real time.
  bool until(const std::function<bool()>& is_so, std::chrono::seconds skip = {}) {
    for (int round = 0; round < 5000 && !is_so(); ++round) {
      for (Caller& caller : callers) caller.pump();
      executor->block_on(sleep_for(std::chrono::milliseconds(1)));
      driver.ahead += skip;
    }
    return is_so();
  }
  std::string reply_to(Caller& caller) {
    until([&] { return caller.heard.ends_with('\n') || caller.is_closed; });
    return caller.kept.reply(std::exchange(caller.heard, {}));
  }
  std::string ask(Caller& caller, const resp::Words& words) {
    caller.say(words);
    return reply_to(caller);
  }
  // An open transaction that holds most of the budget.
  Caller& hog() {
    Caller& caller = call();
    ask(caller, {"BEGIN"});
    REQUIRE(ask(caller, {"SET", "hog", std::string(900 << 10, 'h')}) == "+OK\r\n");
    return caller;
  }

  asio::io_context io{1};
  SkippingDriver driver{io};
  std::unique_ptr<Executor> executor = std::make_unique<Executor>(driver);
  LocalCluster cluster{driver};
  access::Guards guards;
  resp::Server server{io, *executor, cluster, cluster};
  tcp::endpoint at;
  std::list<Caller> callers;
  std::vector<std::string> log;
};

std::string large_value() { return std::string(300 << 10, 'v'); }

}  // namespace

TEST_CASE("Large commands of many clients take turns within the memory budget") {
  Port port;
  for (int i = 0; i < 12; ++i) port.call().say({"SET", std::to_string(i), large_value()});
  std::size_t peak = 0;
  port.cluster.on_call = [&](const mvcc::Request&) {
    peak = std::max(peak, port.server.memory_used());
    return std::optional<mvcc::Unreachable>();
  };
  for (Caller& caller : port.callers) CHECK(port.reply_to(caller) == "+OK\r\n");
  CHECK(peak >= large_value().size());
  CHECK(peak <= 1 << 20);
  CHECK(port.until([&] { return port.server.memory_used() == 0; }));
}

TEST_CASE("On a full node a large command waits, while small ones go on") {
  Port port;
  Caller &hog = port.hog(), &large = port.call();
  large.say({"SET", "large", large_value()});
  CHECK(port.ask(port.call(), {"SET", "small", std::string(10'000, 's')}) == "+OK\r\n");
  CHECK(large.heard.empty());
  SECTION("until the other client leaves") {
    hog.socket.close();
    CHECK(port.reply_to(large) == "+OK\r\n");
  }
  SECTION("or it is refused, and its connection goes on") {
    port.driver.ahead += resp::MemoryBudget::wait_max;
    CHECK_THAT(port.reply_to(large), StartsWith("-NOMEMORY"));
    CHECK(port.ask(large, {"EXISTS", "large"}) == ":0\r\n");
  }
}

TEST_CASE("A command that can never fit gets a final error, and fails its MULTI") {
  Port port;
  Caller& caller = port.call();
  port.ask(caller, {"MULTI"});
  port.ask(caller, {"SET", "a", "1"});
  CHECK_THAT(port.ask(caller, {"SET", "b", std::string(2 << 20, 'v')}),
             StartsWith("-ERR one client may hold at most"));
  CHECK_THAT(port.ask(caller, {"EXEC"}), StartsWith("-EXECABORT"));
}

TEST_CASE("Small writes and queued commands cannot add up beyond the budget") {
  Port port;
  port.hog();
  Caller& caller = port.call();
  port.ask(caller, {GENERATE("BEGIN", "MULTI")});
  for (int i = 0; i < 200; ++i) caller.say({"SET", std::to_string(i), std::string(1000, 'v')});
  CHECK(port.until([&] { return caller.heard.find("-NOMEMORY") != std::string::npos; }));
  CHECK(port.server.memory_used() <= 1 << 20);
}

TEST_CASE("A transaction does not commit without a write that got NOMEMORY") {
  Port port;
  port.hog();
  Caller& caller = port.call();
  port.ask(caller, {"BEGIN"});
  std::string reply;
  for (int i = 0; i < 200 && !reply.starts_with('-'); ++i)
    reply = port.ask(caller, {"SET", std::to_string(i), std::string(1000, 'v')});
  CHECK_THAT(reply, StartsWith("-NOMEMORY"));
  CHECK_THAT(port.ask(caller, {"COMMIT"}), StartsWith("-NOMEMORY the transaction has failed"));
}

TEST_CASE("A client that is silent in a transaction, or reads no replies, loses its memory") {
  Port port;
  SECTION("silent") { port.hog(); }
  SECTION("not reading") {
    Caller& caller = port.call();
    port.ask(caller, {"SET", "a", large_value()});
    caller.is_reading = false;
    for (int i = 0; i < 200; ++i) caller.say({"GET", "a"});
    REQUIRE(port.until([&] { return port.server.memory_used() > large_value().size(); }));
  }
  CHECK(port.until([&] { return port.server.memory_used() == 0; }, std::chrono::seconds(20)));
}

TEST_CASE("A client may send a long pipeline before it reads any reply") {
  Port port;
  Caller& caller = port.call();
  const std::string echo = resp::bulk(large_value());
  caller.is_reading = false;
  for (int i = 0; i < 80; ++i) caller.say({"ECHO", large_value()});
  SECTION("and gets all of them, within the memory budget") {
    REQUIRE(port.until([&] { return caller.unsent.empty(); }));
    CHECK(port.server.memory_used() <= 1 << 20);
    caller.is_reading = true;
    CHECK(port.until([&] { return caller.heard.size() == 80 * echo.size(); }));
  }
  SECTION("or, past the limit, the first ones and an error") {
    port.server.limit_spool(1 << 20);
    REQUIRE(port.until([&] { return caller.unsent.empty(); }, std::chrono::seconds(1)));
    caller.is_reading = true;
    REQUIRE(port.until([&] { return caller.is_closed; }));
    CHECK_THAT(caller.heard.substr(caller.heard.size() / echo.size() * echo.size()),
               StartsWith("-ERR this pipeline is too long"));
  }
}

TEST_CASE("Before AUTH a command is small, and the next one in the pipeline may be large") {
  Port port(access::Password("sesame"));
  for (const std::string& bytes :
       {std::string("*11\r\n"), std::string("*2\r\n$4\r\nAUTH\r\n$5000\r\n"),
        std::string(5000, 'x')}) {
    Caller& stranger = port.call();
    stranger.unsent = bytes;
    CHECK_THAT(port.reply_to(stranger), StartsWith("-ERR Protocol error"));
  }
  Caller& caller = port.call();
  caller.say({"AUTH", "sesame"});
  caller.say({"SET", "a", large_value()});
  CHECK(port.until([&] { return caller.heard == "+OK\r\n+OK\r\n"; }));
}

TEST_CASE("An HTTP request runs nothing, loses its connection, and is logged once a minute") {
  Port port;
  for (const char* const head : {"POST / HTTP/1.1", "SET /key HTTP/1.1", "GET / HTTP/1.0", "post /",
                                 "PING\r\nhOsT: localhost", "\x16\x03\x01"}) {
    Caller& browser = port.call();
    browser.unsent = head + std::string("\r\n\r\nSET body 1\r\n");
    CHECK(port.until([&] { return browser.is_closed; }));
  }
  CHECK(port.ask(port.call(), {"EXISTS", "body", "/key"}) == ":0\r\n");
  CHECK(port.ask(port.call(), {"SET", "version", "HTTP/1.1"}) == "+OK\r\n");
  CHECK(port.log.size() == 1);
}

}  // namespace patina::client_memory
