// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Exposition: metrics in Prometheus' text format, version 0.0.4.
//
//   Exposition metrics;
//   metrics.begin("patina_requests_total", Exposition::counter, "Commands of clients");
//   metrics.add({{"command", "GET"}}, 17);
//   std::move(metrics).take()
//
// Interface:
//   begin(name, type, help)     a metric: all samples up to the next begin() are of it
//   add(labels, value)          a sample of a counter or a gauge; a value may be a text
//   add(labels, histogram)      all lines of a histogram: its buckets, _sum and _count
//
// Invariants: the lines of a metric stand together, its HELP and TYPE first, and a name begins once
// (asserts). A bucket counts all that took no longer than its bound, so each holds the ones before
// it, and the last, +Inf, is the count. The caller gives no two samples the same labels.
// Source: prometheus.io, Exposition formats.
// Thread rule: one thread.
#pragma once

#include <server/observability/histogram.hpp>
#include <server/observability/text.hpp>

#include <concepts>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patina::seeing {

using Labels = std::vector<std::pair<std::string_view, std::string>>;

class Exposition {
 public:
  static constexpr std::string_view content_type = "text/plain; version=0.0.4; charset=utf-8";
  static constexpr std::string_view counter = "counter", gauge = "gauge", histogram = "histogram";

  // REQUIRES: name and labels are words of a-z, 0-9 and _; `help` is one line without backslashes.
  void begin(std::string_view name, std::string_view type, std::string_view help);

  void add(const Labels& labels, std::string_view value);
  template <std::integral Number>
  void add(const Labels& labels, Number value) {
    line("", labels, std::to_string(value));
  }

  void add(const Labels& labels, const Histogram& measured);

  std::string take() && { return std::move(text_); }

 private:
  void line(std::string_view suffix, const Labels& labels, std::string_view value);

  std::set<std::string> names_;
  std::string name_;
  std::string text_;
};

}  // namespace patina::seeing
