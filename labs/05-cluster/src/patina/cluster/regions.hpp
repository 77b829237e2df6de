// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 5b: how a region checks requests, and how the entries of its log change it.
//
// A region is a range of keys, and its epoch counts how often that range has changed. Clients and
// leaders may use an old range. So the epoch is checked twice: when a request arrives, and again
// when its log entry is applied.
//
// Interface:
//   refusal(region, epoch, keys)   why `region` can't serve a request that was made for `epoch` and
//                                  touches `keys`; nothing if it can
//   divide(region, at, right)      the halves of a split; nothing if `at` can't split it
//   apply(region, command)         applies an entry of the log to the region
//
// Contract:
//   - a request must have exactly the region's epoch. A newer one is refused too: then this replica
//     is behind, and the request is for a range that it does not have yet;
//   - keys outside of the range are refused, whatever the epoch. A refusal is epoch_changed, with
//     the current region, which the client uses as its new route. An empty range is served if the
//     region has its `begin`; otherwise it may be served or refused;
//   - a split cuts at a key inside of the range, and never at its beginning: so that no half is
//     empty. The left half keeps the group. Both halves have the epoch that follows;
//   - a split at a key where `divide` finds no halves is refused like a command of another epoch;
//   - a command of another epoch changes nothing, on any replica (Effect::is_refused): all replicas
//     apply the same commands in the same order, so they all refuse the same ones.
// Thread rule: pure functions.
// See also: TiKV's raftstore, "epoch"; the same question is asked there in check_region_epoch.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/cluster/command.hpp>
#include <patina/cluster/questions.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace patina::cluster {

inline std::optional<Trouble> refusal(const Region& region, Epoch epoch, const KeyRange& keys) {
  static_cast<void>(region);
  static_cast<void>(epoch);
  static_cast<void>(keys);
  not_implemented("5b", "compare the epoch, and look whether the keys are in the range");
}

struct Halves {
  Region left;
  Region right;
  friend bool operator==(const Halves&, const Halves&) = default;
};

inline std::optional<Halves> divide(const Region& region, std::string_view at, GroupId right) {
  static_cast<void>(region);
  static_cast<void>(at);
  static_cast<void>(right);
  not_implemented("5b", "cut the range in two, in the epoch that follows");
}

// What an entry has done.
struct Effect {
  bool is_refused = false;     // it has changed nothing
  storage::Batch batch;        // rows to be changed
  std::optional<Region> born;  // a new region, on every replica
};

inline Effect apply(Region& region, Command command) {
  static_cast<void>(region);
  static_cast<void>(command);
  not_implemented("5b", "refuse another epoch; write rows, or split");
}

}  // namespace patina::cluster
