// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/observability/histogram.hpp>

#include <algorithm>
#include <iterator>

namespace patina::seeing {

void Histogram::add(Passed passed) {
  const auto bound = std::lower_bound(bounds.begin(), bounds.end(), passed);
  ++counts_[static_cast<std::size_t>(std::distance(bounds.begin(), bound))];
  ++count_;
  sum_ += passed;
}

std::string seconds_text(Passed passed) {
  const std::int64_t nanoseconds = passed.count();
  std::string part = std::to_string(nanoseconds % 1'000'000'000);
  part.insert(0, 9 - std::min<std::size_t>(part.size(), 9), '0');
  part.erase(part.find_last_not_of('0') + 1);
  return std::to_string(nanoseconds / 1'000'000'000) + (part.empty() ? "" : "." + part);
}

}  // namespace patina::seeing
