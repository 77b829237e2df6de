// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A report shows only some events of a run. This file adds the events that explain those:
//   - the partition (cut) or crash that caused a message to be lost;
//   - the loss of a message that was already in flight when that fault happened;
//   - the end of each partition that is shown;
//   - both the beginning and the end of a crash or a pause, if one of the two is shown.
#include <set>
#include <unordered_map>

#include "tell.hpp"

namespace testkit::sim {
namespace {

bool changes_links(const Moment& moment) {
  return moment.kind == EventKind::cut || moment.kind == EventKind::heal;
}

void add_faults(const std::vector<Moment>& moments, std::set<std::size_t>& told) {
  // Maps a message's id to the index of its send event, if the report shows that event.
  std::unordered_map<std::uint64_t, std::size_t> sendings;
  // Maps an actor to the index of its last crash. The key 0 has the last cut or heal of a link.
  std::unordered_map<ActorId, std::size_t> faults;
  for (std::size_t i = 0; i < moments.size(); ++i) {
    const Moment& moment = moments[i];
    if (changes_links(moment) || moment.kind == EventKind::crash) faults[moment.actor] = i;
    if (moment.kind == EventKind::send && told.contains(i)) sendings[moment.message] = i;
    if (moment.kind != EventKind::lose || moment.fate == "lost") continue;
    const auto sending = sendings.find(moment.message);
    const auto fault = faults.find(moment.fate == "cut" ? 0 : moment.other);
    if (fault == faults.end() || (sending == sendings.end() && !told.contains(i))) continue;
    told.insert(fault->second);
    if (sending != sendings.end() && sending->second < fault->second) told.insert(i);
  }
}

void add_both_ends(const std::vector<Moment>& moments, EventKind begin, EventKind end,
                   std::set<std::size_t>& told) {
  std::unordered_map<ActorId, std::size_t> begun;
  for (std::size_t i = 0; i < moments.size(); ++i) {
    if (moments[i].kind == begin) begun[moments[i].actor] = i;
    if (moments[i].kind != end) continue;
    const auto found = begun.find(moments[i].actor);
    if (found == begun.end()) continue;
    if (told.contains(found->second) || told.contains(i)) told.insert({found->second, i});
    begun.erase(found);
  }
}

void add_ends_of_cuts(const std::vector<Moment>& moments, std::set<std::size_t>& told) {
  std::string cuts_told;
  std::size_t in_force = 0;
  for (std::size_t i = 0; i < moments.size(); ++i) {
    if (changes_links(moments[i])) in_force = i;
    if (!told.contains(i) || (cuts_told.empty() && in_force != i)) continue;
    if (moments[in_force].cuts != cuts_told) told.insert(in_force);
    cuts_told = moments[in_force].cuts;
  }
}

}  // namespace

std::vector<std::size_t> with_causes(const Recorder& recorder,
                                     const std::vector<std::size_t>& chosen) {
  std::set<std::size_t> told(chosen.begin(), chosen.end());
  add_faults(recorder.moments(), told);
  add_both_ends(recorder.moments(), EventKind::crash, EventKind::restart, told);
  add_both_ends(recorder.moments(), EventKind::pause, EventKind::resume, told);
  add_ends_of_cuts(recorder.moments(), told);
  return {told.begin(), told.end()};
}

}  // namespace testkit::sim
