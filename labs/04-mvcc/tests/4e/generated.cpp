// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4e: random sequences of calls on two transactions, with up to hundreds of keys.
#include <testkit/catch.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/print.hpp>
#include <testkit/mvcc/subject.hpp>
#include <testkit/sequences.hpp>

using namespace testkit;
using namespace patina::mvcc;
using testkit::mvcc::printable;

struct SnapshotModel : MvccWorld {
  using Rows = std::map<std::string, std::optional<std::string>>;
  struct Open {
    subject::Transaction transaction;
    Rows seen;
    Rows written = {};
    Rows by_others = {};  // writes that others have committed since this transaction began
  };
  Rows committed;
  Open own{begin(), {}}, other{begin(), {}};
  std::size_t values = 0, scanned_at = 0;

  // Begins a transaction and reads once. Until a transaction has read, another transaction's
  // one-phase commit may still get a timestamp before its start, which the model can't predict.
  subject::Transaction begin() {
    auto transaction = run(subject::Transaction::begin(wire)).value();
    REQUIRE(run(transaction.get("k")).has_value());
    return transaction;
  }
  static std::string drawn_key(Dice& dice) {
    const bool is_hot = dice.one_in(8);
    const std::size_t number = dice.below(is_hot ? 3 : 900);
    if (!is_hot && number == 0) return "";
    if (number == 899) return "\xff\xff";
    return numbered("k", number / 3) + std::array<std::string, 3>{"", {'\0'}, "é"}[number % 3];
  }
  void write(Dice& dice) {
    for (std::size_t left = 1 + dice.below(3); left > 0; --left) {
      const std::string key = drawn_key(dice);
      std::optional<std::string> value = dice.one_in(8) ? "" : numbered("v", ++values);
      if (dice.one_in(5)) value.reset();
      step(printable(value ? "put " + key + " = " + *value : "erase " + key));
      value ? own.transaction.put(key, *value) : own.transaction.erase(key);
      own.seen[key] = own.written[key] = value;
    }
  }
  void get(Dice& dice) {
    const std::string key = drawn_key(dice);
    step("get " + printable(key));
    REQUIRE(run(own.transaction.get(key)).value() == own.seen[key]);
  }
  void scan(Dice& dice) {
    if (std::exchange(scanned_at, values) == values && !dice.one_in(20)) return;
    Range range(dice.one_in(2) ? "" : drawn_key(dice));
    if (dice.one_in(3)) range.end = drawn_key(dice);
    if (dice.one_in(2)) range.limit = dice.size(600);
    range.is_backward = dice.one_in(2);
    if (range.end && *range.end < range.begin && !dice.one_in(4))
      std::swap(range.begin, *range.end);
    if (range.end) range.begin = std::min(range.begin, *range.end);
    if (dice.one_in(10)) range.limit = Range::no_limit - 1;
    step("scan [" + printable(range.begin + ", " + range.end.value_or("")) +
         numbered("), limit ", range.limit) + (range.is_backward ? ", backwards" : ""));
    std::vector<Pair> rows;
    for (const auto& [key, value] : own.seen)
      if (value && key >= range.begin && (!range.end || key < *range.end))
        rows.push_back({key, *value});
    if (range.is_backward) std::reverse(rows.begin(), rows.end());
    rows.resize(std::min(rows.size(), range.limit));
    check(run(own.transaction.scan(range)).value() == rows,
          "it gives the snapshot with the own writes");
  }
  void commit(Dice& dice) {
    wire.is_divided = dice.one_in(2);
    step("commit, and begin again");
    const std::size_t before = wire.requests().size();
    bool meets = false;
    for (const auto& [key, value] : own.written) meets = meets || own.by_others.contains(key);
    REQUIRE(run(own.transaction.commit()).kind ==
            (meets ? TransactionOutcome::conflict : TransactionOutcome::committed));
    if (!meets) REQUIRE(wire.requests().size() <= before + 4);
    check(locks() == 0, "client.cleans-up", "no lock stays after a commit");
    if (own.written.empty() && own.by_others.empty()) {
      own.transaction = begin();
      return;
    }
    for (const auto& [key, value] : own.written)
      if (!meets) committed[key] = other.by_others[key] = value;
    own = {begin(), committed};
  }
  void change(Dice&) {
    step("go on with the other transaction");
    std::swap(own, other);
  }
  void compare() const {}
};

TEST_CASE("4e.60 In any sequence of calls, a transaction sees its snapshot and its writes",
          "[4e.60]") {
  using M = SnapshotModel;
  check_sequences<M>({&M::write, &M::get, &M::scan, &M::commit, &M::change}, 5000);
}
