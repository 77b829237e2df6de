// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The part of ClusterService that reads many keys at once.
#include <server/client/cluster_service.hpp>

#include <patina/cluster/region_map.hpp>
#include <patina/executor.hpp>

#include <algorithm>
#include <iterator>
#include <utility>

namespace patina::cluster {

Task<ClusterService::Values> ClusterService::batch_get(std::vector<std::string_view> keys,
                                                       mvcc::Timestamp at, std::size_t bytes) {
  Values values;
  std::map<GroupId, std::vector<std::string_view>> by_region;
  for (const std::string_view key : keys)
    if (const Route* const route = asker_.map().find(key))
      by_region[route->region.group].push_back(key);
  std::vector<JoinHandle<Values>> asked;
  asked.reserve(by_region.size());
  for (auto& [group, own] : by_region) {
    const Route& route = *asker_.map().find(own.front());
    const std::size_t share = bytes * own.size() / keys.size();
    asked.push_back(executor_.spawn(batch_get_in(route, std::move(own), at, share)));
  }
  for (JoinHandle<Values>& handle : asked) {
    Values some = co_await handle;
    std::ranges::move(some, std::back_inserter(values));
  }
  co_return values;
}

Task<ClusterService::Values> ClusterService::batch_get_in(Route route,
                                                          std::vector<std::string_view> keys,
                                                          mvcc::Timestamp at, std::size_t bytes) {
  BatchGet batch{{}, bytes};
  for (std::size_t i = 0, sent = 0; i < keys.size() && sent < limits_.batch_bytes; ++i)
    sent += batch.keys.emplace_back(keys[i]).size() + 1;
  keys.resize(batch.keys.size());
  mvcc::Scan span;
  span.begin = std::ranges::min(keys);
  span.end = std::string(std::ranges::max(keys)) + '\0';
  span.at = at;
  Question question = AskRegion{route.region.group, route.region.epoch, std::move(span)};
  std::get<AskRegion>(question).batch_get = std::move(batch);
  Attempt attempt;
  const Time deadline = asker_.deadline();
  auto reply = co_await asker_.ask_region(route, std::move(question), deadline, attempt);

  Values values;
  auto* const answer = reply ? std::get_if<mvcc::Answer>(&*reply) : nullptr;
  auto* const page = std::get_if<mvcc::Scan::Answer>(answer);
  if (page == nullptr) co_return values;
  auto row = page->rows.begin();
  for (const std::string_view key : keys) {
    if (row == page->rows.end() || row->key != key) {
      values.emplace_back(key, std::nullopt);
      continue;
    }
    if (page->has_more && std::next(row) == page->rows.end()) break;
    if (!row->blocker) values.emplace_back(key, std::move(row->value));
    ++row;
  }
  co_return values;
}

}  // namespace patina::cluster
