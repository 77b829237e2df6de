// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "view.hpp"

#include <algorithm>
#include <map>
#include <sstream>

#include "../places.hpp"
#include "../search.hpp"
#include "snapshot.hpp"

namespace testkit::explore {
namespace {

constexpr std::size_t past_moves_max = 100;
constexpr std::size_t move_events_max = 24;
// Alternatives are offered for this many choices of a move. Later choices take the default outcome.
constexpr std::size_t offered_choices_max = 2;
constexpr std::size_t value_uses_max = 6;
constexpr int scouted_steps = 60;

// Returns the events of one move. A long move is shortened to its first event and its last few.
StepEvents events_of_move(const StepSubject& subject, const PlayedMoves& played, std::size_t move) {
  const std::size_t begin = played.starts[move];
  const std::size_t end =
      move + 1 < played.starts.size() ? played.starts[move + 1] : trace().size();
  StepEvents events;
  for (std::size_t i = begin; i < end; ++i) {
    if (i > begin && i + move_events_max < end) continue;
    StepEvent event = snapshot_event(trace()[i], subject.first_thread);
    if (event.thread < 0 || event.name == "wait for ever") continue;
    if (std::ranges::count(played.spurious_failures, i) > 0) event.note = "for no reason";
    if (event.name == "end") event.object.clear();
    events.push_back(std::move(event));
  }
  return events;
}

bool would_exit(const StepSubject& subject, const StepMoves& moves, const StepLooks& looks,
                int steps_ahead) {
  return looks.would_exit &&
         looks.would_exit([&] { play_moves(subject, moves, Tracing::last_move, steps_ahead); });
}

// The explorer does not know the name or the possible outcomes of a pending operation. So this
// function plays the move to find them, and adds an offer for each outcome.
void add_offers(const StepSubject& subject, StepMoves moves, const StepLooks& looks,
                std::vector<StepOffer>& offers) {
  if (would_exit(subject, moves, looks, 0)) {
    offers.push_back({moves.back(), {{moves.back().thread, "exit", "", "", "", "", {}}}});
    return;
  }
  const PlayedMoves played = play_moves(subject, moves, Tracing::last_move);
  offers.push_back({moves.back(), events_of_move(subject, played, moves.size() - 1)});
  const std::vector<int> given = moves.back().outcomes;
  for (std::size_t at = given.size(); at < std::min(played.choices.size(), offered_choices_max);
       ++at)
    for (int outcome = 1; outcome < played.choices[at]; ++outcome) {
      moves.back().outcomes = given;
      moves.back().outcomes.resize(at);
      moves.back().outcomes.push_back(outcome);
      add_offers(subject, moves, looks, offers);
    }
}

void add_uses(std::vector<StepValue>& values) {
  std::map<std::string, StepEvents*> uses;
  for (StepValue& value : values) uses[value.object] = &value.uses;
  for (const Event& traced : trace()) {
    StepEvent event = snapshot_event(traced, 0);
    const auto found = uses.find(event.object);
    if (found == uses.end() || found->second->size() == value_uses_max) continue;
    if (std::ranges::count(*found->second, event.stack, &StepEvent::stack) == 0)
      found->second->push_back(std::move(event));
  }
}

void add_failure(const StepSubject& subject, StepView& view) {
  view.text = world.failure.text;
  for (const std::uint32_t number : world.failure.events)
    if (number != 0 && event_at(number).thread >= subject.first_thread)
      view.culprits.push_back(snapshot_event(event_at(number), subject.first_thread));
  const int thread = world.failure.thread - subject.first_thread;
  if (view.culprits.empty() && thread >= 0)
    view.culprits.push_back({thread, "fail", "", "", "", "", {callers_of(world.failure.thread)}});
}

std::vector<StepStack*> stacks_in(StepView& view) {
  std::vector<StepStack*> stacks;
  const auto add = [&](StepEvents& events) {
    for (StepEvent& event : events) stacks.push_back(&event.stack);
  };
  for (StepThread& thread : view.threads) stacks.push_back(&thread.stack);
  for (StepEvents& events : view.past) add(events);
  for (StepValue& value : view.values) add(value.uses);
  for (StepOffer& offer : view.offers) add(offer.events);
  add(view.culprits);
  return stacks;
}

std::vector<std::string> addresses_in(const StepStack& stack) {
  std::vector<std::string> addresses;
  std::istringstream words(stack.empty() ? "" : stack.front());
  for (std::string word; words >> word;) addresses.push_back(word);
  return addresses;
}

// Replaces addresses with source lines. addr2line takes longer than all executions of a view
// together, so the result for each address is cached.
void name_places(const std::vector<StepStack*>& stacks) {
  static std::map<std::string, StepStack> known;
  std::vector<std::string> unknown;
  for (const StepStack* stack : stacks)
    for (const std::string& address : addresses_in(*stack))
      if (known.try_emplace(address).second) unknown.push_back(address);
  const std::vector<StepStack> found = frames_of(unknown);
  for (std::size_t i = 0; i < unknown.size(); ++i) known[unknown[i]] = found[i];
  for (StepStack* stack : stacks)
    for (const std::string& address : addresses_in(std::exchange(*stack, {})))
      for (const std::string& place : known[address])
        if (!is_in_std(place)) stack->push_back(place);
}

}  // namespace

StepView view_of(const StepSubject& subject, StepMoves moves, const StepLooks& looks) {
  PlayedMoves played = play_moves(subject, moves, Tracing::everything);
  if (played.fitting < moves.size()) {
    moves.resize(played.fitting);
    played = play_moves(subject, moves, Tracing::everything);
  }
  StepView view;
  view.played = played.starts.size();
  for (std::size_t i = view.played - std::min(view.played, past_moves_max); i < view.played; ++i)
    view.past.push_back(events_of_move(subject, played, i));
  view.threads = snapshot_threads(subject.first_thread, played.offered);
  view.values = snapshot_values(subject.first_thread);
  view.end = snapshot_end(played.offered);
  if (world.has_failed) add_failure(subject, view);
  if (looks.label) {
    looks.label(view.values);
  } else {
    add_uses(view.values);
    if (view.end.empty() && !would_exit(subject, moves, looks, scouted_steps))
      play_moves(subject, moves, Tracing::last_move, scouted_steps);
    add_uses(view.values);
  }
  for (Mask rest = played.offered; rest != 0; rest &= rest - 1) {
    moves.push_back({lowest(rest)});
    add_offers(subject, moves, looks, view.offers);
    moves.pop_back();
  }
  const std::vector<StepStack*> stacks = stacks_in(view);
  name_places(stacks);
  if (looks.trim)
    for (StepStack* stack : stacks) looks.trim(*stack);
  return view;
}

}  // namespace testkit::explore
