// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// An alternate of task 4g's Deadlocks: it searches level by level, so it tells a shortest circle.
// The contract stands in the starter.
#pragma once

#include <patina/mvcc/requests.hpp>

#include <algorithm>
#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace patina::mvcc {

class Deadlocks {
 public:
  using Wait = Hold::Wait;

  std::vector<Wait> wait(const Wait& wait) {
    if (wait.holder == wait.waiter) return {wait};
    std::map<Timestamp, Wait> reached = {{wait.holder, wait}};  // by which wait
    std::deque<Timestamp> next = {wait.holder};
    for (; !next.empty(); next.pop_front()) {
      const Timestamp from = next.front();
      for (auto row = holders_.lower_bound({from, ""});
           row != holders_.end() && row->first.first == from; ++row) {
        const Timestamp to = row->second;
        if (!reached.emplace(to, Wait{from, to, row->first.second}).second) continue;
        if (to == wait.waiter) return path_to(to, reached, wait);
        next.push_back(to);
      }
    }
    holders_.emplace(std::pair(wait.waiter, wait.key), wait.holder);
    return {};
  }

  void pass_on(const std::string& key, Timestamp holder) {
    for (auto& [wait, had_it] : holders_)
      if (wait.second == key) had_it = holder;
  }

  void stop(Timestamp waiter, const std::string& key) { holders_.erase({waiter, key}); }

 private:
  static std::vector<Wait> path_to(Timestamp end, const std::map<Timestamp, Wait>& reached,
                                   const Wait& first) {
    std::vector<Wait> path = {reached.at(end)};
    while (!(path.back() == first)) path.push_back(reached.at(path.back().waiter));
    std::reverse(path.begin(), path.end());
    return path;
  }

  std::multimap<std::pair<Timestamp, std::string>, Timestamp> holders_;  // by waiter and key
};

}  // namespace patina::mvcc
