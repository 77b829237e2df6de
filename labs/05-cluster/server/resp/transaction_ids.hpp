// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// TransactionIds: the ids of the transactions that a node's clients have begun with TXN BEGIN.
//
// Interface:
//   ids.add(transaction)   a new id for it
//   ids.find(id)           its transaction; null: there is none
//   ids.erase(id)
//
// Ids are random. A counter would start again when the node restarts, and a client that has
// reconnected could then hit another caller's transaction with its old id.
// Lifetime: a transaction erases its id before it is destroyed. Thread rule: the executor's thread.
#pragma once

#include <map>
#include <random>
#include <string>

namespace patina::resp {

class ExplicitTransaction;

class TransactionIds {
 public:
  std::string add(ExplicitTransaction& transaction);
  [[nodiscard]] ExplicitTransaction* find(const std::string& id) const;
  void erase(const std::string& id) { transactions_.erase(id); }

 private:
  std::map<std::string, ExplicitTransaction*> transactions_;
  std::random_device random_;
};

}  // namespace patina::resp
