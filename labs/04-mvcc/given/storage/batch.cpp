// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/batch.hpp>

namespace patina::storage {

void Batch::put(Family family, std::string key, std::string value) {
  changes_.push_back({family, std::move(key), std::move(value)});
}

void Batch::erase(Family family, std::string key) {
  changes_.push_back({family, std::move(key), std::nullopt});
}

void Batch::add(Batch other) {
  changes_.insert(changes_.end(), std::make_move_iterator(other.changes_.begin()),
                  std::make_move_iterator(other.changes_.end()));
}

std::string encode(const Batch& batch) {
  ByteWriter writer;
  for (const Change& change : batch.changes()) {
    const int family = static_cast<int>(change.family);
    writer.byte(static_cast<std::uint8_t>(2 * family + (change.value ? 1 : 0)));
    writer.text(change.key);
    if (change.value) writer.text(*change.value);
  }
  return std::move(writer).take();
}

std::optional<Batch> decode_batch(std::string_view bytes) {
  ByteReader reader(bytes);
  Batch batch;
  while (!reader.is_at_end()) {
    const std::uint8_t kind = reader.byte();
    if (kind / 2 >= std::size(families)) return std::nullopt;
    std::string key(reader.text());
    if (kind % 2 != 0)
      batch.put(families[kind / 2], std::move(key), std::string(reader.text()));
    else
      batch.erase(families[kind / 2], std::move(key));
  }
  if (!reader.is_whole()) return std::nullopt;
  return batch;
}

}  // namespace patina::storage
