// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "isolation_links.hpp"

#include <algorithm>
#include <map>

namespace testkit::isolation {

namespace {

constexpr int rounds_max = 8;  // of conclusions from conclusions

// The order of a list is known as far as anybody has read it; all else was appended later.
void link_list(Links& links, std::uint32_t number, const Key& key) {
  const auto writer_at = [&](std::size_t place) {
    return key.writes.find(key.order[place])->second.writer;
  };
  const std::size_t size = key.order.size();
  const Reason order{Because::is_before, number, key.witness};
  for (std::size_t i = 1; i < size; ++i) links.before(writer_at(i - 1), writer_at(i), order);
  if (size > 0)
    for (const std::uint32_t writer : key.unordered)
      links.before(writer_at(size - 1), writer, order);
  if (!links.look.has_misses) return;
  Transactions up_to_date;
  for (const Reading& reading : key.readings) {
    const std::size_t seen =
        reading.version ? key.writes.find(*reading.version)->second.place + std::size_t{1} : 0;
    if (seen == size)
      up_to_date.push_back(reading.reader);
    else
      links.missed(reading.reader, writer_at(seen), number);
  }
  links.all_missed(up_to_date, key.unordered, number);
}

// Of a register the order of values shows where a transaction reads a value and replaces it.
void link_register(Links& links, std::uint32_t number, const Key& key) {
  if (!links.look.has_misses) return;
  std::map<Value, std::uint32_t> replaced;  // by whom
  Transactions first;                       // those that found no value
  for (const Reading& reading : key.readings) {
    if (!reading.version)
      first.push_back(reading.reader);
    else if (key.is_written_by(reading.reader))
      replaced.emplace(*reading.version, reading.reader);
  }
  links.all_missed(first, key.writers, number);
  for (const Reading& reading : key.readings) {
    const auto by = reading.version ? replaced.find(*reading.version) : replaced.end();
    if (by != replaced.end()) links.missed(reading.reader, by->second, number);
  }
}

}  // namespace

void Links::before(std::uint32_t first, std::uint32_t second, const Reason& reason) {
  if (first == second) return;
  graph.link(graph.node(first, Point::commit), graph.node(second, Point::snapshot), reason);
}

void Links::missed(std::uint32_t reader, std::uint32_t writer, std::uint32_t key) {
  if (reader == writer) return;
  graph.link(graph.node(reader, Point::snapshot), graph.node(writer, Point::commit),
             {Because::missed, key, none});
}

// Through a node between them, so that n and m transactions are n + m links. That node would join a
// reader with itself if it writes, too; at most one does, as only one can have replaced a version.
void Links::all_missed(const Transactions& readers, const Transactions& writers,
                       std::uint32_t key) {
  if (readers.empty() || writers.empty()) return;
  const std::uint32_t between = graph.add_node();
  for (const std::uint32_t writer : writers)
    graph.link(between, graph.node(writer, Point::commit), {Because::missed, key, none});
  for (const std::uint32_t reader : readers) {
    if (!std::binary_search(writers.begin(), writers.end(), reader))
      graph.link(graph.node(reader, Point::snapshot), between);
    else
      for (const std::uint32_t writer : writers) missed(reader, writer, key);
  }
}

void link_versions(Links& links) {
  for (std::uint32_t i = 0; i < links.versions.keys().size(); ++i) {
    const Key& key = links.versions.keys()[i];
    key.is_list ? link_list(links, i, key) : link_register(links, i, key);
    if (!links.look.has_reads) continue;
    for (const Reading& reading : key.readings)
      if (reading.version)
        links.before(key.writes.find(*reading.version)->second.writer, reading.reader,
                     {Because::was_read, i, none});
  }
}

std::vector<Step> cycle(const Versions& versions, const Look& look) {
  Links links(versions, look);
  link_versions(links);
  if (look.has_timestamps) link_timestamps(links);
  if (look.has_times) link_times(links);
  if (look.has_calls) link_calls(links);
  std::vector<Step> steps = links.graph.cycle();
  for (int i = 0; i < rounds_max && look.is_thorough && steps.empty() && settle(links); ++i)
    steps = links.graph.cycle();
  return steps;
}

}  // namespace testkit::isolation
