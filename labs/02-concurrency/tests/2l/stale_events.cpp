// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2l: stale events, whose data was already read or whose source was destroyed.
#include <testkit/catch.hpp>

#include <patina/async/fd.hpp>
#include <patina/async/flag_waker.hpp>
#include <patina/reactor.hpp>

#include <algorithm>
#include <array>
#include <memory>
#include <new>
#include <optional>
#include <string>
#include <string_view>

using namespace testkit;
using patina::Context;
using patina::EpollReactor;
using patina::FlagWaker;
using patina::IoSource;
using patina::Trigger;

// When woken, reads until the read is pending, as a simple executor would.
struct ReadsInWake final : patina::Wakeable {
  explicit ReadsInWake(IoSource& own) : source(own) {}
  void wake() noexcept override {
    const patina::Waker self(patina::CountedPtr<ReadsInWake>::share(*this));
    Context context(self);
    std::array<char, 4> room{};
    for (int tries = 0; tries < 4; ++tries) {
      auto count = source.read(room).poll(context);
      if (!count.is_ready()) return;
      received += (*count).value_or(0);
    }
  }
  IoSource& source;
  std::size_t received = 0;
};

TEST_CASE("2l.16 A read that is woken in vain waits again, and is woken again", "[2l.16]") {
  for (const auto trigger : {patina::Trigger::edge, patina::Trigger::level}) {
    step(trigger == patina::Trigger::edge ? "read by edge" : "read by level");
    patina::EpollReactor reactor;
    const auto [left, right] = patina::socket_pair();
    patina::IoSource source(reactor, left.get(), trigger);
    const patina::FlagWaker flag;
    patina::Context context(flag.waker());
    std::array<char, 4> room{};
    auto reading = source.read(room);
    for (int round = 0; round < 3; ++round) {
      step("poll the read, and write a byte to the other end");
      REQUIRE_FALSE(reading.poll(context).is_ready());
      const int wakes_before = flag.wakes();
      REQUIRE(patina::write_some(right.get(), std::string_view("x")).has_value());
      reactor.look();
      REQUIRE(flag.wakes() > wakes_before);
      step("take the byte before the task is polled");
      REQUIRE(patina::read_some(left.get(), room).has_value());
    }
  }
  for (const auto trigger : {Trigger::edge, Trigger::level}) {
    step(std::string(trigger == Trigger::edge ? "by edge" : "by level") +
         ": write three bytes one by one, to a task that reads and waits again within its wake");
    EpollReactor reactor;
    const auto [left, right] = patina::socket_pair();
    IoSource source(reactor, left.get(), trigger);
    const auto task = patina::CountedPtr<ReadsInWake>::make(source);
    task->wake();
    for (std::size_t sent = 1; sent <= 3; ++sent) {
      REQUIRE(patina::write_some(right.get(), std::string_view("x")).has_value());
      reactor.look();
      REQUIRE(task->received == sent);
    }
  }
}

// When woken, destroys a source and closes its socket pair. It then creates a new pair and a new
// source, and the system reuses the descriptor numbers that have just become free.
struct Replaces final : patina::Wakeable {
  EpollReactor* reactor;
  std::optional<IoSource>* source;
  patina::FdPair* pair;
  void wake() noexcept override {
    source->reset();
    *pair = patina::FdPair{};
    *pair = patina::socket_pair();
    source->emplace(*reactor, pair->first.get());
  }
};

// A task that destroys its own source when it is woken. It then overwrites the source's memory, so
// that the test can detect a later write to it.
struct OwnsSource final : patina::Wakeable {
  static constexpr unsigned char reused = 0xA5;

  void wake() noexcept override {
    if (source == nullptr) return;
    std::destroy_at(source);
    source = nullptr;
    memory.fill(reused);
  }

  alignas(IoSource) std::array<unsigned char, sizeof(IoSource)> memory{};
  IoSource* source = nullptr;
};

static void destroy_in_own_wake(Trigger trigger) {
  EpollReactor reactor;
  const auto [left, right] = patina::socket_pair();
  const auto task = patina::CountedPtr<OwnsSource>::make();
  task->source = new (task->memory.data()) IoSource(reactor, left.get(), trigger);
  const patina::Waker waker(task);
  Context context(waker);
  CHECK_FALSE(task->source->hung_up().poll(context).is_ready());
  CHECK_FALSE(task->source->readable().poll(context).is_ready());
  REQUIRE(patina::write_some(right.get(), std::string_view("x")).has_value());
  reactor.look();
  check(task->source == nullptr, "async.readiness", "the reader is woken");
  task->wake();
  const auto is_intact = [](unsigned char byte) { return byte == OwnsSource::reused; };
  check(std::all_of(task->memory.begin(), task->memory.end(), is_intact),
        "nothing writes to a source after a wake has destroyed it");
}

TEST_CASE("2l.08 A source that is gone gets no events, and neither does a new one with its number",
          "[2l.08]") {
  EpollReactor reactor;
  FlagWaker flag;
  Context asking(flag.waker());
  patina::FdPair pairs[2] = {patina::socket_pair(), patina::socket_pair()};
  std::optional<IoSource> sources[2];
  for (int i = 0; i < 2; ++i) sources[i].emplace(reactor, pairs[i].first.get());
  reactor.look();
  step("wait at two: each wake destroys the other one, and makes a new one with its number");
  for (int i = 0; i < 2; ++i) {
    auto replaces = patina::CountedPtr<Replaces>::make();
    replaces->reactor = &reactor;
    replaces->source = &sources[1 - i];
    replaces->pair = &pairs[1 - i];
    const patina::Waker waker(replaces);
    Context context(waker);
    CHECK_FALSE(sources[i]->readable().poll(context).is_ready());
  }
  for (auto& pair : pairs)
    REQUIRE(patina::write_some(pair.second.get(), std::string_view("old")).has_value());
  reactor.look();
  step("one of the two is new, and nothing was written to it");
  CHECK(sources[0]->readable().poll(asking).is_ready() +
            sources[1]->readable().poll(asking).is_ready() ==
        1);
  step("register a descriptor again whose source is gone");
  sources[0].reset();
  sources[0].emplace(reactor, pairs[0].first.get());
  CHECK_FALSE(sources[0]->hung_up().poll(asking).is_ready());
  step("by edge: wait for data and for a hang-up; the reader's wake destroys their source");
  destroy_in_own_wake(Trigger::edge);
  step("do the same by level");
  destroy_in_own_wake(Trigger::level);
}
