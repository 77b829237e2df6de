// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Offloads: how the loop learns that a write has ended.
#include <testkit/catch.hpp>

#include <patina/async/thread_offload.hpp>
#include <patina/mvcc/service.hpp>
#include <patina/mvcc/store.hpp>
#include <testkit/mvcc/counted_engine.hpp>

#include <string>
#include <thread>
#include <utility>

using namespace patina;

TEST_CASE("A loop that looks learns the end of its work before its executor runs") {
  RealTime time;
  Executor executor(time);
  ThreadOffload offload(executor);
  int done = 0;
  bool has_then = false;
  offload.start([&] { done = 1; }, [&] { has_then = done == 1; });
  for (int looks = 0; looks < 1'000'000 && !has_then; ++looks) {
    offload.look();
    std::this_thread::yield();
  }
  CHECK(has_then);
}

// Ends what it was given when somebody looks, and never by itself.
class OnlyLooked final : public Offload {
 public:
  void start(std::function<void()> work, std::function<void()> then) override {
    disk_.start(std::move(work), std::move(then));
  }
  void look() override {
    if (disk_.size() > 0) disk_.run_one();
  }

 private:
  InTurn disk_;
};

static Task<> lock(mvcc::Store& store, std::string key) {
  const auto start = co_await store.timestamp();
  mvcc::Prewrite request{*start, key, {}, 1000, false};
  request.mutations.push_back({mvcc::LockKind::put, key, "1"});
  static_cast<void>(co_await mvcc::ask(store, std::move(request)));
}

TEST_CASE("A store with many requests begins the next write before it has worked on all of them") {
  VirtualTime time;
  mvcc::DriverTimeOfDay day(time);
  testkit::CountedEngine engine;
  Executor executor(time);
  OnlyLooked offload;
  mvcc::Store store(executor, engine, offload, day);
  for (const char* const key : {"a", "b", "c"}) executor.spawn(lock(store, key)).detach();
  executor.run_until_stalled();
  CHECK(engine.writes == 2);  // the third one waits for somebody to look
}
