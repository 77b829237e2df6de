// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "moves.hpp"

#include <algorithm>
#include <charconv>

#include "../livelock.hpp"
#include "../search.hpp"
#include "../trace.hpp"

namespace testkit::explore {
namespace {

int stop_execution(Mask candidates) {
  world.is_pruned = true;
  return lowest(candidates);
}

class MoveSearch : public Search {
 public:
  MoveSearch(const StepSubject& subject, const StepMoves& moves, Tracing tracing, int steps_ahead)
      : first_(subject.first_thread), moves_(moves), tracing_(tracing), steps_ahead_(steps_ahead) {}

  void begin() override { world.is_tracing = tracing_ == Tracing::everything; }

  int pick(Mask candidates) override {
    const OutsideArena outside;
    if (first_ > 0 && (candidates & bit(0)) != 0) return 0;
    if (!has_last_move_fitted()) return stop_execution(candidates);
    const std::size_t next = played_.starts.size();
    if (next + 1 >= moves_.size() && tracing_ != Tracing::nothing) world.is_tracing = true;
    if (next == moves_.size() && steps_ahead_-- > 0) return draw_from(candidates, world.steps);
    if (next == moves_.size() || (candidates >> first_ & bit(moves_[next].thread)) == 0) {
      played_.offered = candidates >> first_;
      return stop_execution(candidates);
    }
    played_.starts.push_back(trace().size());
    played_.choices.clear();
    return moves_[next].thread + first_;
  }

  int branch(int count, Branch about) override {
    if (played_.starts.empty()) return 0;
    const OutsideArena outside;
    const std::vector<int>& outcomes = moves_[played_.starts.size() - 1].outcomes;
    const std::size_t at = played_.choices.size();
    played_.choices.push_back(count);
    if (at >= outcomes.size() || outcomes[at] >= count) return 0;
    if (about == Branch::spurious && outcomes[at] == 1)
      played_.spurious_failures.push_back(trace().size());
    return outcomes[at];
  }

  PlayedMoves result() {
    played_.fitting = played_.starts.size() - (has_last_move_fitted() ? 0 : 1);
    return played_;
  }

 private:
  bool has_last_move_fitted() const {
    if (played_.starts.empty()) return true;
    const std::vector<int>& outcomes = moves_[played_.starts.size() - 1].outcomes;
    for (std::size_t i = 0; i < outcomes.size(); ++i)
      if (i >= played_.choices.size() || outcomes[i] >= played_.choices[i]) return false;
    return true;
  }

  const int first_;
  const StepMoves& moves_;
  const Tracing tracing_;
  int steps_ahead_;
  PlayedMoves played_;
};

// Follows a trail and records it as moves. Stops where the trail ends or no longer fits the
// program.
class TrailSearch : public GuidedSearch {
 public:
  explicit TrailSearch(const Trail& trail) : GuidedSearch(trail), length_(trail.schedule.size()) {}

  int pick(Mask candidates) override {
    const OutsideArena outside;
    if (moves.size() == length_) return stop_execution(candidates);
    const int thread = GuidedSearch::pick(candidates);
    if (diverged_at() >= 0) return stop_execution(candidates);
    moves.push_back({thread});
    return thread;
  }

  int branch(int count, Branch about) override {
    const OutsideArena outside;
    const int outcome = GuidedSearch::branch(count, about);
    if (!moves.empty()) moves.back().outcomes.push_back(outcome);
    return outcome;
  }

  StepMoves moves;

 private:
  const std::size_t length_;
};

// Runs one execution. It first forgets the endless loops that earlier executions have found, so
// that the result does not depend on those executions.
void run_subject(const StepSubject& subject, Search& search, bool skips_overtime) {
  world.is_weak = subject.is_weak;
  world.is_unfair = subject.is_unfair;
  world.is_undone = world.is_weighed = false;
  world.endless_keys.clear();
  overtime.is_skipped = skips_overtime;
  use_search(&search);
  search.begin();
  run_execution(subject.program.body, subject.program.argument);
  world.is_tracing = false;
}

void drop_plain_outcomes(StepMove& move) {
  while (!move.outcomes.empty() && move.outcomes.back() == 0) move.outcomes.pop_back();
}

}  // namespace

std::string text_of(const StepMoves& moves) {
  std::string text;
  for (StepMove move : moves) {
    drop_plain_outcomes(move);
    text += static_cast<char>('a' + move.thread);
    for (std::size_t i = 0; i < move.outcomes.size(); ++i)
      text += (i == 0 ? "" : ".") + std::to_string(move.outcomes[i]);
  }
  return text;
}

std::optional<StepMoves> moves_in(std::string_view text) {
  StepMoves moves;
  const char* const end = text.data() + text.size();
  for (const char* at = text.data(); at != end;) {
    if (*at >= 'a' && *at < 'a' + threads_max) {
      moves.push_back({*at++ - 'a'});
      continue;
    }
    if (moves.empty() || (*at == '.') == moves.back().outcomes.empty()) return std::nullopt;
    std::uint8_t outcome = 0;
    const auto [next, error] = std::from_chars(at + (*at == '.' ? 1 : 0), end, outcome);
    if (error != std::errc()) return std::nullopt;
    moves.back().outcomes.push_back(outcome);
    at = next;
  }
  std::for_each(moves.begin(), moves.end(), drop_plain_outcomes);
  return moves;
}

// Like a report, the view shows a livelock without its overtime (livelock.hpp), which would add
// thousands of steps that the player did not choose.
PlayedMoves play_moves(const StepSubject& subject, const StepMoves& moves, Tracing tracing,
                       int steps_ahead) {
  const auto play = [&](Tracing traced, bool skips_overtime) {
    MoveSearch search(subject, moves, traced, steps_ahead);
    run_subject(subject, search, skips_overtime);
    return search.result();
  };
  PlayedMoves played = play(tracing, true);
  if (!is_in_overtime() || steps_ahead > 0) return played;
  play(Tracing::nothing, false);
  return play(tracing, world.has_failed && world.failure.kind == Kind::livelock);
}

FollowedTrail moves_of_trail(const StepSubject& subject, const Trail& trail) {
  TrailSearch search(trail);
  run_subject(subject, search, false);
  std::for_each(search.moves.begin(), search.moves.end(), drop_plain_outcomes);
  const bool fits = world.has_failed || search.moves.size() == trail.schedule.size();
  return {search.moves, fits, world.has_failed};
}

}  // namespace testkit::explore
