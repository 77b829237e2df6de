// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/scan_cursors.hpp>

#include <utility>

namespace patina::resp {

// The hash is FNV-1a, followed by SplitMix64's finalizer. Do not change it, because clients hold
// cursors across upgrades.
std::uint64_t ScanCursors::number_of(std::string_view place) {
  std::uint64_t hash = 0xcbf29ce484222325;
  for (const char byte : place) hash = (hash ^ static_cast<unsigned char>(byte)) * 0x100000001b3;
  hash = (hash ^ (hash >> 30)) * 0xbf58476d1ce4e5b9;
  hash = (hash ^ (hash >> 27)) * 0x94d049bb133111eb;
  return (hash ^ (hash >> 31)) >> 12 | std::uint64_t{1} << 52;
}

std::optional<std::string> ScanCursors::find(std::uint64_t number) const {
  if (number == 0) return std::string();
  const auto found = places_.find(number);
  if (found == places_.end()) return std::nullopt;
  return found->second.place;
}

std::uint64_t ScanCursors::keep(std::string place) {
  const std::uint64_t number = number_of(place);
  forget(number);
  bytes_ += place.size();
  while (!places_.empty() && (places_.size() >= kept_max || bytes_ > bytes_max))
    forget(numbers_.begin()->second);
  numbers_.emplace(++turns_, number);
  places_.emplace(number, Kept{std::move(place), turns_});
  return number;
}

void ScanCursors::forget(std::uint64_t number) {
  const auto found = places_.find(number);
  if (found == places_.end()) return;
  bytes_ -= found->second.place.size();
  numbers_.erase(found->second.turn);
  places_.erase(found);
}

}  // namespace patina::resp
