// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/report/drawings/idle_steps.hpp>

#include <grader/course/text.hpp>
#include <grader/report/drawings/sim_drawing.hpp>

namespace grader {

std::set<int> idle_steps(const std::vector<Moment>& moments, const std::string& choices) {
  std::set<int> idle;
  if (!has(choices, "; only; step:")) return idle;
  std::set<std::string> crash_later;
  for (std::size_t i = moments.size(); i-- > 0;) {
    const Moment& moment = moments[i];
    if (moment.kind == "crash") crash_later.insert(moment.actor);
    const bool is_disk = moment.kind == "write" || moment.kind == "sync";
    const bool is_idle = moment.kind == "send"
                             ? moment.fate == "under way" || moment.actor == moment.other
                             : is_disk && !crash_later.contains(moment.actor);
    if (is_idle && !moment.is_broken && !moment.is_new_state) idle.insert(moment.step);
  }
  return idle;
}

void drop_idle_steps(Capsule& capsule) {
  std::vector<Moment> moments;
  for (const CapsuleEvent& event : capsule.events)
    if (is_moment(event)) moments.push_back(moment_of(event));
  const std::set<int> idle = idle_steps(moments, capsule.choices);
  std::erase_if(capsule.events, [&](const CapsuleEvent& event) {
    return is_moment(event) && event.kind != "step" && idle.contains(event.step);
  });
}

}  // namespace grader
