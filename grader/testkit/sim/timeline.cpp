// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A compact summary of the whole run, for the overview on a report's web page. For each actor it
// keeps only the changes of role, term and leadership, and the crashes and restarts.
#include <deque>
#include <map>

#include "tell.hpp"

namespace testkit::sim {
namespace {

constexpr std::size_t timeline_changes_max = 1000;  // only the latest changes are kept

std::string office_of(const Lane& lane) {
  std::string text;
  for (const auto& [name, value] : lane) {
    if (name.empty() && value == "down") return value;
    if (name != "role" && name != "term" && name != "leads") continue;
    text.append(text.empty() ? "" : "; ").append(name).append("=").append(value);
  }
  return text;
}

}  // namespace

std::string timeline_of(const Recorder& recorder) {
  std::deque<std::string> lines;
  std::map<ActorId, std::string> states;  // by actor; the key 0 stands for the network
  const auto change = [&](const Moment& moment, const std::string& state) {
    const auto [known, is_new] = states.try_emplace(moment.actor, state);
    if (!is_new && known->second == state) return;
    known->second = state;
    const std::string name = moment.actor == 0 ? "" : recorder.name(moment.actor);
    lines.push_back(std::to_string(moment.at.count()) + "\t" + name + "\t" + state + "\n");
    if (lines.size() > timeline_changes_max) lines.pop_front();
  };
  for (const Moment& moment : recorder.moments()) {
    const bool begins = moment.kind == EventKind::start || moment.kind == EventKind::restart;
    if (moment.kind == EventKind::cut || moment.kind == EventKind::heal)
      change(moment, moment.cuts);
    else if (moment.kind == EventKind::crash)
      change(moment, "down");
    else if (moment.actor != 0 && (moment.has_changed || begins))
      change(moment, office_of(recorder.lane(moment.lane)));
  }
  std::string text;
  for (const std::string& line : lines) text += line;
  return text;
}

}  // namespace testkit::sim
