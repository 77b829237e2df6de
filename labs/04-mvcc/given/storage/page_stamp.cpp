// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/page_stamp.hpp>

#include <patina/storage/crc32c.hpp>

#include <cstring>

namespace patina::storage {

namespace {

static_assert(sizeof(PageStamp) == 24);
constexpr std::size_t stamp_offset = page_bytes - sizeof(PageStamp);
constexpr std::size_t checked_bytes = stamp_offset + offsetof(PageStamp, checksum);
// The file's header holds its change counter twice (fileformat2.html, 1.3.16).
constexpr std::size_t change_counter_offset = 24;
constexpr std::size_t valid_for_offset = 92;

#ifdef __x86_64__
// This function runs for every page that is read or written, so sanitizers are turned off for it:
// they would check each load.
__attribute__((target("sse4.2"), no_sanitize("address", "thread", "undefined"))) std::uint32_t
page_crc_by_cpu(const char* page) {
  static_assert(checked_bytes % 8 == 4);
  unsigned long long crc = 0xffffffffU;
  const char* const last = page + checked_bytes - 4;
  for (; page != last; page += 8) {
    unsigned long long word = 0;
    __builtin_memcpy(&word, page, 8);
    crc = __builtin_ia32_crc32di(crc, word);
  }
  return ~__builtin_ia32_crc32si(static_cast<std::uint32_t>(crc), detail::crc32c_word(last));
}
#endif

std::uint32_t page_crc(PageBytes page) {
#ifdef __x86_64__
  if (__builtin_cpu_supports("sse4.2")) return page_crc_by_cpu(page.data());
#endif
  return crc32c({page.data(), checked_bytes});
}

}  // namespace

void stamp_page(std::span<char, page_bytes> page, std::uint32_t number, PageOrigin origin) {
  char* const place = page.data() + stamp_offset;
  const WalSum wanted = add_to_wal_sum({}, {place, sizeof(PageStamp)});
  PageStamp stamp;
  stamp.origin = origin;
  if (number == 1) stamp.change_counter = big_endian_at(&page[change_counter_offset]);
  std::memcpy(place, &stamp, sizeof stamp);
  stamp.checksum = page_crc(page) + number;
  std::memcpy(place, &stamp, sizeof stamp);
  const WalSum sum = add_to_wal_sum({}, {place, offsetof(PageStamp, balance)});
  stamp.balance = {wanted[0] - sum[0] - sum[1], wanted[1] - sum[1] - wanted[0]};
  std::memcpy(place, &stamp, sizeof stamp);
}

bool is_intact(PageBytes page, std::uint32_t number) {
  return stamp_of(page).checksum == page_crc(page) + number;
}

PageStamp stamp_of(PageBytes page) {
  PageStamp stamp;
  std::memcpy(static_cast<void*>(&stamp), page.data() + stamp_offset, sizeof stamp);
  return stamp;
}

bool is_edited_by_other(PageBytes first_page) {
  constexpr std::uint32_t edits_max = 1 << 16;
  const PageStamp stamp = stamp_of(first_page);
  const std::uint32_t counter = big_endian_at(&first_page[change_counter_offset]);
  if (counter != big_endian_at(&first_page[valid_for_offset])) return false;
  if (stamp == PageStamp{}) return true;  // VACUUM builds new pages, with an all-zero stamp
  // The header's change counter differs from the stamp's copy if another program has edited the
  // page, but also if that copy is damaged. To tell which, put the header's counter into the stamp.
  // If the checksum then matches, the copy was damaged.
  std::array<char, page_bytes> repaired{};
  std::memcpy(repaired.data(), first_page.data(), page_bytes);
  std::memcpy(&repaired[stamp_offset + offsetof(PageStamp, change_counter)], &counter, 4);
  const std::uint32_t edits = counter - stamp.change_counter;
  return edits > 0 && edits < edits_max && !is_intact(repaired, 1);
}

WalSum add_to_wal_sum(WalSum sum, std::string_view bytes) {
  for (std::size_t at = 0; at < bytes.size(); at += sizeof(WalSum)) {
    WalSum words{};
    std::memcpy(words.data(), bytes.data() + at, sizeof words);
    sum[0] += words[0] + sum[1];
    sum[1] += words[1] + sum[0];
  }
  return sum;
}

std::uint32_t salt_at(const char* bytes) {
  return big_endian_at(bytes) * 0x9e3779b1U + big_endian_at(bytes + 4);
}

std::uint32_t big_endian_at(const char* bytes) {
  return __builtin_bswap32(detail::crc32c_word(bytes));
}

}  // namespace patina::storage
