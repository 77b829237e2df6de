// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/async_client_model.hpp>

#include <testkit/mvcc/async_fate.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/drawn_turns.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/spoken.hpp>
#include <testkit/mvcc/subject_async.hpp>

#include <algorithm>
#include <array>

namespace testkit::mvcc {
namespace {

using namespace patina::mvcc;
using std::chrono::milliseconds;

const Reach async_client_reach("4h client", {"Prewrite", "CheckStatus", "Rollback"});

class AsyncClientModel : TracedWorld {
 public:
  explicit AsyncClientModel(Dice& dice) { begin(dice); }

  // Locks or commits one more key directly in the store, as a request still in flight would.
  void advance_key(Dice& dice) {
    const Mutation& mutation = whole_.mutations[dice.below(whole_.mutations.size())];
    if (!fate_.committed) return lock_key(mutation, !dice.one_in(4));
    step("the lock on " + mutation.key + " becomes a record, if it is still there");
    serve(Resolve{whole_.start, fate_.committed, {mutation.key}});
  }

  void pass_time(Dice& dice) {
    if (dice.one_in(3)) {
      step("a heartbeat doubles the time to live of the primary lock, if there is one");
      serve(Heartbeat{whole_.primary, whole_.start, 2 * whole_.ttl_ms});
    }
    const bool is_primary_ttl = fate_.primary_lock && dice.one_in(2);
    const std::uint64_t age_ms =
        (is_primary_ttl ? fate_.primary_lock->ttl_ms : whole_.ttl_ms) + dice.below(2);
    if (age_ms <= age_now_ms()) return;
    step(numbered("time passes, until the transaction is ", age_ms) + " ms old");
    run(patina::sleep_for(milliseconds(age_ms - age_now_ms())));
  }

  void deliver_late(Dice&) {
    step("delayed requests arrive, and the background tasks run");
    wire.deliver_late();
    executor.run_until_stalled();
  }

  void begin_next(Dice& dice) {
    step("all keys get the outcome of the transaction");
    serve(Resolve{whole_.start, fate_.committed, keys()});
    if (!fate_.committed) serve(Rollback{whole_.start, keys()});
    serve(Resolve{rival_, std::nullopt, keys()});
    wire.deliver_late();
    run(patina::sleep_for(milliseconds(1)));
    begin(dice);
  }

  void prewrite(Dice& dice) {
    const AsyncFate before = fate_;
    const std::size_t sent = wire.requests().size();
    const auto answer = send("Prewrite", whole_, dice);
    for (std::size_t i = sent; i < wire.requests().size(); ++i) {
      const auto* const asked = std::get_if<Prewrite>(&wire.requests()[i]);
      if (asked != nullptr) check_request(*asked);
    }
    if (!answer) return;
    // By the contract, the answer has `committed` if all keys have async-commit locks. Otherwise
    // the service must pass on the store's answer.
    REQUIRE_ABOUT("async.all-locks", answer->committed == fate_.committed);
    if (fate_.committed) return check_background(before, dice);
    REQUIRE(answer->conflict.has_value() == (before.rollbacks > 0));
    if (!answer->conflict) REQUIRE(answer->blockers.size() == before.blocked);
  }

  void check_status(Dice& dice) {
    const AsyncFate before = fate_;
    const Timestamp fresh = store.timestamp_now();
    Timestamp promised = before.primary_lock ? before.primary_lock->min_commit : fresh;
    if (before.committed && dice.one_in(2)) promised = *before.committed;
    const Timestamp reader = std::array{Timestamp(), fresh, promised, promised - 1}[dice.below(4)];
    const CheckStatus asked{whole_.primary, whole_.start, reader, fresh, dice.one_in(2)};
    const bool was_overdue = is_overdue(before, asked);
    const auto status = send("CheckStatus", asked, dice);
    if (!status) return;
    using enum CheckStatus::State;
    const bool may_pass = reader != Timestamp() && status->min_commit > reader;
    if (status->state == live && before.primary_lock) {
      REQUIRE(status->ttl_ms == before.primary_lock->ttl_ms);
      if (may_pass) passed_ = std::max(passed_, reader);
      if (may_pass) return compare();
    }
    // By the contract, a committed transaction may be reported as `live` only if it commits after
    // the reader, which was handled above. A transaction must be rolled back if one of its keys has
    // no lock and its time to live is over.
    CheckStatus::State expected = before.primary_lock ? live : unknown;
    // A service may stop checking keys at the first missing or ordinary lock, and so miss a
    // rollback.
    const bool is_async = before.primary_lock && before.ordinary_locks + before.missing == 0;
    if (was_overdue || before.is_primary_rolled_back || (is_async && before.rollbacks > 0))
      expected = rolled_back;
    if (status->state == rolled_back && (before.rollbacks > 0 || is_overdue(before, asked)))
      expected = rolled_back;
    if (before.committed) expected = committed;
    REQUIRE(status->state == expected);
    if (expected == committed) REQUIRE(status->commit == *before.committed);
    if (expected == committed || expected == rolled_back) check_primary(before);
    if (expected == live && before.ordinary_locks > 0 && before.missing == 0 &&
        reader != Timestamp())
      REQUIRE_ABOUT("async.two-phases", status->min_commit > reader);
  }

  // Sends a Rollback of the primary key. If all async-commit locks exist, the transaction is
  // already committed, and the answer must say so. Otherwise the transaction must never commit
  // afterwards.
  void roll_back(Dice& dice) {
    const AsyncFate before = fate_;
    const auto answer = send("Rollback", Rollback{whole_.start, {whole_.primary}}, dice);
    if (!answer) return;
    REQUIRE(answer->committed == before.committed);
    check_primary(before);
  }

  void compare() {
    const AsyncFate before = std::exchange(fate_, fate_of(*engine.peek(), whole_));
    check(!fate_.has_two_timestamps && (!before.committed || fate_.committed == before.committed),
          "a committed transaction stays committed, at one timestamp");
    check(!fate_.committed || fate_.rollbacks == 0,
          "no key of a committed transaction is rolled back");
    if (fate_.committed) REQUIRE_ABOUT("async.behind-reads", *fate_.committed > passed_);
  }

  void finish(Dice& dice) { check_status(dice); }

 private:
  void begin(Dice& dice) {
    const std::size_t keys_max = subject::AsyncCommits::keys_max;
    const std::size_t count = dice.below(60) == 30 ? keys_max + dice.below(2) : 1 + dice.below(3);
    whole_ = {store.timestamp_now(), "", {}, dice.one_in(2) ? 300U : 4000U, !dice.one_in(8)};
    const std::size_t first = dice.below(count);
    for (std::size_t i = 0; i < count; ++i) {
      const std::string key = numbered("k", (first + i) % count);
      whole_.mutations.push_back(
          {i == 1 ? LockKind::erase : LockKind::put, key, i == 1 ? "" : "x"});
    }
    whole_.primary = whole_.mutations[dice.below(count)].key;
    is_async_ = whole_.is_whole && count <= keys_max;
    wire.is_divided = !dice.one_in(6);
    rival_ = store.timestamp_now();
    passed_ = Timestamp();
    step("transaction " + moment_of(whole_.start) + " writes" +
         (count > 3 ? numbered(" ", count) + " keys" : list_of(keys())) + ", has the primary key " +
         whole_.primary + numbered(", and ttl_ms ", whole_.ttl_ms));
    if (count <= 3) draw_keys(dice);
    fate_ = fate_of(*engine.peek(), whole_);
  }

  void draw_keys(Dice& dice) {
    enum Beginning {
      any_keys,
      all_async,
      ordinary_secondary,
      committed_secondary,
      rolled_back_secondary
    };
    const auto beginning = static_cast<Beginning>(dice.below(6) % 5);
    const std::vector<std::string> others = secondaries();
    const std::string odd = others.empty() ? "" : others[dice.below(others.size())];
    for (const Mutation& mutation : whole_.mutations) {
      if (beginning == any_keys)
        draw_key(mutation, dice.below(7));
      else if (beginning == rolled_back_secondary && mutation.key == odd)
        draw_key(mutation, 4);
      else
        lock_key(mutation, beginning != ordinary_secondary || mutation.key != odd);
    }
    const std::optional<Timestamp> committed = fate_of(*engine.peek(), whole_).committed;
    if (beginning != committed_secondary || others.empty() || !committed) return;
    step("the lock on " + odd + " becomes a record");
    serve(Resolve{whole_.start, committed, {odd}});
  }

  void draw_key(const Mutation& mutation, std::size_t roll) {
    if (roll >= 1 && roll <= 3) lock_key(mutation, roll != 3);
    if (roll == 4) {
      step("it is rolled back on " + mutation.key);
      serve(Rollback{whole_.start, {mutation.key}});
    } else if (roll == 5) {
      step("another transaction locks " + mutation.key);
      serve(Prewrite{rival_, mutation.key, {mutation}, 60'000});
    }
  }

  // Reads the key before locking it, so that each lock gets a different min_commit.
  void lock_key(const Mutation& mutation, bool is_in_time) {
    serve(Get{mutation.key, store.timestamp_now(), {}});
    Prewrite part{whole_.start, whole_.primary, {mutation}, whole_.ttl_ms};
    if (is_async_) part.secondaries = secondaries();
    part.max_commit = is_in_time ? newest : whole_.start;
    const Answer answer = store.execute_now(part).value();
    step(std::string(is_async_ && is_in_time ? "an async" : "an ordinary") + " Prewrite of " +
         mutation.key + " reaches the store: " + details_of(answer));
  }

  // Sends a request to the learner's service, sometimes with a fault. Returns nothing if the
  // service answers Unreachable.
  template <class Asked>
  std::optional<typename Asked::Answer> send(const char* name, const Asked& asked, Dice& dice) {
    static constexpr std::array faults = {Wire::lose_request, Wire::lose_answer, Wire::hold_back,
                                          Wire::arrive_twice};
    const Wire::Fate fault = faults[dice.below(faults.size())];
    const std::size_t faulty = dice.one_in(3) ? 1 + dice.below(3) : 0;
    std::size_t sent = 0;
    wire.on_request = [&](const Request&, int) { return ++sent == faulty ? fault : Wire::arrives; };
    step("your service gets " + details_of(Request(asked)).substr(0, 100) +
         numbered(", at the age of ", age_now_ms()) + " ms");
    async_client_reach.count(name, fate_);
    const auto answer = run(client_.call(asked));
    wire.on_request = nullptr;
    step(std::string("your service answers: ") +
         (answer.has_value() ? details_of(*answer) : "Unreachable"));
    compare();
    if (answer.has_value()) return std::get<typename Asked::Answer>(*answer);
    check(faulty != 0 && sent >= faulty, "if the store answers all requests, so does the service");
    return std::nullopt;
  }

  // Checks a Prewrite that the service has sent. By the contract, a Prewrite that contains the
  // whole transaction and has at most keys_max keys must request an async commit. Its max_commit
  // must not be later than the expiry of its locks.
  void check_request(const Prewrite& sent) const {
    const RuleScope scope("async.two-phases");
    REQUIRE(sent.secondaries.has_value() == is_async_);
    if (!is_async_) return;
    REQUIRE(milliseconds_of(sent.max_commit) <= milliseconds_of(whole_.start) + whole_.ttl_ms);
    if (!std::ranges::is_permutation(*sent.secondaries, secondaries()))
      REQUIRE_ABOUT("async.status", *sent.secondaries == secondaries());
  }

  // Checks that the service's background tasks turn the locks into commit records.
  void check_background(const AsyncFate& before, Dice& dice) {
    if (before.committed || !dice.one_in(2)) return;
    step_about("async.all-locks", "half a second passes, in which the background tasks run");
    run(patina::sleep_for(milliseconds(500)));
    compare();
    check(fate_.commits == whole_.mutations.size(), "all locks have become records");
  }

  // Checks that the outcome which the service has reported is also stored on the primary key.
  void check_primary(const AsyncFate& before) const {
    check(before.committed ? fate_.is_primary_committed : fate_.is_primary_rolled_back,
          "the outcome that is told is also written to the primary key");
  }

  // Returns true iff the transaction has expired. The primary lock decides that, as heartbeats
  // extend only its time to live. Without that lock, the caller's `asked.is_overdue` decides.
  bool is_overdue(const AsyncFate& fate, const CheckStatus& asked) {
    return fate.primary_lock ? age_now_ms() > fate.primary_lock->ttl_ms : asked.is_overdue;
  }

  std::uint64_t age_now_ms() {
    return milliseconds_of(store.timestamp_now()) - milliseconds_of(whole_.start);
  }

  std::vector<std::string> keys() const { return keys_of(whole_); }

  std::vector<std::string> secondaries() const {
    std::vector<std::string> others = keys();
    std::erase(others, whole_.primary);
    return others;
  }

  void serve(const Request& request) { REQUIRE(store.execute_now(request).has_value()); }

  subject::AsyncCommits client_{wire, executor};
  Prewrite whole_;
  bool is_async_ = false;
  Timestamp rival_;
  Timestamp passed_;  // the latest reader that was allowed to read past the locks
  AsyncFate fate_;
};

}  // namespace

void check_async_client(Dice& dice) {
  using M = AsyncClientModel;
  play_turns<M>(dice,
                {&M::check_status, &M::prewrite, &M::roll_back, &M::advance_key, &M::pass_time,
                 &M::deliver_late, &M::begin_next, &M::prewrite, &M::roll_back, &M::check_status},
                5);
}

}  // namespace testkit::mvcc
