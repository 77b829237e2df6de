// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/scene_words.hpp>

#include <algorithm>
#include <array>
#include <cstdint>
#include <string>

namespace testkit {
namespace {

constexpr std::size_t pictured_regions_max = 8;

// Returns a table with a column for each node. It shows the node's counts of replicas, learners and
// leaders, which the placement rules of task 5h use to choose nodes.
std::string loads_words(const patina::cluster::Picture& picture) {
  std::array<std::string, 4> lines{"  node    ", "  replicas", "  learners", "  leads   "};
  for (const patina::cluster::NodeSeen& node : picture.nodes) {
    std::array<std::uint64_t, 4> column{node.id.value()};
    for (const patina::cluster::RegionSeen& seen : picture.regions) {
      column[1] += seen.members.has(node.id) ? 1 : 0;
      column[2] += seen.members.is_learner(node.id) ? 1 : 0;
      column[3] += seen.leader == node.id ? 1 : 0;
    }
    for (std::size_t i = 0; i < lines.size(); ++i)
      lines[i] += (column[i] < 10 ? "  " : " ") + std::to_string(column[i]);
  }
  return lines[0] + "\n" + lines[1] + "\n" + lines[2] + "\n" + lines[3];
}

std::string picture_words(const patina::cluster::Picture& picture) {
  NoteText text;
  text.add("The last picture has ", picture.nodes.size(), " nodes");
  for (const patina::cluster::NodeSeen& node : picture.nodes)
    if (node.silent.count() != 0)
      text.add("; node ", node.id, " is silent for ", node.silent.count(), " ms");
  const std::size_t count = picture.regions.size();
  for (std::size_t i = 0; i < std::min(count, pictured_regions_max); ++i) {
    const patina::cluster::RegionSeen& seen = picture.regions[i];
    text.add("\n  region ", seen.region.group, ": leader ", seen.leader, ", ", seen.members);
    if (!seen.caught_up.empty()) text.add(", caught_up ", seen.caught_up);
    if (seen.middle) text.add(", middle ", *seen.middle);
    if (seen.requests != 0) text.add(", ", seen.requests, " requests");
  }
  if (count > pictured_regions_max) text.add("\n  and ", count - pictured_regions_max, " more");
  return text.words + "\n" + loads_words(picture);
}

// Prints one line for each group of consecutive nodes that are in the same zone.
std::string sites_words(const patina::cluster::Sites& sites) {
  using patina::cluster::Health;
  NoteText text{"The sites:"};
  for (std::size_t i = 0; i < sites.size(); ++i) {
    const patina::cluster::Site& site = sites[i];
    if (i == 0 || sites[i - 1].zone != site.zone)
      text.add("\n  zone ", site.zone, ": node ", site.node);
    else
      text.add("; node ", site.node);
    if (site.health != Health::well) text.add(site.health == Health::dead ? ", dead" : ", silent");
    if (site.replicas != 0) text.add(", ", site.replicas, " replicas");
    if (!site.has_room) text.add(", no room");
  }
  return text.words;
}

}  // namespace

void write_note(NoteText& text, const patina::raft::Configuration& members) {
  text.add("voters ", members.voters);
  if (!members.old_voters.empty()) text.add(", old_voters ", members.old_voters);
  if (!members.learners.empty()) text.add(", learners ", members.learners);
}

void cluster::note_picture(const patina::cluster::Picture& picture) {
  if (keeps_notes()) note_state("picture", [picture] { return picture_words(picture); });
}

void cluster::note_sites(const patina::cluster::Sites& sites) {
  if (keeps_notes()) note_state("sites", [sites] { return sites_words(sites); });
}

}  // namespace testkit
