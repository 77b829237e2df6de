// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/run/self_deadlock.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>

#include <algorithm>

namespace grader {
namespace {

bool takes_spin_lock(const ThreadEvent& event) {
  return event.name == "exchange" &&
         (has(event.words, " = false -> true") || has(event.words, " = 0 -> 1 "));
}

bool finds_spin_lock_taken(const ThreadEvent& event) {
  return event.name == "exchange" &&
         (has(event.words, " = true -> true") || has(event.words, " = 1 -> 1 "));
}

}  // namespace

void explain_self_deadlock(Story& story) {
  if (!story.explored || story.explored->kind != "livelock") return;
  std::vector<ThreadEvent>& events = story.threads;
  const auto last = std::find_if(events.rbegin(), events.rend(),
                                 [](const ThreadEvent& event) { return !event.object.empty(); });
  if (last == events.rend() || !finds_spin_lock_taken(*last)) return;
  const auto taken = std::find_if(last, events.rend(), [&](const ThreadEvent& event) {
    return event.object == last->object && event.name != "load" && !finds_spin_lock_taken(event);
  });
  if (taken == events.rend() || !takes_spin_lock(*taken) || taken->thread != last->thread) return;
  const auto again = std::find_if(taken.base(), events.end(), [&](const ThreadEvent& event) {
    return event.object == taken->object && event.thread == taken->thread;
  });
  taken->is_broken = again->is_broken = true;
  const auto name = story.object_names.find(taken->object);
  Failure& failure = story.explored->failure;
  failure.sentence = say("report.self-deadlock", taken->thread,
                         name != story.object_names.end() ? name->second : taken->object,
                         taken->step, again->step);
  failure.failing_step = again->step;
  failure.file = taken->file;
  failure.line = taken->line;
}

}  // namespace grader
