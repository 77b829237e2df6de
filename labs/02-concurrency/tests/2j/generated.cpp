// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2j: random sequences of calls on two collectors, in one thread.
#include <testkit/catch.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <patina/epoch.hpp>

using namespace testkit;

namespace {

using patina::Collector;

const Reach reach("2j Collector", {"pin", "drop", "repin", "defer", "flush", "destroy"},
                  {{"drop", "no guard"},
                   {"repin", "no guard"},
                   {"defer", "no guard"},
                   {"flush", "no guard"},
                   {"repin", "in a deferred call"},
                   {"destroy", "in a deferred call"},
                   {"destroy", "one guard"},
                   {"destroy", "several guards"}});

// A guard can't be moved into an optional. This wrapper lets emplace() construct the guard in
// place.
struct Pinned {
  explicit Pinned(Collector& collector) : guard(collector.pin()) {}

  Collector::Guard guard;
  // The first deferred call that this guard blocks; it blocks all later ones too.
  std::size_t first_held_back = SIZE_MAX;
  std::vector<std::size_t> unflushed;  // the calls that it has deferred since its last flush
};

// One collector with its guards. `guards_` has one extra slot, for the guard that a deferred call
// pins.
class Site {
 public:
  static constexpr std::size_t slots = 5;

  explicit Site(const char* name) : name_(name) {}
  Site(const Site&) = delete;
  Site& operator=(const Site&) = delete;
  ~Site() {
    is_silent_ = true;
    for (std::size_t slot = 0; slot < slots; ++slot)
      if (has(slot)) drop(slot);
    collector_.reset();
  }

  Kinds kinds() const {
    std::size_t guards = 0;
    for (const auto& guard : guards_) guards += guard ? 1 : 0;
    return {{"no guard", guards == 0},          {"one guard", guards == 1},
            {"several guards", guards > 1},     {"no call waits", waiting_ == 0},
            {"some calls wait", waiting_ > 0},  {"more than a bag waits", waiting_ > 64},
            {"in a deferred call", is_in_call_}};
  }

  bool has(std::size_t slot) const { return guards_[slot].has_value(); }
  void pin(std::size_t slot) {
    announce("pin", slot);
    guards_[slot].emplace(*address_);
    guards_[slot]->first_held_back = calls_.size();
  }
  void drop(std::size_t slot) {
    announce("drop", slot);
    guards_[slot]->first_held_back = SIZE_MAX;
    guards_[slot].reset();
  }
  void repin(std::size_t slot) {
    announce("repin", slot);
    guards_[slot]->first_held_back = SIZE_MAX;
    guards_[slot]->guard.repin();
    guards_[slot]->first_held_back = calls_.size();
  }
  void flush(std::size_t slot) {
    announce("flush", slot);
    for (const std::size_t call : std::exchange(guards_[slot]->unflushed, {}))
      calls_[call].is_handed_over = true;
    guards_[slot]->guard.flush();
  }
  void defer(std::size_t slot, std::size_t offspring) {
    announce("defer", slot, numbered(", call ", calls_.size()));
    guards_[slot]->unflushed.push_back(calls_.size());
    calls_.push_back({offspring});
    ++waiting_;
    guards_[slot]->guard.defer([this, call = calls_.size() - 1] { on_call(call); });
  }

  // flush() hands the guard's deferred calls to the collector, and runs calls that are due. One
  // flush may run only a few of the due calls, so this function flushes many times.
  void let_time_pass(bool keeps_guards) {
    step(name_ + (keeps_guards ? "again and again: repin all guards, and flush a new one"
                               : "drop all guards; again and again: flush a new one"));
    std::vector<std::size_t> due;
    for (std::size_t call = 0; call < calls_.size(); ++call)
      if (calls_[call].is_handed_over && !calls_[call].is_made) due.push_back(call);
    is_silent_ = true;
    for (std::size_t round = 0; round < 10 + due.size(); ++round) {
      for (std::size_t slot = 0; slot < slots; ++slot)
        if (has(slot)) keeps_guards ? repin(slot) : drop(slot);
      address_->pin().flush();
    }
    is_silent_ = false;
    for (const std::size_t call : due)
      if (!calls_[call].is_made)
        fail("lockfree.epoch-moves", call, " is made: it was flushed, and no guard holds it back");
  }

  void replace_collector() {
    for (std::size_t slot = 0; slot < slots; ++slot)
      if (has(slot)) drop(slot);
    step(name_ + "destroy the collector, and make a new one");
    reach.count("destroy", *this);
    collector_.reset();
    for (std::size_t call = 0; call < calls_.size(); ++call)
      if (!calls_[call].is_made) fail("lockfree.epoch-end", call, " is made by the destructor");
    calls_.clear();
    collector_.emplace();
  }

 private:
  struct Call {
    std::size_t offspring;  // the length of the chain of further calls that this call defers
    bool is_handed_over = false;
    bool is_made = false;
  };

  static void fail(const char* rule, std::size_t call, const char* sentence) {
    check(false, rule, numbered("call ", call) + sentence);
  }
  void announce(const char* operation, std::size_t slot, const std::string& more = "") const {
    if (!is_silent_) step(name_ + numbered("guard ", slot) + ": " + operation + more);
    reach.count(operation, *this);
  }

  void on_call(std::size_t call) {
    if (std::exchange(calls_[call].is_made, true))
      return fail("lockfree.epoch-safe", call, " is made only once");
    --waiting_;
    for (const auto& guard : guards_)
      if (guard && guard->first_held_back <= call)
        return fail("lockfree.epoch-safe", call, " waits for each guard that is older than it");
    if (calls_[call].offspring == 0 || is_in_call_) return;
    // The contract: "A deferred call may pin, defer and flush again."
    if (!is_silent_) step(name_ + numbered("call ", call) + " is made, and uses the collector");
    const std::size_t offspring = calls_[call].offspring - 1;
    is_in_call_ = true;
    pin(slots);
    defer(slots, offspring);
    if (offspring % 2 == 0) flush(slots);
    drop(slots);
    is_in_call_ = false;
  }

  std::string name_;
  std::vector<Call> calls_;
  std::size_t waiting_ = 0;
  bool is_in_call_ = false;
  bool is_silent_ = false;
  std::optional<Collector> collector_{std::in_place};
  Collector* address_ = &*collector_;  // stays valid while the destructor runs deferred calls
  std::optional<Pinned> guards_[slots + 1];
};

class Model {
 public:
  explicit Model(Dice& dice) : slots_(1 + dice.below(Site::slots)) {}

  void defer(Dice& dice) {
    const auto [site, slot] = choose_guard(dice);
    site->defer(slot, dice.one_in(10) ? 1 + dice.below(2) : 0);
  }
  void pin_or_drop(Dice& dice) {
    Site& site = choose_site(dice);
    const std::size_t slot = dice.below(slots_);
    site.has(slot) ? site.drop(slot) : site.pin(slot);
  }
  void repin(Dice& dice) {
    const auto [site, slot] = choose_guard(dice);
    site->repin(slot);
  }
  void flush(Dice& dice) {
    const auto [site, slot] = choose_guard(dice);
    site->flush(slot);
  }
  void let_time_pass(Dice& dice) {
    Site& site = choose_site(dice);
    if (dice.one_in(4)) site.let_time_pass(dice.one_in(2));
  }
  void replace_collector(Dice& dice) {
    Site& site = choose_site(dice);
    if (dice.one_in(6)) site.replace_collector();
  }
  void compare() const {}

 private:
  Site& choose_site(Dice& dice) { return dice.one_in(6) ? second_ : first_; }
  std::pair<Site*, std::size_t> choose_guard(Dice& dice) {
    Site& site = choose_site(dice);
    const std::size_t slot = dice.below(slots_);
    if (!site.has(slot)) site.pin(slot);
    return {&site, slot};
  }

  std::size_t slots_;
  Site first_{""};
  Site second_{"second collector: "};
};

// The contract: "While guards come and go, fewer than 1000 deferred calls wait."
void come_and_go(Dice& dice) {
  const std::size_t overlap = 1 + dice.below(2);
  const std::size_t calls_each = 1 + dice.size(32);
  const std::size_t idle_guards = dice.below(4);
  step(overlap == 1 ? "pin and drop one guard after the other"
                    : "pin each guard before the one before it is dropped");
  step(numbered("defer so many calls under a guard: ", calls_each) +
       numbered("; then so many guards defer none: ", idle_guards));
  std::size_t waiting = 0;
  Collector collector;
  std::deque<Pinned> guards;
  for (std::size_t deferred = 0, i = 0; deferred < 3000; ++i) {
    Collector::Guard& guard = guards.emplace_back(collector).guard;
    if (overlap == 2 && guards.size() == 2) guards.pop_front();
    for (std::size_t call = 0; i % (idle_guards + 1) == 0 && call < calls_each; ++call) {
      ++waiting;
      ++deferred;
      guard.defer([&waiting] { --waiting; });
    }
    if (overlap == 1) guards.pop_front();
    if (waiting >= 1000) return check(false, "lockfree.epoch-moves", "fewer than 1000 calls wait");
  }
}

// The contract: "The bound of 1000 holds for up to four guards at a time".
void nest_four_guards() {
  step("again and again: pin four guards, defer a call under each, and drop them");
  std::size_t waiting = 0;
  Collector collector;
  for (int round = 0; round < 1000 && waiting < 1000; ++round) {
    std::optional<Pinned> guards[4];
    for (std::optional<Pinned>& guard : guards) guard.emplace(collector);
    waiting += std::size(guards);
    for (std::optional<Pinned>& guard : guards) guard->guard.defer([&waiting] { --waiting; });
  }
  check(waiting < 1000, "lockfree.epoch-moves", "fewer than 1000 calls wait");
}

void keep_one_of_many_guards() {
  for (const std::size_t kept : {0, 50, 99}) {
    step(numbered("pin 100 guards, defer a call, and drop all but guard ", kept));
    bool is_made = false;
    Collector collector;
    std::vector<std::optional<Pinned>> guards(100);
    for (std::optional<Pinned>& guard : guards) guard.emplace(collector);
    guards[kept]->guard.defer([&is_made] { is_made = true; });
    guards[kept]->guard.flush();
    for (std::size_t i = 0; i < guards.size(); ++i)
      if (i != kept) guards[i].reset();
    for (int i = 0; i < 10; ++i) collector.pin().flush();
    check(!is_made, "the call waits for the guard that is left");
  }
}

}  // namespace

TEST_CASE(
    "2j.20 In any sequence of guards and flushes, a call is made once, neither early nor never",
    "[2j.20]") {
  check_sequences<Model>({&Model::defer, &Model::pin_or_drop, &Model::repin, &Model::flush,
                          &Model::let_time_pass, &Model::replace_collector},
                         12'000, Shrink::numbers);
  if (broken_rules() == 0) check_cases(20, come_and_go);
  if (broken_rules() == 0) nest_four_guards();
  if (broken_rules() == 0) keep_one_of_many_guards();
}
