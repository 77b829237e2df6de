// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// KeptId: lets a test's script say "BEGIN; SET k v; COMMIT". It remembers the transaction's id, and
// turns these commands into their TXN forms. Only BEGIN in capitals is translated.
//
// Interface:
//   kept.command(words)   the words to send
//   kept.reply(reply)     call it with the reply to the latest command. An id becomes "+OK"
// Thread rule: one thread.
#pragma once

#include <server/resp/command_table.hpp>
#include <server/resp/reply.hpp>

#include <string>
#include <utility>

namespace patina {

class KeptId {
 public:
  resp::Words command(resp::Words words) {
    const std::string name = words.front();
    const resp::CommandRow* const row = resp::find_command(name);
    awaits_id_ = name == "BEGIN";
    if (awaits_id_)
      words.insert(words.begin(), "TXN");
    else if (!id_.empty() && (row == nullptr || row->kind == resp::CommandKind::data))
      words.insert(words.begin(), {"TXN", id_});
    if (name == "COMMIT" || name == "ROLLBACK" || name == "RESET") id_.clear();
    return words;
  }

  std::string reply(std::string reply) {
    if (!std::exchange(awaits_id_, false)) return reply;
    id_ = reply.starts_with('$') ? id_in(reply) : "refused";
    return reply.starts_with('$') ? resp::simple("OK") : reply;
  }

  static std::string id_in(const std::string& reply) {
    const std::size_t begin = reply.find('\n') + 1;
    return reply.substr(begin, reply.size() - begin - 2);
  }

 private:
  std::string id_;
  bool awaits_id_ = false;
};

}  // namespace patina
