// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// An exploration: which searches run, for how long, and what becomes of a failure.
#include <testkit/arena.hpp>
#include <testkit/channel.hpp>

#include <algorithm>
#include <cstdio>
#include <memory>

#include "exploration.hpp"
#include "hooks.hpp"
#include "livelock.hpp"
#include "report.hpp"
#include "search.hpp"
#include "shrink.hpp"
#include "suppress.hpp"
#include "view/serve.hpp"

namespace testkit::explore {
namespace {

constexpr std::uint64_t spins_a_step = 8;  // in the budget: the search has no part in them

class Exploration {
 public:
  Exploration(const Options& options, Program program) : options_(options), program_(program) {
    begin_exploration(options);
  }

  Result run(bool reports) {
    const bool is_weak = options_.memory == Memory::weak;
    if (!follow_choices()) {
      if (runtime != nullptr && !choices().empty())
        std::fputs("PATINA_CHOICES names no failing run of this test, so it is explored.\n",
                   stderr);
      search(is_weak);
    }
    result_.unseen = words_of(world.gaps);
    result_.is_exhausted = is_complete_ && result_.unseen.empty();
    if (world.has_weaker_access && world.has_used_seq_cst_order)
      result_.model_limit =
          "seq_cst is mixed with weaker memory orders, so a processor may show more outcomes";
    if (found_) tell(reports);
    return std::move(result_);
  }

 private:
  // A replay: the execution that was found before, if it still fails.
  bool follow_choices() {
    std::optional<Finding> before = finding_of(choices());
    if (!before) return false;
    do {
      follow(program_, *before, false);
      ++result_.executions;
      result_.steps += world.steps;
      if (!world.has_failed) return false;
    } while (!take_failure());
    is_shrunk_ = true;
    return true;
  }

  void search(bool is_weak) {
    is_unfair_ = runtime != nullptr;
    if (options_.plan == Plan::portfolio)
      return is_unfair_ ? complete_first(is_weak) : portfolio(is_weak);
    // Until a thread waits, both kinds of scheduling are the same, and the fair one is faster.
    stops_at_wait_ = !is_unfair_;
    run_plan(is_weak);
    if (!std::exchange(stops_at_wait_, false) || !world.has_passed_over) return;
    is_unfair_ = true;
    run_plan(is_weak);
  }

  void run_plan(bool is_weak) {
    const std::uint64_t spent = result_.executions + result_.pruned;
    const std::uint64_t left = options_.executions_max - std::min(spent, options_.executions_max);
    if (options_.plan == Plan::random) return run_random(is_weak, left);
    if (options_.plan == Plan::pct) return run_pct(is_weak, options_.depth, left);
    ExhaustiveSearch search(options_.preemptions_max);
    is_complete_ = run_search(search, is_weak, left);
  }

  // For a project's own tests: all that Plan::exhaustive does, and samples of what it leaves.
  void complete_first(bool is_weak) {
    ExhaustiveSearch everything(-1);
    is_complete_ =
        run_search(everything, is_weak, options_.executions_max) && !can_sampling_help(world.gaps);
    steps_limit_ = result_.steps + options_.steps_total_max / 2;
    sample(is_weak, options_.executions_max / 40);
  }

  // For the labs, whose tests are many and seldom small enough: everything, if that is little; else
  // what finds most bugs soonest; then ever more. All this is fair, which keeps executions short.
  // If fairness has held a thread back, a quarter of the budget is added for spinning on.
  void portfolio(bool is_weak) {
    const std::uint64_t share = options_.executions_max / 20;
    ExhaustiveSearch everything(-1);
    is_complete_ = run_search(everything, is_weak, share);
    sample(is_weak, share);
    if (!is_over()) is_complete_ = run_search(everything, is_weak, 4 * share);
    if (!world.has_passed_over) return;
    is_unfair_ = true;
    is_complete_ = false;
    steps_limit_ = result_.steps + options_.steps_total_max / 4;
    run_random(is_weak, share / 4);
    ExhaustiveSearch unfair(-1);
    is_complete_ = run_search(unfair, is_weak, share);
    sample(is_weak, share / 4);
  }

  // Fifteen shares.
  void sample(bool is_weak, std::uint64_t share) {
    if (is_over()) return;
    run_random(false, share);
    run_pct(false, 2, share);
    run_pct(false, 3, share);
    if (is_weak) {
      run_random(true, 4 * share);
      run_pct(true, 3, 2 * share);
    }
    for (const int preemptions : {2, 3}) {
      ExhaustiveSearch bounded(preemptions);
      run_search(bounded, is_weak, 3 * share);
    }
  }

  void run_random(bool is_weak, std::uint64_t executions) {
    RandomSearch search(next_seed());
    run_search(search, is_weak, executions);
  }
  void run_pct(bool is_weak, int depth, std::uint64_t executions) {
    PctSearch search(next_seed(), depth);
    run_search(search, is_weak, executions);
  }

  // Returns true iff the search came to its end without a failure.
  bool run_search(Search& search, bool is_weak, std::uint64_t executions) {
    if (is_over()) return false;
    world.is_weak = is_weak;
    world.is_unfair = is_unfair_;
    world.is_weighed = false;
    for (std::uint64_t i = 0; i < executions; ++i) {
      if (result_.steps >= steps_limit_) return false;
      use_search(&search);
      search.begin();
      run_execution(program_.body, program_.argument);
      result_.steps += world.steps + overtime.steps;
      result_.steps += std::exchange(world.spins_total, 0) / spins_a_step;
      ++(world.is_pruned ? result_.pruned : result_.executions);
      if (world.has_failed && !take_failure()) continue;  // the same again, past the accepted race
      if (found_) weigh(program_, *found_);
      if (is_over() || (stops_at_wait_ && world.has_passed_over)) return false;
      if (!search.advance()) return true;
    }
    return false;
  }

  // Returns false iff the execution has failed with a race that is accepted.
  bool take_failure() {
    found_ = Finding{world.failure, world.trail, world.is_weak, {}, world.is_unfair};
    if (accept_race(program_, *found_)) found_.reset();
    return found_.has_value();
  }

  bool is_over() const { return found_.has_value() || world.is_undone || is_complete_; }
  std::uint64_t next_seed() {
    return patina::base::splitmix64(seed() + 0x9e3779b97f4a7c15u * ++streams_);
  }

  void tell(bool reports) {
    if (!options_.is_quiet && !is_shrunk_) {
      const Finding first = *found_;
      shrink(program_, *found_);
      follow(program_, *found_, false);
      if (accept_race(program_, *found_)) found_ = first;  // shrinking has led to another race
    }
    follow(program_, *found_, true);
    result_.failure = found_->failure;
    result_.choices = choices_of(*found_);
    if (reports) report(result_, *found_);
  }

  const Options& options_;
  const Program program_;
  Result result_;
  std::optional<Finding> found_;
  std::uint64_t streams_ = 0;
  std::uint64_t steps_limit_ = options_.steps_total_max;
  bool is_shrunk_ = false;
  bool is_unfair_ = false;
  bool stops_at_wait_ = false;
  bool is_complete_ = false;
};

std::set<std::string>* outcomes = nullptr;

}  // namespace

void outcome(std::string_view text) {
  const OutsideArena outside;
  if (outcomes != nullptr) outcomes->emplace(text);
}

void begin_exploration(const Options& options) {
  world.options = options;
  world.lives = mark_lives();
  world.is_undone = world.has_passed_over = false;
  world.misused_bytes.clear();
  world.accepted_sites.clear();
  world.endless_keys.clear();
  world.gaps = 0;
  world.has_weaker_access = world.has_used_seq_cst_order = false;
}

Result run_exploration(const Options& options, const Program& program, bool reports) {
  if (world.is_running) misused("explore() inside of explore()", program.where);
#ifdef PATINA_HAS_STEPPER  // the library for other projects has none
  if (is_stepped()) {
    serve_views(options, program);
    if (!options.is_quiet) return {};  // a test that asks for quiet looks at the result
  }
#endif
  std::set<std::string> found;
  outcomes = &found;
  Result result;
  {
    const Hooked hooked;
    result = Exploration(options, program).run(reports);
  }
  outcomes = nullptr;
  result.outcomes = std::move(found);
  return result;
}

namespace detail {

Result explore(const Options& options, void (*body)(void*), void* argument, Where where) {
  Result result = run_exploration(options, {body, argument, where}, !options.is_quiet);
  if (!result.has_failed() || options.is_quiet) return result;
  broke_rule(result.failure.text, result.failure.where.line() != 0 ? result.failure.where : where);
  if (runtime != nullptr) result.was_read = fail_unless_read(result.failure, where);
  return result;
}

}  // namespace detail
}  // namespace testkit::explore
