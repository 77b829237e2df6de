// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "ledger.hpp"

#include <patina/base/assert.hpp>

#include <algorithm>
#include <cstring>

namespace patina::chaos {

std::string value_of(std::uint64_t version, std::size_t bytes) {
  PATINA_ASSERT(bytes >= sizeof version, "a value has room for its version");
  std::string value(bytes + sizeof version, '\0');
  char* const room = value.data();
  std::uint64_t word = version;
  for (std::size_t at = 0; at < bytes; at += sizeof word) {
    std::memcpy(room + at, &word, sizeof word);
    word = word * 6364136223846793005U + 1442695040888963407U;  // Knuth's MMIX generator
  }
  value.resize(bytes);
  return value;
}

std::string Ledger::objection(const std::string& key, std::optional<std::string_view> value) {
  Row& row = rows_[key];
  const std::string expected =
      row.certain ? "version " + std::to_string(row.certain->version) + " was acknowledged"
                  : "no write was acknowledged";
  const std::string name = key.substr(0, 24);
  if (!value) return row.certain ? name + " has no value, though " + expected + "." : "";
  std::uint64_t version = 0;
  std::memcpy(&version, value->data(), std::min(sizeof version, value->size()));
  const auto late = std::find_if(row.possible.begin(), row.possible.end(),
                                 [&](const Written& each) { return each.version == version; });
  if (late != row.possible.end()) {
    row.certain = *late;
    row.possible.erase(late);
  }
  if (!row.certain || row.certain->version != version)
    return name + " holds version " + std::to_string(version) + ", though " + expected + ".";
  if (*value != value_of(version, row.certain->bytes))
    return name + " holds other bytes than were written as version " + std::to_string(version) +
           ".";
  return "";
}

std::vector<std::string> Ledger::keys(const std::string& begin, const std::string& end) const {
  std::vector<std::string> found;
  for (auto row = rows_.lower_bound(begin); row != rows_.lower_bound(end); ++row)
    if (row->second.certain) found.push_back(row->first);
  return found;
}

}  // namespace patina::chaos
