// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4e: a client that meets hundreds of locks, the same obstacle hundreds of times, or any mix of
// locks and lost messages.
#include <testkit/channel.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/contended_world.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/subject_transact.hpp>
#include <testkit/sequences.hpp>

using namespace testkit;
using namespace patina::mvcc;
using namespace std::chrono_literals;

TEST_CASE("4e.61 A reader asks once about each of many transactions", "[4e.61]") {
  Dice dice(seed());
  for (const int count : {1, 2, 3, 9, 40, 70}) {
    MvccWorld world;
    const int keys = count < 9 ? 250 / count : 2 + 60 / count;
    step(numbered("scan past ", count) + numbered(" transactions with locks: ", keys));
    std::size_t visible = 0;
    for (int i = 0; i < count; ++i) {
      const bool is_live = count == 70 || (count > 1 && dice.one_in(3));
      Prewrite theirs{world.store.timestamp_now(), numbered("0.", i), {}, is_live ? 1ULL << 40 : 0};
      for (int key = 0; key < keys; ++key)
        theirs.mutations.push_back({LockKind::put, std::to_string(key) + numbered(".", i), "x"});
      REQUIRE(world.store.execute_now(theirs).has_value());
      if (is_live || dice.one_in(2)) continue;
      const Commit commit{theirs.start, world.store.timestamp_now(), {theirs.primary}};
      REQUIRE(world.store.execute_now(commit).has_value());
      visible += theirs.mutations.size();
    }
    world.run(patina::sleep_for(1s));
    world.wire.on_request = [&](const Request&, int number) {
      REQUIRE(number <= 3 * count);
      return Wire::arrives;
    };
    auto reader = world.run(subject::Transaction::begin(world.wire)).value();
    REQUIRE_ABOUT("client.atomic", world.run(reader.scan(Range())).value().size() == visible);
    REQUIRE(world.wire.count<CheckStatus>() <= count);
  }
}

// Coverage: records which of these operations the random tests run in which kinds of state
// (testkit/reach.hpp). ContendedWorld::kinds() and ClientModel::count() define the kinds. settle()
// is not listed, because test 4e.43 covers it.
static const Reach reach("4e",
                         {"put or erase", "rollback", "get", "scan", "scan backwards", "commit",
                          "drop a commit", "transact"},
                         // These two operations send no request, so the state of the network does
                         // not apply.
                         {{"put or erase", "lossy network"},
                          {"put or erase", "silent network"},
                          {"rollback", "lossy network"},
                          {"rollback", "silent network"}});

struct ClientModel : ContendedWorld {
  TransactionOptions options{900ms, patience};
  std::optional<subject::Transaction> transaction;
  Rows snapshot;
  Rows written;

  explicit ClientModel(Dice& dice) {
    if (dice.one_in(2)) options.background = &executor;
    if (options.background != nullptr) step("commits may finish in the background");
    begin();
  }

  void begin() {
    mark_start();
    transaction = run(subject::Transaction::begin(wire, options)).value();
    snapshot = committed;
    written.clear();
  }

  void count(const char* call, const Keys& keys) {
    reach.count(call, kinds(keys));
    reach.count(call, Kinds{{"own writes", !written.empty()},
                            {"background", options.background != nullptr}});
  }

  // What a read of `key` must return: this transaction's own write if there is one, and otherwise
  // the value at the transaction's start.
  std::optional<std::string> seen(const std::string& key) {
    return written.contains(key) ? written[key] : snapshot[key];
  }

  void write(Dice& dice) {
    const Rows writes = draw_writes(dice);
    step(show(writes));
    count("put or erase", keys_of(writes));
    for (const auto& [key, value] : writes) {
      value ? transaction->put(key, *value) : transaction->erase(key);
      written[key] = value;
    }
  }

  void roll_back(Dice& dice) {
    if (written.empty()) write(dice);
    step("rollback, which forgets the writes");
    count("rollback", keys_of(written));
    transaction->rollback();
    written.clear();
  }

  // A request "that gets no answer is sent again for `options.patience`, a read too; after that,
  // get() and scan() give Unreachable".
  void check_answered(bool is_answered) const {
    check(is_answered || is_silent, "client.progress", "the call ends with an answer");
  }

  void get(Dice& dice) {
    const std::string key = draw_key(dice);
    begin_call(dice);
    step_about("client.snapshot", "get " + key);
    count("get", {key});
    const auto value = run(transaction->get(key));
    check_answered(value.has_value());
    if (value.has_value()) REQUIRE(*value == seen(key));
    end_call();
  }

  void scan(Dice& dice) {
    Range range(dice.one_in(3) ? "b" : "");
    if (dice.one_in(3)) range.end = "c";
    if (dice.one_in(2)) range.limit = 1 + dice.below(2);
    range.is_backward = dice.one_in(2);
    begin_call(dice);
    step_about("client.snapshot", "scan [" + range.begin + ", " + range.end.value_or("") +
                                      numbered("), limit ", range.limit) +
                                      (range.is_backward ? ", backwards" : ""));
    Keys keys;
    std::vector<Pair> expected;
    for (const char* const letter : {"a", "b", "c"}) {
      const std::string key = letter;
      if (key < range.begin || key == range.end) continue;
      keys.push_back(key);
      if (seen(key)) expected.push_back({key, *seen(key)});
    }
    if (range.is_backward) std::reverse(expected.begin(), expected.end());
    expected.resize(std::min(expected.size(), range.limit));
    count(range.is_backward ? "scan backwards" : "scan", keys);
    const auto pairs = run(transaction->scan(range));
    check_answered(pairs.has_value());
    check(!pairs.has_value() || *pairs == expected, "it gives the snapshot with the own writes");
    end_call();
  }

  void commit(Dice& dice) {
    if (written.empty()) write(dice);
    if (dice.one_in(2)) lock(dice);
    const bool is_dropped = dice.one_in(3);
    begin_call(dice);
    count(is_dropped ? "drop a commit" : "commit", keys_of(written));
    const std::optional<TransactionOutcome> outcome =
        is_dropped ? drop_commit(dice) : await_commit();
    transaction.reset();
    end_call(written, outcome);
    step("begin again");
    begin();
  }

  std::optional<TransactionOutcome> drop_commit(Dice& dice) {
    const std::size_t answers = dice.below(4);
    step(numbered("commit, and drop the task after so many answers: ", answers));
    wire.delay = 10ms;
    const auto task = executor.spawn(transaction->commit());
    run(patina::sleep_for(5ms + static_cast<int>(answers) * wire.delay));
    wire.delay = 0ms;
    return std::nullopt;
  }

  // The contract: a transaction that meets the lock of a younger transaction waits. If it meets the
  // lock of an older transaction, it aborts with a conflict. Locks of dead clients are resolved.
  std::optional<TransactionOutcome> await_commit() {
    step_about("client.progress", "commit");
    const Obstacles found = obstacles(written, transaction->start());
    const auto begun = now();
    const TransactionOutcome outcome = run(transaction->commit());
    check_answered(outcome.kind != TransactionOutcome::undetermined);
    check(!found.is_changed || outcome.kind != TransactionOutcome::committed,
          "client.no-lost-update", "it does not commit over a commit since its start");
    if (is_silent) return outcome;
    if (!found.is_changed && !found.has_older_lock && !found.has_lasting_lock)
      REQUIRE(outcome.kind == TransactionOutcome::committed);
    check(found.has_younger_lock || now() - begun < patience / 2, "client.no-circle",
          "a commit waits only for the lock of a younger transaction");
    return outcome;
  }

  void transact(Dice& dice) {
    if (dice.one_in(2)) lock(dice);
    const Rows writes = draw_writes(dice);
    const std::string& read_key = writes.begin()->first;
    begin_call(dice);
    step_about("client.progress", "meanwhile, transact: get " + read_key + ", " + show(writes));
    count("transact", keys_of(writes));
    const bool may_give_up = is_silent || obstacles(writes, newest).has_lasting_lock;
    const auto body = [&](subject::Transaction& it) -> subject::Transaction::Served<void> {
      const auto read = co_await it.get(read_key);
      if (!read.has_value()) co_return patina::unexpected(read.error());
      check(*read == committed[read_key], "client.snapshot", "the body reads the newest value");
      for (const auto& [key, value] : writes) value ? it.put(key, *value) : it.erase(key);
      co_return {};
    };
    const auto result = run(subject::transact(wire, body, options));
    // The contract says that "nothing has happened" if transact() returns Unreachable, even if
    // `body` returned that error. A conflict writes nothing either, so the model treats both alike.
    const auto outcome = result.has_value() ? *result : TransactionOutcome::conflict_on("");
    check_answered(result.has_value() && outcome.kind != TransactionOutcome::undetermined);
    if (!may_give_up) REQUIRE(outcome.kind == TransactionOutcome::committed);
    end_call(writes, outcome);
  }
};

TEST_CASE("4e.62 A client stays alive and tries again for as long as it has patience", "[4e.62]") {
  for (const std::string obstacle :
       {"lost Get", "lost Prewrite", "lost Commit", "reader", "writer", "lock"}) {
    step("with an hour of patience, meet this 300 times: a " + obstacle);
    MvccWorld world;
    int met = 0, runs = 0;
    const auto meets = [&](const char* it) { return obstacle == it && ++met <= 300; };
    world.wire.on_request = [&](const Request& request, int) {
      const Timestamp now = world.store.timestamp_now();
      bool is_lost = std::holds_alternative<Get>(request) && meets("lost Get");
      if (std::holds_alternative<Prewrite>(request)) {
        const Prewrite theirs{now, "k", {{LockKind::put, "k", "x"}}, 80'000, obstacle == "writer"};
        if (meets("writer") || (met == 0 && meets("lock")))
          REQUIRE(world.store.execute_now(theirs).has_value());
        is_lost = meets("lost Prewrite");
      } else if (const auto* commit = std::get_if<Commit>(&request)) {
        const CheckStatus asked{"k", commit->start, meets("reader") ? now : Timestamp{}, now};
        // Checking the status rolls the transaction back if its lock has expired.
        REQUIRE(world.store.execute_now(asked).has_value());
        is_lost = meets("lost Commit");
      }
      return is_lost ? Wire::lose_request : Wire::arrives;
    };
    const auto body = [&](subject::Transaction& it) -> subject::Transaction::Served<void> {
      ++runs;
      const auto value = co_await it.get("k");
      if (!value.has_value()) co_return patina::unexpected(value.error());
      it.put("k", "mine");
      co_return {};
    };
    const auto outcome = world.run(subject::transact(world.wire, body, {600ms, 1h}));
    REQUIRE(outcome.has_value());
    REQUIRE(outcome->kind == TransactionOutcome::committed);
    // A resent Prewrite may keep its old time to live, so its lock may be expired on arrival.
    // transact() then runs `body` again, so do not count the runs for those two obstacles.
    if (obstacle != "writer" && obstacle != "lost Prewrite") REQUIRE(runs == 1);
  }
  if (broken_rules() > 0) return;
  using M = ClientModel;
  check_sequences<M>({&M::lock, &M::lock, &M::decide, &M::wait, &M::write, &M::get, &M::scan,
                      &M::roll_back, &M::commit, &M::transact},
                     5000);
}
