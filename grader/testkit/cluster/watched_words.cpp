// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/watched_words.hpp>

namespace testkit {
namespace {

// Counts are cumulative, so a bucket with the count of the one before it adds nothing.
std::string rising_buckets(const std::vector<patina::seeing::Sample>& buckets) {
  NoteText text;
  double below = 0;
  for (const patina::seeing::Sample& bucket : buckets) {
    const auto bound = bucket.labels.find("le");
    if (bound != bucket.labels.end() && bucket.value != below)
      text.add(text.words.empty() ? "" : ", ", bound->second.c_str(), ": ", bucket.value);
    below = bucket.value;
  }
  return text.words;
}

}  // namespace

void write_note(NoteText& text, const patina::seeing::Profile& profile) {
  const char* separator = "";
  text.add("{");
  for (const auto& [stack, samples] : profile) {
    text.add(separator, stack.empty() ? "" : stack.back().c_str(), ": ", samples);
    separator = ", ";
  }
  text.add("}");
}

void write_note(NoteText& text, const patina::cluster::Suspect& suspect) {
  text.add("node ", suspect.node, ", function ", suspect.function);
}

std::string nodes_text(const std::vector<patina::cluster::WatchedNode>& nodes) {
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

}  // namespace testkit
