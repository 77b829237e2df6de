// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The commands of the demo with which one looks for a slow node: top, slow and accuse (5g).
#include "cli/addresses.hpp"
#include "node/drill.hpp"
#include "prompt.hpp"
#include "status/top.hpp"

#include <patina/base/not_implemented.hpp>
#include <patina/base/random.hpp>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <random>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patina::app {

// What the nodes have done since the last look, or since their start.
std::vector<cluster::WatchedNode> Prompt::look() {
  std::vector<cluster::WatchedNode> nodes;
  for (int node = 1; node <= nodes_.count(); ++node) {
    std::optional<seeing::Scrape> now;
    if (nodes_.is_up(node)) now = scrape(nodes_.http_port(node));
    if (!now) continue;
    const cluster::NodeId id{static_cast<std::uint64_t>(node)};
    nodes.push_back({id, std::exchange(seen_[node], *now), *now, {}});
  }
  return nodes;
}

void Prompt::top() {
  const std::string since = seen_.empty() ? "Since the start:\n" : "Since the last top:\n";
  const std::vector<cluster::WatchedNode> nodes = look();
  if (nodes.empty()) return complain("no node answers: start one with start N");
  try {
    say(since + top_text(nodes) +
        verdict(nodes, "Its flame graph shows why, unless it waits for its disk."));
  } catch (const not_implemented_error& undone) {
    complain(undone.what());  // the code is a learner's
  }
}

// The node and what makes it slow come out of the seed.
void Prompt::slow(const Words& words) {
  const std::optional<std::uint64_t> seed =
      words.size() > 1 ? read_number<std::uint64_t>(words[1]) : std::random_device{}() % 10'000;
  if (!seed) return complain("a seed is a number, as in: slow 7");
  if (slow_node_ != 0) return complain("a node is slow already: find it, and accuse it");
  base::Random random = base::Random::stream(*seed, "slow node");
  slow_node_ = static_cast<int>(1 + random.below(static_cast<std::uint64_t>(nodes_.count())));
  cause_ = 1 + random.below(Drill::names.size());
  static_cast<void>(look());  // what was before says nothing about it
  nodes_.add_words(slow_node_, {"--drill", std::to_string(cause_)});
  nodes_.kill(slow_node_);
  nodes_.start(slow_node_);
  say("A node is slow now (seed " + std::to_string(*seed) +
      "). Which one, and what makes it slow? Put load on the nodes with\n"
      "bank 10, and look at top and at their pages. Then type accuse NODE FUNCTION, or accuse NODE "
      "disk");
}

void Prompt::accuse(const Words& words) {
  const std::optional<int> node = node_of(words);
  if (!node) return;
  if (slow_node_ == 0) return complain("no node is slow on purpose: type slow first");
  // The flame graph shows a function with its namespace.
  const std::string_view what = std::string_view(words[2]).substr(words[2].rfind(':') + 1);
  if (*node != slow_node_) return complain("No, node " + words[1] + " only waits for another one");
  if (what != Drill::names[cause_ - 1])
    return complain("Node " + words[1] + " is slow, but not because of " + words[2]);
  say("Right. Node " + words[1] + " starts again, and is as fast as the others");
  nodes_.add_words(slow_node_, {});
  nodes_.kill(slow_node_);
  nodes_.start(slow_node_);
  slow_node_ = 0;
}

}  // namespace patina::app
