// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/channel.hpp>
#include <testkit/check.hpp>
#include <testkit/death.hpp>
#include <testkit/sequences.hpp>

#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <new>
#include <utility>

namespace testkit {
namespace {

using Calls = std::vector<detail::DrawnCall>;

constexpr std::size_t repeats_max = 300;
// If a child process takes longer than this, its sequence is played again in the test's own
// process. The test's normal time limit then decides whether it fails.
constexpr unsigned child_limit_s = 2;
constexpr int exit_of_failed_check = 3;
// Shrinking has two budgets: the calls that it may replay to remove calls, and the dice rolls that
// it may replay to lower numbers. Each child process is charged a fixed amount on top. A crash is
// charged much more, because a sanitizer is slow to report it.
constexpr std::size_t shrink_calls_max = 40'000;
constexpr std::size_t shrink_rolls_max = 15'000;
constexpr std::size_t calls_per_child = 50;
constexpr std::size_t calls_per_crash = 4000;

// Draws a sequence of calls by swarm testing (Groce et al., 2012): each sequence has its own mix of
// operations, because some states are reached only if certain operations are left out.
Calls draw_calls(Dice& dice, std::size_t operations, bool is_long) {
  std::vector<std::size_t> mix = {0};
  for (std::size_t operation = 0; operation < operations; ++operation)
    mix.insert(mix.end(), dice.next() % 4, operation);
  Calls calls;
  for (std::size_t left = is_long ? dice.below(repeats_max) : 0; left > 0; --left)
    calls.push_back({0, dice.next()});
  for (int turn = 0; turn < 40; ++turn) {
    detail::DrawnCall call{mix[dice.next() % mix.size()], dice.next()};
    const bool keeps_arguments = dice.one_in(2);
    const std::size_t repeats = dice.one_in(6) ? dice.size(is_long ? repeats_max : 2) : 0;
    for (std::size_t i = 0; i <= repeats; ++i) {
      calls.push_back(call);
      if (!keeps_arguments) call.seed = dice.next();
    }
  }
  return calls;
}

Death play_in_child(const detail::PlayCalls& play, Dice setup, const Calls& calls) {
  static constexpr detail::Watcher silent{
      [](std::string_view, std::source_location) {},
      [](std::string_view, std::source_location, detail::Rule) { ::_exit(exit_of_failed_check); },
      [](const detail::FailedCheck&) -> bool { ::_exit(exit_of_failed_check); }};
  return death_of([&] {
    disconnect();
    ::dup2(STDERR_FILENO, STDOUT_FILENO);  // silences stdout; death_of() has silenced stderr
    ::alarm(child_limit_s);
    detail::watcher = &silent;
    play(setup, calls);
  });
}

bool is_overdue(const Death& death) {
  return death.how == Death::How::killed && death.status == SIGALRM;
}

bool is_crash(const Death& death) {
  return death.how == Death::How::killed ||
         (death.how == Death::How::exited && death.status != exit_of_failed_check);
}

bool is_alike(const Death& left, const Death& right) {
  return left.how == right.how && left.status == right.status;
}

// Shrinks a failing sequence. It removes blocks of calls, starting at the end, and keeps each
// removal after which the sequence fails in the same way. The block size is halved between passes.
Calls shrink_calls(const detail::PlayCalls& play, Dice setup, Calls calls, const Death& failure) {
  std::size_t spent = 0;
  for (auto run = std::ssize(calls) / 2; run > 0;) {
    const std::size_t size_before = calls.size();
    for (auto end = std::ssize(calls); end >= run; end -= run) {
      Calls fewer = calls;
      fewer.erase(fewer.begin() + end - run, fewer.begin() + end);
      const Death death = play_in_child(play, setup, fewer);
      spent += fewer.size() + (is_crash(death) ? calls_per_crash : calls_per_child);
      if (is_alike(death, failure)) calls = std::move(fewer);
      if (spent > shrink_calls_max || is_overdue(death)) return calls;
    }
    if (run > 1 || calls.size() == size_before) run /= 2;
  }
  return calls;
}

// Lowers the random numbers (rolls) of a failing sequence one by one, as long as the sequence still
// fails in the same way.
class NumberShrinker {
 public:
  static constexpr std::size_t calls_max = 30;

  NumberShrinker(const detail::PlayCalls& play, std::uint64_t setup_seed, Calls calls,
                 Death failure)
      : play_(play),
        setup_(setup_seed, &shared().front()),
        calls_(std::move(calls)),
        failure_(std::move(failure)) {
    for (std::size_t i = 0; i < calls_.size(); ++i) calls_[i].rolls = &shared().at(i + 1);
  }

  void shrink_and_play() {
    bool has_shrunk = keep_if_failing(best_);
    while (std::exchange(has_shrunk, false))
      for (std::size_t call = 0; call <= calls_.size(); ++call)
        for (std::size_t roll = 0; roll < best_[call].given; ++roll)
          has_shrunk |= lower(call, roll);
    shared() = best_;
    play_(setup_, calls_);
  }

 private:
  using AllRolls = std::array<detail::Rolls, 1 + calls_max>;  // of the setup, and of each call

  // Shared memory in which a child process records its rolls, so that they survive a crash.
  static AllRolls& shared() {
    static void* const memory = ::mmap(nullptr, sizeof(AllRolls), PROT_READ | PROT_WRITE,
                                       MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (memory == MAP_FAILED) throw std::bad_alloc();
    return *static_cast<AllRolls*>(memory);
  }

  // Lowers one roll as far as the sequence still fails, and returns true iff the roll got lower. It
  // tries 0, 1, 3, 7 and so on, and then bisects below the first value that still fails.
  bool lower(std::size_t call, std::size_t roll) {
    const std::uint64_t& best = best_[call].values[roll];
    const std::uint64_t before = best;
    for (std::uint64_t low = 0; low < best && spent_ <= shrink_rolls_max;) {
      const std::uint64_t value = low + std::min(low == 0 ? 0 : low - 1, (best - low) / 2);
      AllRolls lowered = best_;
      lowered[call].values[roll] = value;
      if (!keep_if_failing(lowered)) low = value + 1;
    }
    return best < before;
  }

  // Plays the candidate, and keeps it as the best case so far if it fails in the same way. A
  // candidate that draws more rolls is rejected, because it is not a smaller case.
  bool keep_if_failing(const AllRolls& candidate) {
    shared() = candidate;
    const Death death = play_in_child(play_, setup_, calls_);
    std::size_t drawn = 0;
    for (detail::Rolls& rolls : shared()) {
      rolls.given = std::min(rolls.drawn, rolls.values.size());
      drawn += std::exchange(rolls.drawn, 0);
    }
    spent_ += drawn + (is_crash(death) ? calls_per_crash : calls_per_child);
    if (is_overdue(death)) spent_ += shrink_rolls_max;
    if (!is_alike(death, failure_) || drawn > best_drawn_) return false;
    best_ = shared();
    best_drawn_ = drawn;
    return true;
  }

  const detail::PlayCalls& play_;
  Dice setup_;
  Calls calls_;
  Death failure_;
  AllRolls best_{};
  std::size_t best_drawn_ = SIZE_MAX;
  std::size_t spent_ = 0;
};

// Returns true iff the sequence passes. A failing sequence is shrunk and then played in this
// process, which fails the test.
bool passes(const detail::PlayCalls& play, std::uint64_t setup_seed, Calls calls, Shrink shrink) {
  const Dice setup(setup_seed);
  const Death death = play_in_child(play, setup, calls);
  if (death.how == Death::How::returned) return true;
  if (is_overdue(death)) {
    play(setup, calls);
    return broken_rules() == 0;
  }
  calls = shrink_calls(play, setup, std::move(calls), death);
  if (shrink == Shrink::numbers && calls.size() <= NumberShrinker::calls_max)
    NumberShrinker(play, setup_seed, calls, death).shrink_and_play();
  else
    play(setup, calls);
  if (broken_rules() == 0)
    broke_rule_in_step("these steps failed once, and then passed: " + death.describe());
  return false;
}

}  // namespace

std::string numbered(const char* text, std::uint64_t number) {
  return text + std::to_string(number);
}

// Short sequences are tried first. They get a third of the budget of `calls_total` calls.
void detail::search_sequences(std::size_t operations, std::size_t calls_total,
                              const PlayCalls& play, Shrink shrink) {
  Dice dice(seed());
  ask_rule();
  for (std::size_t done = 0; done < calls_total;) {
    const std::uint64_t setup_seed = dice.next();
    const Calls calls = draw_calls(dice, operations, done > calls_total / 3);
    done += calls.size();
    if (!passes(play, setup_seed, calls, shrink)) return;
  }
}

void check_cases(int count, const std::function<void(Dice&)>& one_case) {
  const detail::PlayCalls play = [&](Dice setup, const Calls&) { one_case(setup); };
  Dice dice(seed());
  ask_rule();
  for (int i = 0; i < count; ++i)
    if (!passes(play, dice.next(), {}, Shrink::numbers)) return;
}

}  // namespace testkit
