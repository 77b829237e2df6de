// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/cluster/plan.hpp>

namespace patina::cluster {

std::string encode_value(const Row& cells) { return '\0' + to_bytes(cells); }

std::optional<Row> row_of(std::string key, std::string value) {
  Row row{std::move(key)};
  if (value.starts_with('\0')) {
    std::optional<Row> cells = from_bytes<Row>(std::string_view(value).substr(1));
    if (!cells) return std::nullopt;
    row.insert(row.end(), cells->begin(), cells->end());
    return row;
  }
  std::int64_t number = 0;
  const char* const end = value.data() + value.size();
  const auto [stop, error] = std::from_chars(value.data(), end, number);
  if (error == std::errc() && stop == end)
    row.emplace_back(number);
  else
    row.emplace_back(std::move(value));
  return row;
}

}  // namespace patina::cluster
