// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// PageStamp: the last 24 bytes of each page in a SqliteEngine's file, which hold the page's
// checksum. SQLite reserves these bytes for extensions (sqlite.org/fileformat2.html, 1.3.4).
//
// Interface:
//   stamp_page(page, number, origin)   writes the stamp
//   is_intact(page, number)            does the checksum match, for page `number`?
//   stamp_of(page)                     the page's stamp, not verified
//   is_edited_by_other(first_page)     has SQLite written this page without stamping it?
//   add_to_wal_sum(sum, bytes)         SQLite's checksum of WAL frames (fileformat2.html, 4.2)
//
// Invariant: stamping does not change a page's WAL checksum. SQLite computes that checksum before a
// VFS sees the page, and recovery would drop a frame that no longer matched it. The checksum is
// linear, so the stamp's last two 32-bit words (`balance`) are chosen to cancel the effect of its
// other four. All words are in the machine's byte order, like those of the WAL checksum.
// Thread rule: pure functions.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

namespace patina::storage {

inline constexpr std::size_t page_bytes = 4096;
inline constexpr std::size_t wal_header_bytes = 32;
inline constexpr std::size_t frame_header_bytes = 24;
inline constexpr std::size_t frame_bytes = frame_header_bytes + page_bytes;

using WalSum = std::array<std::uint32_t, 2>;
using PageBytes = std::span<const char, page_bytes>;

// Identifies the WAL frame in which a page was written. A checkpoint copies this, with the page,
// into the database file.
struct PageOrigin {
  std::uint32_t position = 0;       // the frame's number, from 1, plus the WAL's salt_at()
  std::uint32_t synced_frames = 0;  // frames that were committed and synced before this one
  friend bool operator==(const PageOrigin&, const PageOrigin&) = default;
};

struct PageStamp {
  PageOrigin origin;
  std::uint32_t change_counter = 0;  // page 1 only: a copy of the file header's change counter
  std::uint32_t checksum = 0;        // CRC-32C of all bytes before it, plus the page's number
  WalSum balance{};
  friend bool operator==(const PageStamp&, const PageStamp&) = default;
};

void stamp_page(std::span<char, page_bytes> page, std::uint32_t number, PageOrigin origin);
bool is_intact(PageBytes page, std::uint32_t number);
PageStamp stamp_of(PageBytes page);

// REQUIRES: the page is not intact.
bool is_edited_by_other(PageBytes first_page);

// REQUIRES: the size of `bytes` is a multiple of 8.
WalSum add_to_wal_sum(WalSum sum, std::string_view bytes);

// Combines the two salts of a WAL header or frame header into one word. The second salt is random,
// but a simulated process may draw the same number after each crash. The word still changes,
// because the first salt counts the WAL's restarts.
std::uint32_t salt_at(const char* bytes);

// Reads a 32-bit big-endian number, the form in which SQLite's headers store numbers.
std::uint32_t big_endian_at(const char* bytes);

}  // namespace patina::storage
