// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests of what the reference solution of 2g does beyond its contract. The contract lets a reader
// slip in between two writers, and does not bound the search for a cycle, so these give no points.
#include <testkit/explore.hpp>

#include <patina/lock_order.hpp>
#include <patina/raw_rwlock.hpp>
#include <patina/rt/thread.hpp>

#include <catch2/catch.hpp>

namespace {

namespace explore = testkit::explore;
using patina::LockId;
using patina::RawRwLock;
using testkit::check;
using namespace std::chrono_literals;

std::string failure_of(void (*body)()) {
  const explore::Result result = explore::explore({.executions_max = 3000, .is_quiet = true}, body);
  return result.has_failed() ? result.failure.text : "no failure";
}

// A thread that wants to write. When the constructor returns, the thread is blocked in lock_write.
class SecondWriter {
 public:
  explicit SecondWriter(RawRwLock& lock) : lock_(lock), thread_([this] { write(); }) {
    explore::await_sleep_of_others();
  }
  ~SecondWriter() { thread_.join(); }

  void try_to_pass() {
    if (!lock_.try_lock_read()) return;
    check(has_written_, "no reader passes the waiting writer");
    lock_.unlock_read();
  }

 private:
  void write() {
    lock_.lock_write();
    has_written_ = true;
    lock_.unlock_write();
  }

  RawRwLock& lock_;
  bool has_written_ = false;
  patina::rt::thread thread_;
};

}  // namespace

TEST_CASE("No reader passes a waiting writer when another writer downgrades") {
  const auto body = [] {
    RawRwLock lock;
    lock.lock_write();
    SecondWriter writer(lock);
    lock.downgrade();
    writer.try_to_pass();
    lock.unlock_read();
  };
  CHECK(failure_of(body) == "no failure");
}

TEST_CASE("No reader passes a waiting writer when another writer unlocks") {
  const auto body = [] {
    RawRwLock lock;
    lock.lock_write();
    SecondWriter writer(lock);
    lock.unlock_write();
    writer.try_to_pass();
  };
  CHECK(failure_of(body) == "no failure");
}

TEST_CASE("No reader passes a waiting writer when another writer gives up") {
  const auto body = [] {
    RawRwLock lock;
    lock.lock_read();
    SecondWriter writer(lock);
    check(!lock.lock_write_until(patina::rt::clock::now() + 1s), "a reader is inside");
    writer.try_to_pass();
    lock.unlock_read();
  };
  CHECK(failure_of(body) == "no failure");
}

// These locks are joined by about 2^62 paths, so a search that follows every path would never end.
TEST_CASE("The search for a cycle ends although 64 locks are held together") {
  patina::LockOrder order;
  const LockId table = order.add("table");
  std::vector<LockId> stripes(64);
  for (LockId& stripe : stripes) stripe = order.add("stripe");
  const auto take_all = [&] {
    for (const LockId stripe : stripes) REQUIRE_FALSE(order.acquire(stripe).has_value());
    for (const LockId stripe : stripes) order.release(stripe);
  };
  take_all();
  take_all();
  REQUIRE_FALSE(order.acquire(table).has_value());
  take_all();
  order.release(table);
  REQUIRE_FALSE(order.acquire(stripes.back()).has_value());
  CHECK(order.acquire(table).has_value());
  order.release(stripes.back());
}
