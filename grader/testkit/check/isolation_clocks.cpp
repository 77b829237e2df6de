// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What timestamps and times show of the order of transactions, and of the values of a key.
#include "isolation_links.hpp"

#include <algorithm>
#include <map>
#include <tuple>

namespace testkit::isolation {

namespace {

constexpr std::uint64_t never = TransactionRecord::never;

// When a write of a key took effect at the earliest and at the latest, by some clock.
struct Span {
  std::uint32_t writer = none;
  std::uint64_t low = 0;
  std::uint64_t high = never;

  bool operator<(const Span& other) const {
    return std::tie(low, writer) < std::tie(other.low, other.writer);
  }
};

// A point of a transaction by a clock: after all that was before this time, before all that comes
// later, or both.
struct Mark {
  std::uint64_t time = 0;
  bool is_late = false;  // a snapshot holds what was committed at its own timestamp
  std::uint32_t node = none;
  bool is_after = false;
  bool is_before = false;

  bool is_at(const Mark& other) const { return time == other.time && is_late == other.is_late; }
  bool operator<(const Mark& other) const {
    return std::tie(time, is_late, node) < std::tie(other.time, other.is_late, other.node);
  }
};

// Calls `found` with writers of `spans`, which are sorted, whose writes came after `time`: not with
// all of them, but with the first, so that each other one came after one of these.
template <class Found>
void first_after(std::uint64_t time, const std::vector<Span>& spans, std::uint32_t but,
                 Found&& found) {
  auto span =
      std::upper_bound(spans.begin(), spans.end(), time,
                       [](std::uint64_t left, const Span& right) { return left < right.low; });
  std::uint64_t end = never;
  for (; span != spans.end() && span->low <= end; ++span) {
    if (span->writer == but) continue;
    found(span->writer);
    end = std::min(end, span->high);
  }
}

// Who reads a register's value misses all that was written there after it.
void link_missed(Links& links, std::uint32_t number, const std::vector<Span>& spans) {
  const Key& key = links.versions.keys()[number];
  std::map<std::uint32_t, std::uint64_t> ends;  // of each writer
  for (const Span& span : spans) ends.emplace(span.writer, span.high);
  for (const Reading& reading : key.readings) {
    if (!reading.version) continue;
    const auto end = ends.find(key.writes.find(*reading.version)->second.writer);
    if (end != ends.end() && end->second != never)
      first_after(end->second, spans, reading.reader,
                  [&](std::uint32_t writer) { links.missed(reading.reader, writer, number); });
  }
}

// When a transaction had certainly committed.
std::uint64_t end_of(const TransactionRecord& record) {
  return record.outcome == Outcome::committed ? record.ends : never;
}

// A chain of moments, so that n points in order are a few n links.
void link_chain(Links& links, std::vector<Mark> marks, Because because) {
  std::sort(marks.begin(), marks.end());
  std::uint32_t moment = links.graph.add_node();
  for (std::size_t i = 0; i < marks.size();) {
    const std::uint32_t next = links.graph.add_node();
    links.graph.link(moment, next);
    const Mark& first = marks[i];
    for (; i < marks.size() && marks[i].is_at(first); ++i) {
      if (marks[i].is_after) links.graph.link(moment, marks[i].node, {because, none, none});
      if (marks[i].is_before) links.graph.link(marks[i].node, next);
    }
    moment = next;
  }
}

// Writes of one key are in the order of their commit timestamps.
void link_writes(Links& links, std::uint32_t number) {
  const Key& key = links.versions.keys()[number];
  std::vector<Span> spans;
  for (const std::uint32_t writer : key.writers) {
    const TransactionRecord& record = links.transactions[writer];
    if (record.commit_timestamp)
      spans.push_back({writer, *record.commit_timestamp, *record.commit_timestamp});
    else if (record.start_timestamp && *record.start_timestamp != never)
      spans.push_back({writer, *record.start_timestamp + 1, never});
  }
  std::sort(spans.begin(), spans.end());
  for (const Span& span : spans)
    if (span.high != never)
      first_after(span.high, spans, span.writer, [&](std::uint32_t writer) {
        links.before(span.writer, writer, {Because::is_older, number, none});
      });
  if (!key.is_list) link_missed(links, number, spans);
}

}  // namespace

// A serial order need not be that of the timestamps; that of one key's values is. A read at the
// greatest timestamp there is asks for what is newest, and has no certain place.
void link_timestamps(Links& links) {
  std::vector<bool> is_writer(links.transactions.size());
  for (std::uint32_t i = 0; i < links.versions.keys().size(); ++i) {
    link_writes(links, i);
    for (const std::uint32_t writer : links.versions.keys()[i].writers) is_writer[writer] = true;
  }
  if (!links.look.has_snapshots) return;
  std::vector<Mark> marks;
  for (std::uint32_t i = 0; i < links.transactions.size(); ++i) {
    if (!links.versions.has_committed(i)) continue;
    const auto start = links.transactions[i].start_timestamp;
    const auto commit = links.transactions[i].commit_timestamp;
    if (start && *start != never)
      marks.push_back({*start, true, links.graph.node(i, Point::snapshot), true, true});
    if (commit && is_writer[i])
      marks.push_back({*commit, false, links.graph.node(i, Point::commit), true, true});
  }
  link_chain(links, std::move(marks), Because::timestamps);
}

void link_times(Links& links) {
  for (std::uint32_t i = 0; i < links.versions.keys().size(); ++i) {
    const Key& key = links.versions.keys()[i];
    if (key.is_list) continue;
    std::vector<Span> spans;
    for (const std::uint32_t writer : key.writers)
      spans.push_back(
          {writer, links.transactions[writer].begins, end_of(links.transactions[writer])});
    std::sort(spans.begin(), spans.end());
    link_missed(links, i, spans);
  }
  std::vector<Mark> marks;
  for (std::uint32_t i = 0; i < links.transactions.size(); ++i) {
    if (!links.versions.has_committed(i)) continue;
    const TransactionRecord& record = links.transactions[i];
    marks.push_back({record.begins, false, links.graph.node(i, Point::snapshot), true, false});
    if (end_of(record) != never)
      marks.push_back({record.ends, false, links.graph.node(i, Point::commit), false, true});
  }
  link_chain(links, std::move(marks), Because::time);
}

// A chain of its own: it orders snapshots before commits, and nothing else.
void link_calls(Links& links) {
  std::vector<Mark> marks;
  for (std::uint32_t i = 0; i < links.transactions.size(); ++i) {
    if (!links.versions.has_committed(i)) continue;
    const TransactionRecord& record = links.transactions[i];
    const bool is_writer = std::any_of(record.operations.begin(), record.operations.end(),
                                       [](const Operation& one) { return one.is_write(); });
    if (record.began)
      marks.push_back({*record.began, false, links.graph.node(i, Point::snapshot), false, true});
    if (record.committing && is_writer)
      marks.push_back({*record.committing, false, links.graph.node(i, Point::commit), true, false});
  }
  link_chain(links, std::move(marks), Because::was_open);
}

}  // namespace testkit::isolation
