// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/region_words.hpp>

#include <testkit/mvcc/spoken.hpp>
#include <testkit/mvcc/words.hpp>

#include <algorithm>
#include <variant>

namespace testkit {

void write_note(NoteText& text, const patina::cluster::KeyRange& keys) {
  text.add("[", keys.begin, ", ");
  if (keys.end)
    text.add(*keys.end, ")");
  else
    text.add("no end)");
}

void write_note(NoteText& text, const patina::cluster::Region& region) {
  text.add("group ", region.group, " ", region.keys, " epoch ", region.epoch);
}

void write_note(NoteText& text, const patina::cluster::Route& route) {
  if (route.leader == patina::raft::no_node)
    text.add(route.region, " without a leader");
  else
    text.add(route.region, " led by node ", route.leader);
}

void write_note(NoteText& text, const patina::cluster::Trouble& trouble) {
  text.words += name_of(trouble.kind);
  if (trouble.leader != patina::raft::no_node) text.add(", with leader ", trouble.leader);
  if (!trouble.regions.empty()) text.add(" ", trouble.regions);
}

void write_note(NoteText& text, const patina::cluster::Command& command) {
  if (const auto* const split = std::get_if<patina::cluster::Divide>(&command.what))
    text.add("a split at ", split->at, " for group ", split->right);
  else
    text.add("a write");
  text.add(" of epoch ", command.epoch);
}

void write_note(NoteText& text, const patina::mvcc::Request& request) {
  text.words += mvcc::printable(mvcc::details_of(request));
}

void write_note(NoteText& text, const patina::mvcc::Answer& answer) {
  text.words += mvcc::printable(mvcc::details_of(answer));
}

std::string routes_text(const std::vector<patina::cluster::Route>& routes) {
  constexpr std::size_t shown_max = 8;
  NoteText text{routes.empty() ? "The map is empty." : "The map:"};
  for (std::size_t i = 0; i < std::min(routes.size(), shown_max); ++i) text.add("\n  ", routes[i]);
  if (routes.size() > shown_max) text.add("\n  and ", routes.size() - shown_max, " more routes");
  return text.words;
}

}  // namespace testkit
