// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "walk_traffic.hpp"

#include <algorithm>
#include <utility>

namespace testkit::store {

WalkTraffic::WalkTraffic(const Walk& walk, Dice& dice, const WalkWeights& weights)
    : walk_(walk), dice_(dice), weights_(weights) {}

void WalkTraffic::add(std::size_t message) {
  if (!is_connected(message) || dice_.percent(weights_.delay)) return hold(message);
  ready_.push_back(message);
}

void WalkTraffic::hold(std::size_t message) { held_.push_back(message); }

void WalkTraffic::hold_all() {
  for (const std::size_t message : ready_) hold(message);
  ready_.clear();
}

void WalkTraffic::connect(NodeSet group) {
  group_ = group;
  for (const std::size_t message : std::exchange(ready_, {})) add(message);
}

void WalkTraffic::release_backlog() {
  const std::size_t count = std::min<std::size_t>(held_.size(), dice_.one_to(6 * walk_.nodes()));
  const std::vector<std::size_t> last(held_.end() - static_cast<std::ptrdiff_t>(count),
                                      held_.end());
  held_.resize(held_.size() - count);
  for (const std::size_t message : last) add(message);
}

void WalkTraffic::stall_links_to(sim::ActorId node) {
  for (const std::size_t message : std::exchange(ready_, {}))
    (is_from_peer(message, node) ? stalled_ : ready_).push_back(message);
}

void WalkTraffic::stall_links_from(sim::ActorId node) {
  std::optional<std::uint32_t> last_step;
  for (std::size_t message = walk_.messages().size(); message-- > 0;) {
    const WalkMessage& sent = walk_.messages()[message];
    if (sent.from != node || sent.to == node || sent.to > walk_.nodes()) continue;
    if (last_step && sent.delivery.source != *last_step) return;
    last_step = sent.delivery.source;
    std::erase(ready_, message);
    std::erase(held_, message);
    stalled_.push_back(message);
  }
}

std::vector<std::size_t> WalkTraffic::resume(NodeSet receivers) {
  std::vector<std::size_t> resumed;
  for (const std::size_t message : std::exchange(stalled_, {}))
    (receivers[walk_.messages()[message].to] ? resumed : held_).push_back(message);
  return resumed;
}

std::size_t WalkTraffic::next_ready() {
  const auto next =
      ready_.begin() + dice_.below(std::min<std::size_t>(ready_.size(), weights_.window));
  const std::size_t message = *next;
  if (!dice_.percent(weights_.duplicate)) ready_.erase(next);
  return message;
}

std::optional<std::size_t> WalkTraffic::any_held() {
  if (held_.empty()) return std::nullopt;
  const auto late = held_.begin() + dice_.recent_of(held_.size());
  const std::size_t message = *late;
  held_.erase(late);
  return message;
}

std::optional<std::size_t> WalkTraffic::any_old(sim::ActorId to) {
  const std::size_t count = walk_.messages().size();
  for (std::size_t message = dice_.recent_of(count); message < count; ++message)
    if (is_from_peer(message, to)) return message;
  return std::nullopt;
}

std::vector<std::size_t> WalkTraffic::recent(sim::ActorId to) {
  const std::size_t most = dice_.one_of({3, 8, 20});
  std::vector<std::size_t> found;
  for (std::size_t message = walk_.messages().size(); message-- > 0 && found.size() < most;)
    if (is_from_peer(message, to) && dice_.percent(odds::echo_message)) found.push_back(message);
  return found;
}

bool WalkTraffic::is_connected(std::size_t message) const {
  const WalkMessage& sent = walk_.messages()[message];
  if (sent.from > walk_.nodes() || sent.to > walk_.nodes()) return true;
  return group_[sent.from] && group_[sent.to];
}

bool WalkTraffic::is_from_peer(std::size_t message, sim::ActorId to) const {
  const WalkMessage& sent = walk_.messages()[message];
  return sent.to == to && sent.from != to && sent.from <= walk_.nodes();
}

}  // namespace testkit::store
