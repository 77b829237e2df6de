// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/key_span.hpp>

namespace patina::cluster {

namespace {

struct SpanOf {
  KeyRange operator()(const mvcc::Get& get) const { return only(get.key); }
  KeyRange operator()(const mvcc::Scan& scan) const { return {scan.begin, scan.end}; }
  KeyRange operator()(const mvcc::Prewrite& asked) const {
    return over(asked.mutations, [](const mvcc::Mutation& each) { return each.key; });
  }
  KeyRange operator()(const mvcc::CheckStatus& asked) const { return only(asked.primary); }
  KeyRange operator()(const mvcc::Heartbeat& asked) const { return only(asked.primary); }
  KeyRange operator()(const mvcc::Hold& asked) const { return only(asked.key); }
  KeyRange operator()(const mvcc::Collect& asked) const { return {asked.begin, asked.end}; }
  template <class ManyKeys>
  KeyRange operator()(const ManyKeys& asked) const {
    return over(asked.keys, [](const std::string& key) { return key; });
  }

  template <class Items, class Key>
  static KeyRange over(const Items& items, Key&& key_of) {
    if (items.empty()) return {};
    std::string lowest = key_of(items.front());
    std::string highest = lowest;
    for (const auto& item : items) {
      lowest = std::min(lowest, key_of(item));
      highest = std::max(highest, key_of(item));
    }
    return {std::move(lowest), std::move(highest) + '\0'};
  }
};

}  // namespace

KeyRange span_of(const mvcc::Request& request) { return std::visit(SpanOf{}, request); }

}  // namespace patina::cluster
