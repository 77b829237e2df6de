// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/transaction_ids.hpp>

#include <cstdint>
#include <string_view>

namespace patina::resp {

// An id has 50 random bits. People type ids too, so the digits leave out those that look alike.
std::string TransactionIds::add(ExplicitTransaction& transaction) {
  constexpr std::string_view digits = "abcdefghijkmnpqrstuvwxyz23456789";
  for (;;) {
    std::uint64_t bits = std::uniform_int_distribution<std::uint64_t>()(random_);
    std::string id;
    for (; id.size() < 10; bits /= digits.size()) id += digits[bits % digits.size()];
    if (transactions_.emplace(id, &transaction).second) return id;
  }
}

ExplicitTransaction* TransactionIds::find(const std::string& id) const {
  const auto found = transactions_.find(id);
  return found == transactions_.end() ? nullptr : found->second;
}

}  // namespace patina::resp
