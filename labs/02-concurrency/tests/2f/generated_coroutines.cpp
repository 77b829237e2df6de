// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2f: random trees of coroutines, polled by hand. They await oneshots, yields and each other.
#include <testkit/catch.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <patina/async/flag_waker.hpp>
#include <patina/future.hpp>
#include <patina/oneshot.hpp>
#include <patina/task.hpp>

#include <optional>

using namespace testkit;
using patina::Context;
using patina::FlagWaker;
using patina::OneshotReceiver;
using patina::Task;

struct Thrown {};

// One coroutine of the tree. It awaits its children, then its own oneshot, and then it may throw.
struct Plan {
  std::vector<Plan> children;
  bool joins = false;    // It awaits its children by join_all, and not one after the other.
  bool catches = false;  // If a child throws, it returns 0.
  bool yields = false;
  bool throws = false;
  std::optional<patina::Oneshot<int>> ends;
  std::optional<int> answer;  // what its oneshot delivers; 0 if the sender was dropped
};

static int combine(int sum, int value) { return (3 * sum + value) % 1000; }

static Task<int> run(Plan& plan, std::weak_ptr<int> token) {
  const std::shared_ptr<int> variable = token.lock();
  OneshotReceiver<int> receiver = std::move(plan.ends->receiver);
  int sum = 0;
  std::vector<Task<int>> children;
  for (Plan& child : plan.children) children.push_back(run(child, token));
  try {
    if (plan.joins) {
      auto joined = patina::join_all(std::exchange(children, {}));
      const std::vector<int> values = co_await joined;
      for (const int value : values) sum = combine(sum, value);
    }
    for (Task<int>& child : children) {
      const int value = co_await std::move(child);
      sum = combine(sum, value);
    }
  } catch (const Thrown&) {
    if (!plan.catches) throw;
    co_return 0;
  }
  if (plan.yields) co_await patina::yield_now();
  const auto answer = co_await std::move(receiver);
  if (plan.throws) throw Thrown{};
  co_return combine(sum, answer.value_or(0));
}

// The model: how far a tree of coroutines can run with the oneshots that are resolved so far.
struct Progress {
  static constexpr int thrown = -1;
  std::optional<int> result;
  int waiting = 0;  // coroutines that have begun and not ended
  bool is_in_join = false;
};

static Progress progress_of(const Plan& plan) {
  Progress own{.result = std::nullopt, .waiting = 1};
  int sum = 0;
  for (const Plan& each : plan.children) {
    const Progress child = progress_of(each);
    if (child.result == Progress::thrown) return {.result = plan.catches ? 0 : Progress::thrown};
    sum = combine(sum, child.result.value_or(0));
    own.waiting += child.waiting;
    own.is_in_join = own.is_in_join || child.is_in_join || (plan.joins && !child.result);
    if (!child.result && !plan.joins) break;
  }
  if (own.waiting > 1 || !plan.answer) return own;
  return {.result = plan.throws ? Progress::thrown : combine(sum, *plan.answer)};
}

// A Task that has ended is not polled again.
static const Reach reach("2f Task",
                         {"poll", "poll with a new Waker", "send", "drop a sender", "move", "drop"},
                         {{"poll", "ended"}, {"poll with a new Waker", "ended"}});

class CoroutineCalls {
 public:
  explicit CoroutineCalls(Dice& dice) { begin(dice); }

  void poll(Dice& dice) {
    if (result_) return;
    const bool is_new = dice.one_in(2);
    const char* const name = is_new ? "poll with a new Waker" : "poll";
    step(name);
    reach.count(name, *this);
    if (is_new) latest_ = FlagWaker();
    poll_once();
  }

  void settle(Dice&) {
    step("poll for as long as the latest Waker is woken");
    for (int left = 100; left > 0 && is_due(); --left) poll_once();
    check(!is_due(), "async.task-waits", "a Task that waits stops waking itself");
  }

  void answer(Dice& dice) {
    const std::size_t index = dice.below(plans_.size());
    Plan& plan = *plans_[index];
    if (plan.answer) return;
    const bool sends = !dice.one_in(3);
    step(numbered(sends ? "send to coroutine " : "drop the sender to coroutine ", index));
    reach.count(sends ? "send" : "drop a sender", *this);
    plan.answer = sends ? 1 + static_cast<int>(index) : 0;
    auto sender = std::move(plan.ends->sender);
    if (sends) static_cast<void>(std::move(sender).send(*plan.answer));
  }

  void move(Dice&) {
    step("move the Task away and back");
    reach.count("move", *this);
    Task<int> moved = std::move(*task_);
    *task_ = std::move(moved);
  }

  // The contract: "Destroying a Task cancels it: all of its variables are destroyed."
  void renew(Dice& dice) {
    if (!dice.one_in(result_ ? 3 : 6)) return;
    step("drop the Task");
    reach.count("drop", *this);
    task_.reset();
    check(token_.use_count() == 1, "async.cancel", "no variable outlives its Task");
    begin(dice);
  }

  // The contract: "`pending` is a promise: the Waker of the *latest* poll will be woken when
  // another poll can get further." So a Task that has not been woken must have run as far as it
  // can.
  void compare() const {
    check(has_begun_ || token_.use_count() == 1, "async.lazy", "a Task waits for its first poll");
    if (is_due()) return;
    const Progress expected = progress_of(root_);
    check(result_ || !expected.result, "a Task that can end was woken through its latest Waker");
    check(!result_ || result_ == expected.result, "async.task-waits",
          "a Task ends with the value or the exception of its coroutine");
    check(token_.use_count() - 1 == expected.waiting, "async.task-waits",
          "a Task that is not woken has run each coroutine as far as it can");
  }

  Kinds kinds() const {
    const bool waits = has_begun_ && !result_ && !is_due();
    const Progress progress = progress_of(root_);
    return {{"not begun", !has_begun_},
            {"woken", has_begun_ && is_due()},
            {"waits for a oneshot", waits && progress.waiting == 1},
            {"waits for a Task", waits && progress.waiting > 1},
            {"waits in join_all", waits && progress.is_in_join},
            {"ended", result_.has_value()}};
  }

 private:
  void begin(Dice& dice) {
    plans_.clear();
    root_.children.clear();
    step("make a Task: " + draw(root_, dice, 2));
    task_ = run(root_, token_);
    result_.reset();
    has_begun_ = false;
  }

  // Fills `plan` at random, and returns a description of it for the report.
  std::string draw(Plan& plan, Dice& dice, std::size_t depth) {
    std::string words = numbered("coroutine ", plans_.size());
    plans_.push_back(&plan);
    plan.children = std::vector<Plan>(dice.below(depth + 1));
    plan.joins = dice.one_in(2);
    plan.catches = dice.one_in(3);
    plan.yields = dice.one_in(4);
    plan.throws = dice.one_in(3);
    plan.ends = patina::oneshot<int>();
    plan.answer.reset();
    for (Plan& child : plan.children)
      words += (plan.joins ? ", joins (" : ", awaits (") + draw(child, dice, depth - 1) + ")";
    if (plan.catches) words += ", catches";
    if (plan.yields) words += ", yields";
    return words + (plan.throws ? ", receives, throws" : ", receives");
  }

  bool is_due() const { return !result_ && (!has_begun_ || latest_.wakes() > wakes_before_poll_); }

  void poll_once() {
    has_begun_ = true;
    wakes_before_poll_ = latest_.wakes();
    Context context(latest_.waker());
    try {
      if (auto polled = task_->poll(context)) result_ = *polled;
    } catch (const Thrown&) {
      result_ = Progress::thrown;
    }
  }

  std::shared_ptr<int> token_ = std::make_shared<int>();  // Each coroutine has a copy.
  Plan root_;
  std::vector<Plan*> plans_;
  std::optional<Task<int>> task_;
  std::optional<int> result_;
  FlagWaker latest_;
  int wakes_before_poll_ = 0;
  bool has_begun_ = false;
};

static Task<> waits_twice(OneshotReceiver<int> first, OneshotReceiver<int>& second) {
  static_cast<void>(co_await std::move(first));
  static_cast<void>(co_await second);
}

TEST_CASE("2f.49 Each co_await of a Task gets the Waker of the current poll", "[2f.49]") {
  const FlagWaker early, late;
  Context early_context(early.waker()), late_context(late.waker());
  auto first = patina::oneshot<int>();
  auto second = patina::oneshot<int>();
  auto task = waits_twice(std::move(first.receiver), second.receiver);
  step("poll it as one task, send the first value, and poll it as another task");
  CHECK_FALSE(task.poll(early_context).is_ready());
  CHECK(std::move(first.sender).send(1).has_value());
  CHECK_FALSE(task.poll(late_context).is_ready());
  step("send the second value");
  CHECK(std::move(second.sender).send(2).has_value());
  CHECK(late.wakes() == 1);
  CHECK(task.poll(late_context).is_ready());
  if (broken_rules() > 0) return;
  using C = CoroutineCalls;
  check_sequences<C>({&C::poll, &C::settle, &C::answer, &C::move, &C::renew}, 8000,
                     Shrink::numbers);
}
