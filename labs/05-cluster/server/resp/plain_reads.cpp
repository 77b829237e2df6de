// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/plain_reads.hpp>

#include <server/resp/data_commands.hpp>

#include <algorithm>
#include <functional>

namespace patina::resp {

void PlainReads::add(const CommandRow& row, const Words& words) {
  for (const std::string_view key : keys_of(row, words)) keys_.set(bit_of(key));
  if (row.keys.first != 0) return;
  if (row.name != "RANGE") {
    has_listed_keys_ = true;
    return;
  }
  mvcc::Range read(words.size() > 1 ? words[1].substr(0, key_bytes_max) : "");
  if (words.size() > 2 && !words[2].empty() && words[2].size() <= key_bytes_max)
    read.end = words[2];
  if (!range_) range_ = read;
  range_->begin = std::min(range_->begin, read.begin);
  range_->end = range_->end && read.end ? std::max(range_->end, read.end) : std::nullopt;
}

bool PlainReads::has_read_value(const std::string& key) const {
  return keys_[bit_of(key)] ||
         (range_ && key >= range_->begin && (!range_->end || key < *range_->end));
}

std::size_t PlainReads::bit_of(std::string_view key) const {
  return std::hash<std::string_view>()(key) % keys_.size();
}

}  // namespace patina::resp
