// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "file_records.hpp"

#include <patina/raft/encoding.hpp>
#include <patina/storage/crc32c.hpp>

#include <cstdint>
#include <vector>

namespace testkit::storage {
namespace {

// The format is that of task 3c's record.hpp.
constexpr std::size_t checksum_bytes = 8;
constexpr std::size_t head_bytes = 24;
enum class StoredKind : std::uint64_t { hard_state = 1, entry = 2, synced = 3, snapshot = 4 };

constexpr std::size_t told_records_max = 10;

std::string record_words(StoredKind kind, std::string_view payload) {
  patina::raft::Decoder from(payload);
  const std::string first = std::to_string(from.number());
  const std::string second = std::to_string(from.number());
  if (kind == StoredKind::hard_state) return "term " + first + " vote " + second;
  if (kind == StoredKind::entry) return "entry " + first + ":" + second;
  if (kind == StoredKind::synced) return "synced";
  if (kind == StoredKind::snapshot)
    return "a snapshot of entry " + second + "; segments count from " + first;
  return "a record of an unknown kind";
}

}  // namespace

std::string records_text(std::string_view bytes) {
  std::vector<std::string> records;
  std::size_t offset = 0;
  while (bytes.size() - offset >= head_bytes) {
    const std::string_view rest = bytes.substr(offset);
    patina::raft::Decoder head(rest);
    const std::uint64_t checksum = head.number();
    const std::uint64_t size = head.number();
    const auto kind = static_cast<StoredKind>(head.number());
    if (size > rest.size() - head_bytes) break;
    const std::string_view record = rest.substr(0, head_bytes + size);
    if (patina::storage::crc32c(record.substr(checksum_bytes)) != checksum) break;
    records.push_back(record_words(kind, record.substr(head_bytes)));
    offset += record.size();
  }
  if (records.empty()) return "";
  if (offset < bytes.size()) records.push_back("damage at byte " + std::to_string(offset));
  if (records.size() > told_records_max) {
    records.erase(records.begin() + 2, records.end() - (told_records_max - 3));
    records.insert(records.begin() + 2, "...");
  }
  std::string text;
  for (const std::string& record : records) text += (text.empty() ? "" : ", ") + record;
  return text;
}

}  // namespace testkit::storage
