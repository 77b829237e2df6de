// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/watched_words.hpp>

#include <algorithm>
#include <utility>

namespace testkit {
namespace {

// Lists the buckets that have events of their own. Counts are cumulative, so a bucket with the same
// count as the previous bucket has none.
std::string rising_buckets(const std::vector<patina::seeing::Sample>& buckets) {
  NoteText text;
  double below = 0;
  for (const patina::seeing::Sample& bucket : buckets) {
    const auto bound = bucket.labels.find("le");
    if (bound == bucket.labels.end()) continue;
    if (bucket.value != below) {
      text.add(text.words.empty() ? "" : ", ");
      if (bucket.labels.contains("kind")) text.add(bucket.labels.at("kind").c_str(), " ");
      text.add(bound->second.c_str(), ": ", bucket.value);
    }
    below = bound->second == "+Inf" ? 0 : bucket.value;
  }
  return text.words;
}

std::string buckets_text(const std::vector<patina::cluster::WatchedNode>& nodes) {
  NoteText text{"The buckets that add events, as {bound in seconds: count}:"};
  for (const patina::cluster::WatchedNode& node : nodes) {
    for (const auto& [name, samples] : node.after.metrics) {
      const std::string before = rising_buckets(node.before.all(name));
      const std::string after = rising_buckets(samples);
      if (before.empty() && after.empty()) continue;
      text.add("\n  node ", node.id, " ", name.c_str(), " {", before.c_str(), "} -> {",
               after.c_str(), "}");
    }
  }
  return text.words;
}

std::string profiles_text(const std::vector<patina::cluster::WatchedNode>& nodes) {
  NoteText text{"The profiles, as {stack: samples}:"};
  for (const patina::cluster::WatchedNode& node : nodes)
    text.add("\n  node ", node.id, " ", node.profile);
  return text.words;
}

void note_profiles(std::span<const patina::cluster::WatchedNode> nodes) {
  const auto has_samples = [](const auto& node) { return !node.profile.empty(); };
  if (!keeps_notes() || std::none_of(nodes.begin(), nodes.end(), has_samples)) return;
  std::vector<patina::cluster::WatchedNode> copy(nodes.begin(), nodes.end());
  note_state("profiles", [copy = std::move(copy)] { return profiles_text(copy); });
}

}  // namespace

void write_note(NoteText& text, const patina::seeing::Profile& profile) {
  const char* separator = "";
  text.add("{");
  for (const auto& [stack, samples] : profile) {
    text.add(separator);
    for (const std::string& function : stack)
      text.add(&function == stack.data() ? "" : ";", function.c_str());
    text.add(": ", samples);
    separator = ", ";
  }
  text.add("}");
}

void write_note(NoteText& text, const patina::cluster::Suspect& suspect) {
  text.add("node ", suspect.node, ", function ", suspect.function);
}

void note_watched(std::span<const patina::cluster::WatchedNode> nodes) {
  note_profiles(nodes);
  if (!keeps_notes()) return;
  note_state("nodes", [copy = std::vector<patina::cluster::WatchedNode>(
                           nodes.begin(), nodes.end())] { return buckets_text(copy); });
}

void note_growth(double before, double after, double grown) {
  if (!keeps_notes()) return;
  note_event(
      call_and_result(NoteText().add("growth(", before, ", ", after, ")"), NoteText().add(grown)));
}

void note_bound(std::string_view metric, double share, std::optional<double> bound) {
  if (!keeps_notes()) return;
  note_event(
      call_and_result(NoteText().add("bound_of(node, ", std::string(metric), ", ", share, ")"),
                      NoteText().add(bound)));
}

void note_guilty(const patina::seeing::Profile& slow,
                 const std::vector<patina::seeing::Profile>& others, const std::string& guilty) {
  if (!keeps_notes()) return;
  NoteText call;
  call.add("guilty_function(slow  ", slow);
  for (const patina::seeing::Profile& other : others) call.add(",\n                other ", other);
  note_event(call_and_result(call.add(")"), NoteText().add(guilty)));
}

void note_suspect(const std::optional<patina::cluster::Suspect>& suspect) {
  if (!keeps_notes()) return;
  note_event(call_and_result(NoteText().add("find_slow(nodes)"), NoteText().add(suspect)));
}

}  // namespace testkit
