// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/gc_run_model.hpp>

#include <patina/mvcc/read.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/subject_collector.hpp>
#include <testkit/reach.hpp>

#include <algorithm>
#include <array>

namespace testkit::mvcc {
namespace {

using namespace patina::mvcc;
using patina::Result;
using patina::Task;
using patina::storage::Family;
using std::chrono::milliseconds;

enum class LeftLock { none, committed, rolled_back, dead, held, expiring, young, lasting };
constexpr std::array left_lock_words = {"no lock",
                                        "a lock of a committed transaction",
                                        "a lock of a rolled-back transaction",
                                        "an expired lock",
                                        "an expired pessimistic lock",
                                        "a lock that expires within the limit",
                                        "a lock from after the safepoint",
                                        "a lock that outlives the limit"};

enum class Fault { none, lost_request, lost_answer, no_timestamp, outage, lasting_outage };
constexpr std::array<const char*, 6> fault_words = {"no fault",
                                                    "two lost requests",
                                                    "two lost answers",
                                                    "two lost timestamps",
                                                    "an outage within the limit",
                                                    "an outage without end"};

const Reach collector_reach("4j collector", {fault_words.begin(), fault_words.end()});

// A Service between the learner's collector and the wire. It lowers the limit of each page, and
// checks that the collector's steps come in the right order.
class GcRunModel final : TracedWorld, public Service {
 public:
  explicit GcRunModel(Dice& dice) {
    for (LeftLock& lock : locks_) lock = static_cast<LeftLock>(dice.below(7));
    if (dice.one_in(6)) locks_[dice.below(locks_.size())] = LeftLock::lasting;
    fault_ = static_cast<Fault>(dice.below(fault_words.size()));
    faulty_ = dice.below(16);
    rows_per_page_ = std::array<std::uint64_t, 4>{1024, 1, 2, 3}[dice.below(4)];
    closes_in_two_pages_ = dice.one_in(2);
    const bool waits = has(LeftLock::expiring) || has(LeftLock::lasting);
    // A solution may count its wait for a lock and its retries during an outage against one time
    // limit. So the collector's limit is long enough for both together.
    limit_ = milliseconds(dice.one_in(2) && !waits ? 20'000 : 1200);
    leave_rows();
  }

  Task<Result<Timestamp, Unreachable>> timestamp() override {
    if (is_down() || (fault_ == Fault::no_timestamp && is_among_two(timestamps_++, faulty_ % 2)))
      co_return patina::unexpected(Unreachable{"no answer came"});
    co_return store.timestamp_now();
  }

  Task<Result<Answer, Unreachable>> call(Request request) override {
    REQUIRE(wire.requests().size() < 3000);  // stops a collector that sends requests for ever
    Collect* const page = std::get_if<Collect>(&request);
    if (page != nullptr) {
      page->limit = std::min(page->limit, rows_per_page_);
      check_order(*page);
    }
    auto answer = co_await wire.call(request);
    if (page == nullptr || !answer.has_value()) co_return answer;
    auto& told = std::get<Collect::Answer>(*answer);
    removed_ += told.removed;
    if (page->step == Collect::Step::close) {
      if (closes_in_two_pages_ && page->begin.empty()) told.next = "m";
      is_closed_ = is_closed_ || !told.next;
    }
    co_return answer;
  }

  void collect() {
    Kinds kinds;
    for (std::size_t kind = 1; kind < left_lock_words.size(); ++kind)
      kinds.emplace_back(left_lock_words[kind], has(static_cast<LeftLock>(kind)));
    collector_reach.count(fault_words[static_cast<std::size_t>(fault_)], kinds);
    step(numbered("collect with a limit of ", static_cast<std::uint64_t>(limit_.count())) +
         numbered(" ms, ", rows_per_page_) + " rows a page, and " +
         fault_words[static_cast<std::size_t>(fault_)]);
    wire.on_request = [this](const Request&, int number) { return fate_of(number); };
    const milliseconds began = now();
    const auto result = run(subject::collect_garbage(*this, safepoint_, limit_));
    const auto waited_ms = (now() - began).count();
    if (result.has_value()) return check_rows(*result);

    // The collector may give up with Unreachable only after it has waited `limit` for a lock, or
    // has resent an unanswered request for that long.
    step_about("client.patience", "the collector answers Unreachable");
    check(has(LeftLock::lasting) || (fault_ == Fault::lasting_outage && is_down()),
          "it gives up only if a lock or an outage lasts for its whole limit");
    const auto limit_ms = limit_.count();
    REQUIRE(waited_ms >= limit_ms - 300);  // the collector may skip its last backoff
    REQUIRE(waited_ms <= 5 * limit_ms + 1000);
  }

 private:
  static bool is_among_two(std::size_t number, std::size_t first) {
    return number == first || number == first + 1;
  }

  static std::string key_of(std::size_t index) { return numbered("k", index); }

  bool has(LeftLock lock) const { return std::ranges::count(locks_, lock) > 0; }

  void serve(const Request& request) { REQUIRE(store.execute_now(request).has_value()); }

  void put(const std::string& key, const char* value) {
    serve(Prewrite{store.timestamp_now(), key, {{LockKind::put, key, value}}, 0, true});
  }

  // Leaves a transaction's lock on key number `index`. The transaction's primary key sorts before
  // or after all other keys. If the transaction has committed, its primary key is then overwritten,
  // which turns its commit record into garbage. A collector that removes this record before it
  // resolves the lock can no longer find out that the transaction has committed.
  void leave_lock(std::size_t index, std::uint64_t ttl_ms) {
    const LeftLock lock = locks_[index];
    const std::string key = key_of(index);
    const std::string primary = numbered(index % 2 == 0 ? "a" : "z", index);
    const Timestamp start = store.timestamp_now();
    step(key + " has two versions, and " + left_lock_words[static_cast<std::size_t>(lock)]);
    if (lock == LeftLock::none) return;
    Prewrite request{start, primary, {{LockKind::put, key, "locked"}}, ttl_ms};
    if (lock == LeftLock::held) {
      patina::storage::Batch batch;
      batch.put(Family::lock, encode_key(key),
                encode(Lock{LockKind::erase, key, start, ttl_ms, newest, {}}));
      REQUIRE(engine.set_up(batch).has_value());
      return;
    }
    if (lock == LeftLock::committed || index % 2 == 0)
      request.mutations.push_back({LockKind::put, primary, "locked"});
    serve(request);
    if (lock == LeftLock::rolled_back) serve(Rollback{start, {primary}});
    if (lock != LeftLock::committed) return;
    serve(Commit{start, store.timestamp_now(), {primary}});
    put(primary, "new");
  }

  void leave_rows() {
    for (std::size_t index = 0; index < locks_.size(); ++index) {
      put(key_of(index), "old");
      put(key_of(index), "new");
      std::uint64_t ttl_ms = 3'600'000;
      if (locks_[index] == LeftLock::dead || locks_[index] == LeftLock::held) ttl_ms = 0;
      if (locks_[index] == LeftLock::expiring) ttl_ms = 100;
      if (locks_[index] != LeftLock::young) leave_lock(index, ttl_ms);
    }
    run(patina::sleep_for(milliseconds(2)));
    safepoint_ = store.timestamp_now();
    for (std::size_t index = 0; index < locks_.size(); ++index)
      if (locks_[index] == LeftLock::young) leave_lock(index, 3'600'000);
  }

  bool is_down() {
    if (!outage_began_) return false;
    const milliseconds lasts = limit_ >= milliseconds(20'000) ? limit_ * 3 / 4 : limit_ / 4;
    return fault_ == Fault::lasting_outage || now() < *outage_began_ + lasts;
  }

  Wire::Fate fate_of(int number) {
    const auto sent = static_cast<std::size_t>(number);
    const bool is_outage = fault_ == Fault::outage || fault_ == Fault::lasting_outage;
    if (is_outage && sent == faulty_) outage_began_ = now();
    if (is_down()) return Wire::lose_request;
    if (!is_among_two(sent, faulty_)) return Wire::arrives;
    if (fault_ == Fault::lost_request) return Wire::lose_request;
    return fault_ == Fault::lost_answer ? Wire::lose_answer : Wire::arrives;
  }

  bool has_old_lock() const {
    const auto view = engine.peek();
    const auto cursor = view->cursor(Family::lock);
    for (cursor->seek(""); cursor->is_valid(); cursor->next())
      if (decode_lock(cursor->value()).value().start <= safepoint_) return true;
    return false;
  }

  // Checks the order of the steps. First `close` forbids reads before the safepoint. Then all old
  // locks are resolved (task 4e), and only then `remove` deletes old versions.
  void check_order(const Collect& page) const {
    REQUIRE_ABOUT("mvcc.safepoint", page.safepoint == safepoint_);
    if (page.step == Collect::Step::close) return;
    check(is_closed_, "mvcc.safepoint",
          "the last page of `close` is answered before the next step");
    if (page.step == Collect::Step::remove)
      check(!has_old_lock(), "mvcc.locks-first", "no old lock is left when `remove` is asked for");
  }

  void check_rows(std::uint64_t result) {
    step_about("mvcc.collect-pages", numbered("the collector answers ", result));
    const std::uint64_t sum_of_answered_pages = removed_;
    REQUIRE(result == sum_of_answered_pages);
    check(!has(LeftLock::lasting), "client.alive", "a live transaction keeps its lock");
    const auto view = engine.peek();
    for (std::size_t index = 0; index < locks_.size(); ++index) {
      const std::string key = key_of(index);
      step_about("mvcc.locks-first", "look at " + key);
      REQUIRE(lock_on(*view, key).has_value() == (locks_[index] == LeftLock::young));
      const std::string expected = locks_[index] == LeftLock::committed ? "locked" : "new";
      REQUIRE(patina::mvcc::read(*view, Get{key, safepoint_, {}}).value == expected);
      REQUIRE_ABOUT("mvcc.collect-removes", versions_since(*view, key, Timestamp()).size() == 1);
    }
  }

  std::array<LeftLock, 3> locks_{};
  Fault fault_ = Fault::none;
  std::size_t faulty_ = 0;  // the number of the first request that the fault affects
  std::uint64_t rows_per_page_ = 0;
  bool closes_in_two_pages_ = false;
  milliseconds limit_{};
  Timestamp safepoint_;
  std::optional<milliseconds> outage_began_;
  std::size_t timestamps_ = 0;
  bool is_closed_ = false;
  std::uint64_t removed_ = 0;
};

}  // namespace

void check_gc_run(Dice& dice) { GcRunModel(dice).collect(); }

}  // namespace testkit::mvcc
