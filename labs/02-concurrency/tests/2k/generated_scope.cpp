// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2k: the children of a TaskScope end, fail and spawn others at random, while a task joins them.
#include <testkit/catch.hpp>
#include <testkit/polled_task.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <patina/task_scope.hpp>

using namespace testkit;

namespace {

const Reach reach("2k TaskScope",
                  {"spawn", "end", "fail", "poll join", "poll stopped", "request_stop",
                   "drop the scope"},
                  {{"end", "no child runs"}, {"fail", "no child runs"}});

// This type does not derive from std::exception, because a child may throw anything.
struct Failure {
  std::size_t of_child;
};

class Model {
 public:
  Model() = default;
  Model(const Model&) = delete;
  Model& operator=(const Model&) = delete;

  void spawn(Dice& dice) {
    if (running_ >= 300) return;
    const bool obeys_stop = dice.one_in(2);
    announce("spawn", numbered(" child ", children_.size()) +
                          (obeys_stop ? ", which ends when it is asked to stop" : ""));
    start_child(obeys_stop);
    executor_.run_until_stalled();
  }
  void end_child(Dice& dice) {
    for (std::size_t i = 0, first = dice.below(children_.size() + 1); i < children_.size(); ++i) {
      const std::size_t index = (first + i) % children_.size();
      Child& child = children_[index];
      if (child.has_ended) continue;
      child.fails = dice.one_in(4);
      child.spawns = dice.one_in(5);
      announce(child.fails ? "fail" : "end",
               numbered(" child ", index) + (child.spawns ? ", which first spawns another" : ""));
      child.must_end = true;
      child.waker.wake();
      return executor_.run_until_stalled();
    }
  }

  // The contract: "After a join has thrown, the scope may only be destroyed."
  void poll_join(Dice& dice) {
    const bool has_new_waker = dice.one_in(2);
    announce("poll join", waker_words(has_new_waker));
    if (!join_ || dice.one_in(4)) join_.emplace(scope_->join());
    try {
      const bool is_ready = joining_.poll(*join_, has_new_waker).is_ready();
      check(is_ready == (running_ == 0), "join is ready iff no child runs");
      check(!is_ready || !first_failure_, "async.scope-failure", "join throws if a child failed");
      if (is_ready) join_.reset();
    } catch (const Failure& failure) {
      check(running_ == 0, "async.scope-failure", "join throws only when all children have ended");
      check(failure.of_child == first_failure_, "async.scope-failure",
            "join throws the exception of the first child that failed");
      replace_scope();
    }
  }
  void poll_stopped(Dice& dice) {
    Watcher& watcher = watchers_[dice.below(2)];
    const bool has_new_waker = dice.one_in(2);
    announce("poll stopped",
             numbered(" of task ", &watcher == watchers_ ? 0 : 1) + waker_words(has_new_waker));
    if (!watcher.future) watcher.future.emplace(patina::stopped(scope_->stop_token()));
    const bool is_ready = watcher.task.poll(*watcher.future, has_new_waker).is_ready();
    check(is_ready == is_stopped_, "async.scope-failure", "stopped is ready iff a stop was asked");
    if (is_ready) watcher.future.reset();
  }
  void stop_or_drop(Dice& dice) {
    if (!dice.one_in(3)) return;
    if (dice.one_in(2)) {
      announce("drop the scope", "");
      return replace_scope();
    }
    announce("request_stop", "");
    is_stopped_ = true;
    scope_->request_stop();
    executor_.run_until_stalled();
  }

  void compare() const {
    check(scope_->stop_token().stop_requested() == is_stopped_, "async.scope-failure",
          "a stop is requested iff a child has failed, or request_stop was called");
    check(!is_stopped_ || obeying_ == 0, "async.scope-failure",
          "a stop wakes each child that waits in stopped()");
    for (const Watcher& watcher : watchers_)
      check(!is_stopped_ || !watcher.task.sleeps(), "async.latest-waker",
            "a stop wakes the Waker of the latest poll of stopped()");
    check(running_ > 0 || !joining_.sleeps(), "async.latest-waker",
          "the end of the last child wakes the Waker of the latest poll of join");
  }

  Kinds kinds() const {
    return {{"no child runs", running_ == 0},
            {"one child runs", running_ == 1},
            {"several children run", running_ > 1},
            {"a join waits", joining_.sleeps()},
            {"a join is woken, and not polled yet", joining_.waits() && joining_.is_woken()},
            {"asked to stop, without a failure", is_stopped_ && !first_failure_},
            {"a child has failed", first_failure_.has_value()}};
  }

 private:
  struct Child {
    bool obeys_stop = false;
    bool must_end = false;
    bool fails = false;
    bool spawns = false;
    bool has_ended = false;
    patina::Waker waker{};
  };
  struct ChildFuture {
    Model* model;
    std::size_t index;
    patina::UntilStop stop;

    patina::Poll<void> poll(patina::Context& context) {
      Child& child = model->children_[index];
      child.waker = context.waker();
      if (!child.must_end && !(child.obeys_stop && stop.poll(context))) return patina::Pending{};
      model->on_end(index);
      return patina::Ready{};
    }
  };
  struct Watcher {
    std::optional<patina::UntilStop> future;
    PolledTask task;
  };

  void announce(const char* operation, const std::string& more) const {
    step(operation + more);
    reach.count(operation, *this);
  }
  void start_child(bool obeys_stop) {
    children_.push_back({obeys_stop});
    ++running_;
    obeying_ += obeys_stop ? 1 : 0;
    scope_->spawn(ChildFuture{this, children_.size() - 1, patina::stopped(scope_->stop_token())});
  }
  void on_end(std::size_t index) {
    Child& child = children_[index];
    if (child.spawns) start_child(false);
    child.has_ended = true;
    --running_;
    obeying_ -= child.obeys_stop ? 1 : 0;
    if (!child.fails) return;
    if (!first_failure_) first_failure_ = index;
    is_stopped_ = true;
    throw Failure{index};
  }

  void replace_scope() {
    join_.reset();
    joining_.forget();
    for (Watcher& watcher : watchers_) {
      watcher.future.reset();
      watcher.task.forget();
    }
    scope_.emplace(executor_);
    children_.clear();
    running_ = obeying_ = 0;
    first_failure_.reset();
    is_stopped_ = false;
  }

  std::deque<Child> children_;
  int running_ = 0;
  int obeying_ = 0;  // how many running children end when a stop is requested
  std::optional<std::size_t> first_failure_;
  bool is_stopped_ = false;
  patina::VirtualTime time_;
  patina::Executor executor_{time_};
  std::optional<patina::TaskScope> scope_{std::in_place, executor_};
  std::optional<patina::ScopeJoin> join_;
  PolledTask joining_;
  Watcher watchers_[2];
};

}  // namespace

TEST_CASE("2k.36 However children end and fail, join waits for all, and throws the first failure",
          "[2k.36]") {
  check_sequences<Model>({&Model::spawn, &Model::end_child, &Model::poll_join, &Model::poll_stopped,
                          &Model::stop_or_drop},
                         15'000, Shrink::numbers);
}
