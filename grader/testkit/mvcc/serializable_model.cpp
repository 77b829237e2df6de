// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/serializable_model.hpp>

#include <patina/mvcc/client.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/drawn_turns.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/other_writers.hpp>
#include <testkit/mvcc/spoken.hpp>
#include <testkit/mvcc/subject_serializable.hpp>

#include <array>

namespace testkit::mvcc {
namespace {

using namespace patina::mvcc;

const Reach serializable_reach("4i service",
                               {"Get", "Scan", "Commit", "early Commit", "Commit with a loss"});

class SerializableModel : TracedWorld {
 public:
  explicit SerializableModel(Dice& dice) {
    wire.is_divided = false;
    std::string present;
    for (const std::string& key : keys_) {
      if (!dice.one_in(2)) continue;
      others_.commit_write({LockKind::put, key, "old"});
      present += " \"" + printable(key) + "\"";
    }
    step(present.empty() ? "the store is empty" : "the store has the keys" + present);
    begin();
  }

  void get(Dice& dice) {
    if (!prewrite_) get_key(draw_key(dice));
  }

  // Sometimes reads up to 131 keys, to overflow a read set of a fixed size.
  void get_many(Dice& dice) {
    if (prewrite_ || !dice.one_in(8)) return get(dice);
    const std::size_t count = 1 + dice.size(130);
    step(numbered("the transaction reads ", count) + " missing keys: m0, m1 and so on");
    wire.is_traced = false;
    for (std::size_t i = 0; i < count; ++i) {
      const std::string key = numbered("m", i);
      REQUIRE(run(service_.call(Get{key, start_, others_.older_starts()})).has_value());
      reads_.push_back({key, key + '\0'});
    }
    wire.is_traced = true;
  }

  // Scans a range. The whole range counts as read, including the keys that do not exist. But if the
  // answer says that more rows follow, the range that was read ends at the answer's last row.
  void scan(Dice& dice) {
    if (prewrite_) return;
    DrawnRange range{draw_key(dice), draw_key(dice)};
    if (*range.end < range.begin) std::swap(range.begin, *range.end);
    if (dice.one_in(3)) range.end.reset();
    Scan scan{range.begin, range.end, start_, 100, dice.one_in(2), {}};
    if (dice.one_in(2)) scan.limit = 1 + dice.below(2);
    step("the transaction scans " + range.show() + numbered(", limit ", scan.limit) +
         (scan.is_backward ? ", backwards" : ""));
    serializable_reach.count("Scan", others_.effect_on(reads_));
    const Scan::Answer page = read_past_locks(scan);
    if (page.has_more && scan.is_backward) range.begin = page.rows.back().key;
    if (page.has_more && !scan.is_backward) range.end = page.rows.back().key + '\0';
    reads_.push_back(range);
  }

  // Lets another transaction write a key, often at an edge of a range that was read.
  void write(Dice& dice) {
    std::string key = draw_key(dice);
    if (!reads_.empty() && dice.one_in(2)) {
      const DrawnRange& read = reads_[dice.below(reads_.size())];
      key = dice.one_in(4) ? read.end.value_or("z") : read.begin;
    }
    if (!prewrite_ || std::ranges::count(keys_of(*prewrite_), key) == 0) others_.write(key, dice);
  }

  void decide(Dice& dice) { others_.decide(dice); }

  void commit(Dice& dice) {
    if (reads_.empty() || (!prewrite_ && !lock_own_keys(dice))) return;
    const Timestamp just_before = store.timestamp_now();
    const Commit request{start_, store.timestamp_now(), {prewrite_->primary}};
    const OtherWriters::Effect effect = others_.effect_on(reads_);
    const bool is_early = dice.one_in(4);
    if (is_early) {
      step("a reader passes the transaction's lock, so the next Commit is too early");
      const Timestamp reader = store.timestamp_now();
      REQUIRE(store.execute_now(CheckStatus{request.keys[0], start_, reader, reader}).has_value());
    } else if (const std::string key = draw_key(dice); dice.one_in(3) && is_free(key)) {
      step("after the commit timestamp is taken, another transaction commits a put of \"" +
           printable(key) + "\"");
      others_.commit_write({LockKind::put, key, "late" + to_string(request.commit)});
    }
    const std::size_t lost = !is_early && dice.one_in(3) ? 1 + dice.below(6) : 0;
    serializable_reach.count(is_early   ? "early Commit"
                             : lost > 0 ? "Commit with a loss"
                                        : "Commit",
                             effect);
    const Commit::Outcome outcome = send_commit(request, effect, lost, dice);
    if (outcome == Commit::Outcome::too_early && is_early) return;
    check_outcome(request, outcome, just_before);
    if (dice.one_in(3)) {
      step_about("serial.final", "the same Commit is sent again");
      REQUIRE(std::get<Commit::Answer>(run(service_.call(request)).value()).outcome == outcome);
    }
    end(outcome == Commit::Outcome::committed ? std::optional(request.commit) : std::nullopt);
  }

  void compare() const {}  // only a Commit has something to check

  void finish(Dice& dice) {
    commit(dice);
    if (prewrite_ && broken_rules() == 0) commit(dice);
  }

 private:
  void begin() {
    start_ = others_.begin();
    step("transaction " + moment_of(start_) + " begins");
  }

  void end(std::optional<Timestamp> committed) {
    REQUIRE(store.execute_now(Resolve{start_, committed, keys_of(*prewrite_)}).has_value());
    for (const Mutation& mutation : prewrite_->mutations)
      if (committed) others_.note_commit(mutation);
    others_.end();
    prewrite_.reset();
    reads_.clear();
    begin();
  }

  std::string draw_key(Dice& dice) const { return keys_[dice.below(keys_.size())]; }

  bool is_free(const std::string& key) const {
    return !others_.has_touched(key) && std::ranges::count(keys_of(*prewrite_), key) == 0;
  }

  void get_key(const std::string& key) {
    step("the transaction reads \"" + printable(key) + "\"");
    serializable_reach.count("Get", others_.effect_on(reads_));
    static_cast<void>(read_past_locks(Get{key, start_, {}}));
    reads_.push_back({key, key + '\0'});
  }

  // Sends a read. If locks block it, sends it again with the older transactions in `passes`, as a
  // Transaction does.
  template <class Read>
  typename Read::Answer read_past_locks(Read read) {
    auto answer = std::get<typename Read::Answer>(run(service_.call(read)).value());
    if (blockers_of(answer).empty()) return answer;
    read.passes = others_.older_starts();
    return std::get<typename Read::Answer>(run(service_.call(read)).value());
  }

  // Prewrites the transaction's keys. The request may set `is_whole`, which lets the store commit
  // in one phase, without validating the transaction's reads. This transaction has read something,
  // so the service must clear that flag.
  bool lock_own_keys(Dice& dice) {
    const std::string value = "own" + to_string(start_);
    Prewrite request{start_, "w", {{LockKind::put, "w", value}}, 3'600'000, dice.one_in(2)};
    if (others_.has_touched("w")) return false;
    if (const std::string key = draw_key(dice); dice.one_in(2) && !others_.has_touched(key)) {
      request.mutations.push_back({LockKind::put, key, value});
      if (dice.one_in(2)) request.primary = key;
    }
    step_about("serial.no-skew", "the transaction prewrites, with the primary key \"" +
                                     printable(request.primary) + "\"");
    REQUIRE(std::get<Prewrite::Answer>(run(service_.call(request)).value()) == Prewrite::Answer{});
    prewrite_ = request;
    return true;
  }

  // One request or its answer may be lost. After Unreachable the client sends its Commit again.
  Commit::Outcome send_commit(const Commit& request, const OtherWriters::Effect& effect,
                              std::size_t lost, Dice& dice) {
    const Wire::Fate fault = dice.one_in(2) ? Wire::lose_answer : Wire::lose_request;
    std::size_t sent = 0;
    wire.on_request = [&](const Request&, int) {
      REQUIRE(sent < 5000);  // stops a service that sends requests for ever
      return ++sent == lost ? fault : Wire::arrives;
    };
    step("the transaction commits at " + moment_of(request.commit));
    const int commits_before = wire.count<Commit>();
    const auto began = now();
    auto answer = run(service_.call(request));
    const bool has_loss = lost > 0 && sent >= lost;
    if (!answer.has_value() && has_loss) answer = run(service_.call(request));
    wire.on_request = nullptr;
    REQUIRE(answer.has_value());
    const Commit::Outcome outcome = std::get<Commit::Answer>(*answer).outcome;

    // The service may forward the Commit only if no other transaction has changed a key that was
    // read. If such a key is locked by a younger transaction, this transaction waits. If it is
    // locked by an older transaction, this transaction aborts.
    if (effect.changed) {
      step_about("serial.no-skew", "the transaction has read \"" + printable(*effect.changed) +
                                       "\", which has changed");
      REQUIRE(outcome == Commit::Outcome::rolled_back);
      check(wire.count<Commit>() == commits_before, "the Commit is not sent on");
    } else if (effect.has_older_lock) {
      step_about("client.no-circle", "an older transaction's lock stays in the way of a read");
      REQUIRE(outcome == Commit::Outcome::rolled_back);
      const auto waited_ms = (now() - began).count();
      if (!has_loss) REQUIRE(waited_ms < 1000);
    } else if (!effect.is_rewritten && !has_loss) {
      step_about("serial.no-false-alarm", "nothing that it has read was changed before its commit");
      REQUIRE(outcome != Commit::Outcome::rolled_back);
    }
    return outcome;
  }

  // Checks that the primary key has the outcome that the service has reported. If the transaction
  // has committed, also checks that its reads stay valid: no other transaction that holds a lock on
  // one of the keys that it read can still commit at an earlier timestamp.
  void check_outcome(const Commit& request, Commit::Outcome outcome, Timestamp just_before) {
    const Timestamp fresh = store.timestamp_now();
    const Answer stored =
        store.execute_now(CheckStatus{request.keys[0], start_, {}, fresh}).value();
    const CheckStatus::State primary_state = std::get<CheckStatus::Answer>(stored).state;
    step_about("serial.final", "the primary key has the outcome that the service has told");
    if (outcome == Commit::Outcome::rolled_back) {
      REQUIRE(primary_state == CheckStatus::State::rolled_back);
      return;
    }
    REQUIRE(outcome == Commit::Outcome::committed);
    REQUIRE(primary_state == CheckStatus::State::committed);
    check(!others_.can_commit_on(reads_, just_before), "serial.in-doubt",
          "no transaction with a lock on a read key can still commit before this one");
  }

  const std::array<std::string, 6> keys_ = {"", "a", "b", std::string("b\0", 2), "c", "\xff"};
  subject::Serializable service_{wire};
  OtherWriters others_{store};
  Timestamp start_;
  OtherWriters::Reads reads_;
  std::optional<Prewrite> prewrite_;  // empty until the transaction has locked its keys
};

}  // namespace

void check_serializable(Dice& dice) {
  using M = SerializableModel;
  play_turns<M>(dice,
                {&M::get, &M::scan, &M::write, &M::commit, &M::decide, &M::get_many, &M::write,
                 &M::scan, &M::write},
                10);
}

}  // namespace testkit::mvcc
