// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/served.hpp>

namespace patina::resp {

Served begin_served(const Words& words) {
  static constexpr std::size_t key_bytes_kept = 80;
  Served served;
  const CommandRow* const row = find_command(words.front());
  if (row == nullptr) return served;
  served.command = row->name;
  if (row->kind == CommandKind::data && words.size() > 1)
    served.key = words[1].substr(0, key_bytes_kept);
  return served;
}

}  // namespace patina::resp
