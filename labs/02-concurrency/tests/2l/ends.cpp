// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2l: end of file, hang-ups and errors on file descriptors, edge-triggered and level-triggered.
#include <testkit/catch.hpp>
#include <testkit/noted_call.hpp>

#include <patina/async/fd.hpp>
#include <patina/async/flag_waker.hpp>
#include <patina/reactor.hpp>

#include <sys/socket.h>

#include <array>
#include <source_location>
#include <string>
#include <string_view>

using namespace testkit;
using namespace std::string_view_literals;
using patina::Context;
using patina::EpollReactor;
using patina::FlagWaker;
using patina::IoSource;
using patina::Trigger;

// Polls a future. If it is pending, lets the reactor fetch its events, and polls once more.
template <class Future>
static auto poll_and_look(EpollReactor& reactor, Future future, const FlagWaker& flag,
                          std::source_location where = std::source_location::current()) {
  Context context(flag.waker());
  const auto poll = [&] {
    auto answer = future.poll(context);
    note_parts("poll in line ", where.line(), " -> ", answer.is_ready() ? "ready" : "pending");
    return answer;
  };
  if (auto answer = poll()) return answer;
  note_event("reactor.look()");
  reactor.look();
  return poll();
}

static const char* name_of(Trigger trigger) { return trigger == Trigger::edge ? "edge" : "level"; }

TEST_CASE("2l.12 The end or the error of a pipe makes it readable and writable", "[2l.12]") {
  for (const Trigger trigger : {Trigger::edge, Trigger::level}) {
    EpollReactor reactor;
    const FlagWaker flag;
    auto full = patina::pipe_pair();
    auto empty = patina::pipe_pair();
    while (patina::write_some(full.second.get(), std::string(4096, 'x'))) continue;
    IoSource writer(reactor, full.second.get(), trigger),
        reader(reactor, empty.first.get(), trigger);
    step(std::string(name_of(trigger)) +
         ": wait for room in a full pipe, whose reader then closes");
    CHECK_FALSE(poll_and_look(reactor, writer.writable(), flag).is_ready());
    full.first.close();
    CHECK(poll_and_look(reactor, writer.writable(), flag).is_ready());
    CHECK(poll_and_look(reactor, writer.readable(), flag).is_ready());
    step("close the writer of an empty pipe");
    empty.second.close();
    CHECK(poll_and_look(reactor, reader.hung_up(), flag).is_ready());
    CHECK(poll_and_look(reactor, reader.writable(), flag).is_ready());
  }
}

TEST_CASE(
    "2l.13 Data is no hang-up, the end of the data is one, and a write to a closed peer gives its "
    "error",
    "[2l.13]") {
  for (const Trigger trigger : {Trigger::edge, Trigger::level}) {
    EpollReactor reactor;
    const FlagWaker flag;
    auto [left, right] = patina::socket_pair();
    IoSource source(reactor, left.get(), trigger);
    step(std::string(name_of(trigger)) + ": wait for a hang-up while the peer sends");
    REQUIRE(patina::write_some(right.get(), "abc"sv).has_value());
    CHECK_FALSE(poll_and_look(reactor, source.hung_up(), flag).is_ready());
    step("shut down the peer's sending half");
    REQUIRE(::shutdown(right.get(), SHUT_WR) == 0);
    CHECK(poll_and_look(reactor, source.hung_up(), flag).is_ready());
    step("close the peer, and write");
    right.close();
    auto written = poll_and_look(reactor, source.write("x"sv), flag);
    REQUIRE(written.is_ready());
    CHECK_FALSE((*written).has_value());
    step("read, write and ask for the hang-up again and again: an end is never used up");
    std::array<char, 8> room{};
    for (int round = 0; round < 4; ++round) {
      REQUIRE(poll_and_look(reactor, source.write("x"sv), flag).is_ready());
      REQUIRE(poll_and_look(reactor, source.read(room), flag).is_ready());
      REQUIRE(poll_and_look(reactor, source.hung_up(), flag).is_ready());
    }
  }
}

TEST_CASE("2l.14 A try that would block does not make the source forget its other directions",
          "[2l.14]") {
  EpollReactor reactor;
  const FlagWaker flag;
  Context context(flag.waker());
  auto [left, right] = patina::socket_pair();
  IoSource source(reactor, left.get());
  REQUIRE(patina::write_some(right.get(), "a"sv).has_value());
  reactor.look();
  step("read until the read would block");
  std::array<char, 8> room{};
  CHECK(source.read(room).poll(context).is_ready());
  CHECK_FALSE(source.read(room).poll(context).is_ready());
  step("ask for the other direction, without another event");
  CHECK(source.writable().poll(context).is_ready());
  step("let the peer send and hang up, and then write until the write would block");
  REQUIRE(patina::write_some(right.get(), "b"sv).has_value());
  REQUIRE(::shutdown(right.get(), SHUT_WR) == 0);
  reactor.look();
  const std::string block(65'536, 'x');
  while (source.write(block).poll(context).is_ready()) continue;
  step("ask for the other directions, without another event");
  CHECK(source.readable().poll(context).is_ready());
  CHECK(source.hung_up().poll(context).is_ready());
}
