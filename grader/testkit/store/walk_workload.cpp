// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "walk_workload.hpp"

namespace testkit::store {

WalkWorkload::WalkWorkload(const Walk& walk, Dice& dice, const WalkWeights& weights)
    : walk_(walk), dice_(dice), weights_(weights) {}

sim::ActorId WalkWorkload::any_client() {
  for (;;) {
    const sim::ActorId client = walk_.nodes() + dice_.one_to(weights_.clients);
    if (walk_.clients().open_request(client) == nullptr || dice_.percent(odds::reuse_busy_client))
      return client;
  }
}

WalkStep WalkWorkload::request(sim::ActorId client, sim::ActorId node, bool has_to_write) {
  using enum WalkStep::Kind;
  if (walk_.clients().has_open_cas(client)) return {retry, client, 0, node};
  if (!has_to_write && dice_.percent(weights_.get)) return {get, client, key_to_read(), node};
  if (!dice_.percent(weights_.cas)) return {put, client, key_to_write(), node};
  return {dice_.percent(odds::chained_cas) ? chained_cas : cas, client, key_to_write(), node};
}

std::vector<WalkStep> WalkWorkload::audit(sim::ActorId node) const {
  std::vector<WalkStep> gets;
  auto key = answered_keys_.rbegin();
  for (std::uint32_t i = 1; i <= WalkClients::count && key != answered_keys_.rend(); ++i) {
    const sim::ActorId client = walk_.nodes() + i;
    if (!walk_.clients().has_open_cas(client))
      gets.push_back({WalkStep::Kind::get, client, *key++, node});
  }
  return gets;
}

void WalkWorkload::note_reply(const Request& request) {
  const auto key = static_cast<std::uint32_t>(std::stoul(request.key.substr(1)));
  std::erase(answered_keys_, key);
  answered_keys_.push_back(key);
}

std::uint32_t WalkWorkload::key_to_read() {
  return answered_keys_.empty() || dice_.percent(odds::read_newest_key) ? newest_key_
                                                                        : answered_keys_.back();
}

// Both choices are useful: moving on to a new key keeps later writes from hiding a lost write, and
// staying on the old key makes writes conflict.
std::uint32_t WalkWorkload::key_to_write() {
  if (dice_.percent(weights_.new_key)) ++newest_key_;
  return newest_key_;
}

}  // namespace testkit::store
