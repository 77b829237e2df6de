// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Points as a gradebook has them: a whole number of hundredths, so that sums are exact.
//
// Interface:
//   Hundredths::of(points)   whole points, or the points of tests, rounded half up
//   hundredths_in(cell)      the number in a cell as spreadsheets save it: "12,50", ".5", "7.3333",
//                            or with full-width digits. It is rounded half away from zero
//   adjustment_in(cell)      the same, or a percentage: "-10%"
//   adjustment.applied_to(sum)
//
// Thread rule: plain values.
#pragma once

#include <grader/report/result.hpp>

#include <compare>
#include <cstdint>
#include <optional>
#include <string>

namespace grader {

struct Hundredths {
  std::int64_t count = 0;

  static Hundredths of(int points) { return {std::int64_t{points} * 100}; }
  static Hundredths of(const Points& points);
  [[nodiscard]] std::string text() const;  // "12.5", "-3"
  friend Hundredths operator+(Hundredths a, Hundredths b) { return {a.count + b.count}; }
  friend auto operator<=>(const Hundredths&, const Hundredths&) = default;
};

struct Adjustment {
  Hundredths amount;
  bool is_percentage = false;

  [[nodiscard]] Hundredths applied_to(Hundredths sum) const;
  [[nodiscard]] std::string text() const;  // "+2", "-10%"
  friend auto operator<=>(const Adjustment&, const Adjustment&) = default;
};

std::optional<Hundredths> hundredths_in(const std::string& cell);
std::optional<Adjustment> adjustment_in(const std::string& cell);
std::string text_or_blank(const std::optional<Hundredths>& points);

}  // namespace grader
