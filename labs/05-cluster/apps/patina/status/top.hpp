// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// `patina top`: the work of all nodes on this machine, side by side, and which of them is slow.
//
// Interface:
//   run_top(options)            at a terminal anew every two seconds, elsewhere once
//   watch(pages, time, why)     what nodes show at these HTTP ports during this time, with profiles
//                               if `why`; nodes that do not answer are left out
//   scrape(page)                the metrics of the node whose pages are at this port, if it answers
//   top_text(nodes)             the table
//   slow_requests(pages, columns)     the last ones of all nodes, newest first, a line each; cut
//                               off after so many columns, or whole if this is 0
//   verdict(nodes, advice)      the sentence below it, by task 5g: which node is slow, and the
//                               advice. Without advice it says why, from the profiles
// Thread rule: one thread; watch() has one for each node.
#pragma once

#include "cli/options.hpp"

#include <patina/cluster/watched_node.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace patina::app {

int run_top(const TopOptions& options);
std::vector<cluster::WatchedNode> watch(const std::vector<std::uint16_t>& pages,
                                        std::chrono::seconds time, bool why);
std::optional<seeing::Scrape> scrape(std::uint16_t page);
std::string top_text(const std::vector<cluster::WatchedNode>& nodes);
std::string slow_requests(const std::vector<std::uint16_t>& pages, std::size_t columns);
std::string verdict(const std::vector<cluster::WatchedNode>& nodes, const std::string& advice);

}  // namespace patina::app
