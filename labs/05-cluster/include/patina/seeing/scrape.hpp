// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Scrape: the metrics that a node showed at one moment, read again from their text.
//
// Interface:
//   read_scrape(text)                            nothing: that is no text of Prometheus' format
//   scrape.value("patina_groups", {})            of one sample; 0: there is none
//   scrape.all("patina_requests_total")          all samples of a name
//
// It reads what exposition.hpp writes, and what other programs write in the same format. Comments
// and times after values are left out. A sample's labels are a map, so their order does not count.
// Source: prometheus.io, Exposition formats.
// Thread rule: value types.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patina::seeing {

using LabelMap = std::map<std::string, std::string>;

struct Sample {
  LabelMap labels;
  double value = 0;
  friend bool operator==(const Sample&, const Sample&) = default;
};

struct Scrape {
  std::map<std::string, std::vector<Sample>, std::less<>> metrics;

  const std::vector<Sample>& all(std::string_view name) const {
    static const std::vector<Sample> none;
    const auto found = metrics.find(name);
    return found == metrics.end() ? none : found->second;
  }
  double value(std::string_view name, const LabelMap& labels = {}) const {
    for (const Sample& sample : all(name))
      if (sample.labels == labels) return sample.value;
    return 0;
  }
};

namespace detail {

// "a\nb" up to its closing quote, which is taken too. false: there is none.
inline bool take_label(std::string_view& line, std::string& value) {
  while (!line.empty()) {
    const char byte = line[0];
    line.remove_prefix(1);
    if (byte == '"') return true;
    if (byte == '\\' && !line.empty()) {
      value += line[0] == 'n' ? '\n' : line[0];
      line.remove_prefix(1);
    } else {
      value += byte;
    }
  }
  return false;
}

inline bool take_labels(std::string_view& line, LabelMap& labels) {
  while (!line.empty() && line[0] != '}') {
    const std::size_t equals = line.find("=\"");
    if (equals == line.npos) return false;
    std::string name(line.substr(0, equals));
    std::string value;
    line.remove_prefix(equals + 2);
    if (!take_label(line, value)) return false;
    if (line.starts_with(',')) line.remove_prefix(1);
    labels.emplace(std::move(name), std::move(value));
  }
  if (line.empty()) return false;
  line.remove_prefix(1);
  return true;
}

inline std::optional<double> number_in(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  const std::string word(text.substr(0, text.find(' ')));
  char* end = nullptr;
  const double value = std::strtod(word.c_str(), &end);  // it knows +Inf and NaN too
  if (word.empty() || *end != '\0') return std::nullopt;
  return value;
}

}  // namespace detail

inline std::optional<Scrape> read_scrape(std::string_view text) {
  Scrape scrape;
  while (!text.empty()) {
    std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    if (line.empty() || line[0] == '#') continue;
    const std::size_t end = line.find_first_of("{ ");
    if (end == line.npos || end == 0) return std::nullopt;
    const std::string name(line.substr(0, end));
    const bool has_labels = line[end] == '{';
    line.remove_prefix(end + 1);
    Sample sample;
    if (has_labels && !detail::take_labels(line, sample.labels)) return std::nullopt;
    const std::optional<double> value = detail::number_in(line);
    if (!value) return std::nullopt;
    sample.value = *value;
    scrape.metrics[name].push_back(std::move(sample));
  }
  return scrape;
}

}  // namespace patina::seeing
