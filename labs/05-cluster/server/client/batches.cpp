// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/client/batches.hpp>

#include <algorithm>
#include <iterator>
#include <utility>

namespace patina::cluster {

namespace {

// Returns the end index of each batch, or nothing if all items fit into one batch. Each batch has
// at least one item.
template <class Item, class Cost>
std::vector<std::size_t> batch_ends(const std::vector<Item>& items, const RpcLimits& limits,
                                    const Cost& cost_of) {
  std::vector<std::size_t> ends;
  std::size_t bytes = 0, rows = 0;
  for (std::size_t i = 0; i < items.size(); ++i) {
    if (bytes >= limits.batch_bytes || rows == limits.batch_rows) {
      ends.push_back(i);
      bytes = rows = 0;
    }
    bytes += cost_of(items[i]);
    ++rows;
  }
  if (!ends.empty()) ends.push_back(items.size());
  return ends;
}

template <class Asked, class Item>
std::vector<mvcc::Request> cut_at(const std::vector<std::size_t>& ends, Asked& request,
                                  std::vector<Item> Asked::*member) {
  std::vector<mvcc::Request> batches;
  if (ends.empty()) return batches;
  std::vector<Item> items = std::exchange(request.*member, {});
  std::size_t next = 0;
  for (const std::size_t end : ends) {
    Asked batch = request;
    for (; next < end; ++next) (batch.*member).push_back(std::move(items[next]));
    batches.emplace_back(std::move(batch));
  }
  return batches;
}

std::vector<mvcc::Request> cut_prewrite(mvcc::Prewrite& prewrite, const RpcLimits& limits) {
  std::vector<mvcc::Mutation>& all = prewrite.mutations;
  const auto cost_of = [&prewrite](const mvcc::Mutation& each) {
    return write_cost(each.key.size(), each.value.size(), prewrite.primary.size());
  };
  if (batch_ends(all, limits, cost_of).empty()) return {};
  const auto is_primary = [&prewrite](const auto& each) { return each.key == prewrite.primary; };
  const auto primary = std::find_if(all.begin(), all.end(), is_primary);
  if (primary != all.end()) std::rotate(all.begin(), primary, std::next(primary));
  const std::vector<std::size_t> ends = batch_ends(all, limits, cost_of);
  if (ends.empty()) return {};
  prewrite.is_whole = false;
  prewrite.secondaries.reset();
  return cut_at(ends, prewrite, &mvcc::Prewrite::mutations);
}

template <class Asked>
std::vector<mvcc::Request> cut_keys(Asked& request, const RpcLimits& limits) {
  const auto cost_of = [](const std::string& key) { return write_cost(key.size(), key.size(), 0); };
  return cut_at(batch_ends(request.keys, limits, cost_of), request, &Asked::keys);
}

}  // namespace

std::vector<mvcc::Request> cut_into_batches(mvcc::Request& request, const RpcLimits& limits) {
  if (auto* const each = std::get_if<mvcc::Prewrite>(&request)) return cut_prewrite(*each, limits);
  if (auto* const each = std::get_if<mvcc::Commit>(&request)) return cut_keys(*each, limits);
  if (auto* const each = std::get_if<mvcc::Rollback>(&request)) return cut_keys(*each, limits);
  if (auto* const each = std::get_if<mvcc::Resolve>(&request)) return cut_keys(*each, limits);
  if (auto* const each = std::get_if<mvcc::Release>(&request)) return cut_keys(*each, limits);
  return {};
}

std::size_t prewrite_bytes(const mvcc::Request& request) {
  std::size_t bytes = 0;
  if (const auto* const prewrite = std::get_if<mvcc::Prewrite>(&request))
    for (const mvcc::Mutation& each : prewrite->mutations)
      bytes += write_cost(each.key.size(), each.value.size(), prewrite->primary.size());
  return bytes;
}

bool lets_continue(const mvcc::Answer& answer) {
  if (const auto* const told = std::get_if<mvcc::Prewrite::Answer>(&answer))
    return told->blockers.empty() && !told->conflict && !told->committed;
  if (const auto* const told = std::get_if<mvcc::Commit::Answer>(&answer))
    return told->outcome == mvcc::Commit::Outcome::committed;
  if (const auto* const told = std::get_if<mvcc::Rollback::Answer>(&answer))
    return !told->committed;
  return true;
}

}  // namespace patina::cluster
