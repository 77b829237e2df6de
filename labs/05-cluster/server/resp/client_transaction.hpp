// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The client's side of TXN: it adds a transaction's id to each of the transaction's commands.
//
// Interface:
//   in_transaction(id, {"GET", "k"})      returns TXN id GET k
//   ClientTransaction transaction(client)
//   transaction.run({"BEGIN"})            sends TXN BEGIN, and keeps the id. A mode may follow
//   transaction.run({"GET", "k"})         sends TXN id GET k. So also COMMIT and ROLLBACK
// Invariant: no command runs outside the transaction. If BEGIN has failed, the node refuses them.
// Thread rule: that of the client.
#pragma once

#include <server/resp/client.hpp>

#include <optional>
#include <string>
#include <utility>

namespace patina::resp {

inline Words in_transaction(const std::string& id, Words words) {
  words.insert(words.begin(), {"TXN", id});
  return words;
}

class ClientTransaction {
 public:
  explicit ClientTransaction(Client& client) : client_(client) {}

  std::optional<Reply> run(Words words) {
    if (words.front() != "BEGIN") return client_.run(in_transaction(id_, std::move(words)));
    words.insert(words.begin(), "TXN");
    std::optional<Reply> reply = client_.run(words);
    id_ = reply && !reply->is_error() ? reply->text : "";
    return reply;
  }

 private:
  Client& client_;
  std::string id_;
};

}  // namespace patina::resp
