// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ScanSteps: answers a Scan in steps that each visit a bounded number of keys.
//
// The rule of 4b stops after `limit` rows, but deleted keys give no rows. So each step hands it a
// narrower range, and the node does other work before the next step.
//
// Interface:
//   first_step_keys(scan)          how many keys should fill its page
//   narrow_scan(store, scan, keys) cuts the scan's range after so many keys; returns the rest
//   co_await steps.answer(question, ask)    a page; `ask` answers one step
//
// A client takes an empty page for the end of the region. If the RPC's time runs out before a row
// is found, the answer is therefore not_ready, with the keys that are still unread. Nodes of
// version 0.3.0 ignore these and repeat their question, so ScanSteps remembers how far it came.
// Invariant: a range without rows or blockers at a timestamp stays so, whoever leads later.
// Thread rule: the executor's thread.
#pragma once

#include <server/raftstore/store_context.hpp>

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>

namespace patina::cluster {

std::uint64_t first_step_keys(const mvcc::Scan& scan);
std::optional<KeyRange> narrow_scan(const NodeStore& store, mvcc::Scan& scan, std::uint64_t keys);

class ScanSteps {
 public:
  using Ask = std::function<Task<Reply>(AskRegion)>;

  explicit ScanSteps(const StoreContext& context) : context_(context) {}

  Task<Reply> answer(AskRegion question, Ask ask);  // REQUIRES: its request is a Scan

 private:
  using ScanId = std::pair<mvcc::Timestamp, std::string>;  // sorts the oldest first

  void remember(const ScanId& id, const KeyRange& unread);

  const StoreContext& context_;
  std::map<ScanId, KeyRange> unread_;
};

}  // namespace patina::cluster
