// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Checks the rule "first committer wins" in real time: of two transactions that are open at the
// same time and write the same key, at most one commits. This rule needs a check of its own because
// of blind writes (writes to a key that the transaction has not read). No read reveals their order,
// so the check of the dependency graph would find such a violation only in small histories.
#include "isolation_links.hpp"
#include "isolation_story.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

namespace testkit::isolation {

namespace {

// The interval in which a writing transaction was certainly open: after BEGIN had returned, and
// before COMMIT was sent.
struct OpenSpan {
  std::uint64_t began;
  std::uint64_t committing;
  std::uint32_t writer;

  bool operator<(const OpenSpan& other) const {
    return std::tie(began, committing, writer) <
           std::tie(other.began, other.committing, other.writer);
  }
};

std::vector<OpenSpan> open_spans(const Versions& versions, const Key& key) {
  std::vector<OpenSpan> spans;
  for (const std::uint32_t writer : key.writers) {
    const TransactionRecord& record = versions.transactions()[writer];
    if (record.began && record.committing)
      spans.push_back({*record.began, *record.committing, writer});
  }
  std::sort(spans.begin(), spans.end());
  return spans;
}

Violation tell_overlap(const Versions& versions, const Key& key, const OpenSpan& first,
                       const OpenSpan& second) {
  Story story(versions.transactions(), Anomaly::real_time_order);
  for (const OpenSpan& span : {first, second})
    story.say(story.name(span.writer) + " " + words_of(versions.write_of(span.writer, key)) +
              ", and is open from " + std::to_string(span.began) + " to " +
              std::to_string(span.committing) + ".");
  story.say(
      "Each BEGIN had returned before the other's COMMIT was sent, so neither snapshot may "
      "hold the other's write.");
  story.say("Both have committed, though the second to commit should have had a write conflict.");
  return story.end();
}

}  // namespace

// It is enough to compare neighbours: the spans are sorted by their start, so if any two spans
// overlap, then some two neighbouring spans overlap too.
std::optional<Violation> overlapping_writers(const Versions& versions) {
  for (const Key& key : versions.keys()) {
    const std::vector<OpenSpan> spans = open_spans(versions, key);
    for (std::size_t i = 1; i < spans.size(); ++i)
      if (spans[i].began < spans[i - 1].committing)
        return tell_overlap(versions, key, spans[i - 1], spans[i]);
  }
  return std::nullopt;
}

}  // namespace testkit::isolation
