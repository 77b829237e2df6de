// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/encoding.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/hundredths.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <cassert>
#include <cmath>

namespace grader {
namespace {

constexpr std::size_t whole_digits_max = 9;

// Replaces the characters that East Asian keyboards and typographic number formats produce.
std::string in_ascii(const std::string& cell) {
  constexpr char32_t full_width_offset = U'！' - U'!';
  std::string ascii;
  for (std::size_t at = 0; at < cell.size();) {
    char32_t c = next_character(cell, at);
    if (c >= U'！' && c <= U'～') c -= full_width_offset;
    if (c == U'−' || c == U'–') c = U'-';
    if (c == U'。') c = U'.';
    if (c == U'\u00A0' || c == U'\u202F' || c == U'\u3000') c = U' ';
    ascii += c < 0x80 ? static_cast<char>(c) : '?';
  }
  ascii = without_margins(ascii);
  return ascii.starts_with('\'') ? ascii.substr(1) : ascii;  // Excel's mark for text
}

}  // namespace

Hundredths Hundredths::of(const Points& points) { return {std::llround(points.rounded() * 100)}; }

std::string Hundredths::text() const {
  return (count < 0 ? "-" : "") + Points(std::abs(count), 100).text();
}

Hundredths Adjustment::applied_to(Hundredths sum) const {
  assert(sum.count >= 0);
  if (!is_percentage) return sum + amount;
  constexpr std::int64_t whole = 10'000;  // 100 %, in hundredths
  assert(amount.count >= -whole);
  return {(sum.count * (whole + amount.count) + whole / 2) / whole};
}

std::string Adjustment::text() const {
  return fmt::format("{}{}{}", amount.count > 0 ? "+" : "", amount.text(),
                     is_percentage ? "%" : "");
}

std::optional<Hundredths> hundredths_in(const std::string& cell) {
  std::string number = in_ascii(cell);
  const bool is_negative = number.starts_with('-');
  if (is_negative || number.starts_with('+')) number.erase(0, 1);
  const std::size_t point = std::min(number.find_first_of(".,"), number.size());
  const std::string decimals = number.substr(std::min(point + 1, number.size()));
  const std::string digits = number.substr(0, point) + decimals;
  if (digits.empty() || point > whole_digits_max) return std::nullopt;
  if (digits.find_first_not_of("0123456789") != std::string::npos) return std::nullopt;
  const std::int64_t thousandths = std::stoll((digits + "000").substr(0, point + 3));
  const std::int64_t count = (thousandths + 5) / 10;
  return Hundredths{is_negative ? -count : count};
}

std::optional<Adjustment> adjustment_in(const std::string& cell) {
  std::string number = in_ascii(cell);
  const bool is_percentage = number.ends_with('%');
  if (is_percentage) number.pop_back();
  const std::optional<Hundredths> amount = hundredths_in(number);
  if (!amount) return std::nullopt;
  return Adjustment{*amount, is_percentage && amount->count != 0};
}

std::string text_or_blank(const std::optional<Hundredths>& points) {
  return points ? points->text() : "";
}

}  // namespace grader
