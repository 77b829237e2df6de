// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/served.hpp>

namespace patina::resp {

Served begin_served(const Words& words) {
  static constexpr std::size_t key_bytes_kept = 80;
  Served served;
  // A command in a transaction counts under its own name. The transaction's id is never kept.
  const bool is_in_transaction =
      words.size() > 2 && is_word(words[0], "TXN") && find_command(words[2]) != nullptr;
  const std::size_t name = is_in_transaction ? 2 : 0;
  const CommandRow* const row = find_command(words[name]);
  if (row == nullptr) return served;
  served.command = row->name;
  if (row->kind == CommandKind::data && words.size() > name + 1)
    served.key = words[name + 1].substr(0, key_bytes_kept);
  return served;
}

}  // namespace patina::resp
