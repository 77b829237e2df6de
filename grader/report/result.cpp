// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/report/result.hpp>

#include <numeric>
#include <stdexcept>

namespace grader {
namespace {

std::int64_t multiply(std::int64_t a, std::int64_t b) {
  std::int64_t product = 0;
  if (__builtin_mul_overflow(a, b, &product))
    throw std::overflow_error("points: a fraction grew too large");
  return product;
}

std::int64_t add(std::int64_t a, std::int64_t b) {
  std::int64_t sum = 0;
  if (__builtin_add_overflow(a, b, &sum))
    throw std::overflow_error("points: a fraction grew too large");
  return sum;
}

// Hundredths of a point, half up.
std::int64_t hundredths(std::int64_t numerator, std::int64_t denominator) {
  const std::int64_t whole = numerator / denominator;
  const std::int64_t rest = numerator % denominator;
  return add(multiply(whole, 100),
             add(multiply(rest, 200), denominator) / multiply(denominator, 2));
}

}  // namespace

Points::Points(std::int64_t numerator, std::int64_t denominator) {
  if (numerator < 0) throw std::invalid_argument("points are never negative");
  if (denominator <= 0) throw std::invalid_argument("points have a positive denominator");
  const std::int64_t divisor = std::gcd(numerator, denominator);
  numerator_ = numerator / divisor;
  denominator_ = denominator / divisor;
}

Points& Points::operator+=(const Points& other) {
  const std::int64_t shared = std::gcd(denominator_, other.denominator_);
  const std::int64_t our_factor = other.denominator_ / shared;
  const std::int64_t their_factor = denominator_ / shared;
  *this = Points(add(multiply(numerator_, our_factor), multiply(other.numerator_, their_factor)),
                 multiply(denominator_, our_factor));
  return *this;
}

double Points::rounded() const {
  return static_cast<double>(hundredths(numerator_, denominator_)) / 100.0;
}

std::string Points::text() const {
  const std::int64_t value = hundredths(numerator_, denominator_);
  std::string text = std::to_string(value / 100);
  if (value % 100 == 0) return text;
  text += '.';
  text += static_cast<char>('0' + value % 100 / 10);
  if (value % 10 != 0) text += static_cast<char>('0' + value % 10);
  return text;
}

}  // namespace grader
