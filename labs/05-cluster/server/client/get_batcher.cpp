// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/client/get_batcher.hpp>

#include <patina/cluster/region_map.hpp>
#include <server/client/cluster_service.hpp>

namespace patina::cluster {

OneshotReceiver<GetBatcher::Value> GetBatcher::get(const std::string& key,
                                                   mvcc::Timestamp at_least) {
  auto [sender, receiver] = oneshot<Value>();
  if (const Route* const route = service_.map().find(key)) {
    const auto [batch, is_new] = waiting_.try_emplace(route->region.group);
    batch->second.push_back({key, at_least, std::move(sender)});
    if (is_new) service_.executor().spawn(read_region(batch->first)).detach();
  }
  return std::move(receiver);
}

Task<void> GetBatcher::read_region(GroupId group) {
  constexpr std::size_t bytes_per_read = 4096;
  std::vector<Read> reads = std::move(waiting_.extract(group).mapped());
  if (reads.size() == 1 || service_.has_follower_reads()) co_return;
  std::vector<std::string_view> keys;
  mvcc::Timestamp at;
  for (const Read& read : reads) {
    keys.emplace_back(read.key);
    at = std::max(at, read.at_least);
  }
  auto values = co_await service_.batch_get(std::move(keys), at, bytes_per_read * reads.size());
  auto value = values.begin();  // the values of one region come in the order of `keys`
  for (Read& read : reads) {
    if (value == values.end() || value->first != read.key) continue;
    static_cast<void>(std::move(read.reply).send(std::move(value->second)));
    ++value;
  }
}

}  // namespace patina::cluster
