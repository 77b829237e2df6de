// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/watched.hpp>

#include <server/observability/exposition.hpp>

namespace testkit::cluster {

namespace {

const std::vector<std::string> functions = {"encode",     "decode",        "apply_rows",
                                            "find_route", "sort_requests", "sum_bytes"};

// Draws a CPU profile in which main calls all of the functions above. If a `guilty` function is
// given, it gets three quarters of the samples.
patina::seeing::Profile draw_profile(Random& random, const std::string& guilty) {
  patina::seeing::Profile profile;
  const std::uint64_t length = 1 + random.below(20);  // nodes are watched for different times
  std::uint64_t usual = 0;
  for (std::size_t i = 0; i < functions.size(); ++i) {
    const std::uint64_t count = length * (i == 0 ? 40 : 8 + random.below(3));
    profile[{"main", "run_turns", functions[i]}] += count;
    usual += count;
  }
  if (!guilty.empty()) profile[{"main", "run_turns", "serve", guilty}] += 3 * usual;
  return profile;
}

// Adds a few seconds of latency samples to a node's histograms. If any node is slow, commands are
// slow on every node, because they all wait for the slow one.
void live(NodeLife& life, Random& random, const std::optional<Suspect>& slow, bool is_slow) {
  const int work = static_cast<int>(random.between(1, 10));  // some nodes do ten times the work
  const bool has_slow_disk = is_slow && slow->function.empty();
  const bool is_busy = is_slow && !slow->function.empty();
  life.add(life.late, 100, microseconds(is_busy ? 60'000 : random.between(110, 900)));
  life.add(life.syncs, 20 * work, microseconds(has_slow_disk ? 70'000 : random.between(300, 2400)));
  life.add(life.commands, 50 * work, microseconds(slow ? 200'000 : random.between(600, 4000)));
}

}  // namespace

void NodeLife::add(patina::seeing::Histogram& times, int events, microseconds took) {
  for (int i = 0; i < events; ++i) times.add(took);
}

patina::seeing::Scrape NodeLife::metrics() const {
  using patina::seeing::Exposition;
  Exposition text;
  text.begin("patina_command_seconds", Exposition::histogram, "Commands");
  text.add({{"kind", "SET"}}, commands);
  text.begin("patina_loop_late_seconds", Exposition::histogram, "Waits for a turn");
  text.add({}, late);
  text.begin("patina_log_sync_seconds", Exposition::histogram, "Syncs");
  text.add({}, syncs);
  return *patina::seeing::read_scrape(std::move(text).take());
}

std::string text_of(const std::optional<Suspect>& suspect) {
  if (!suspect) return "nobody";
  return "node " + patina::raft::to_string(suspect->node) + ": " +
         (suspect->function.empty() ? "its disk" : suspect->function);
}

Case draw_case(Random& random) {
  Case drawn;
  const std::uint64_t count = 3 + random.below(3);
  // 0: no node is slow. 1: one node has a slow disk. 2 or 3: one node is slow in one function.
  const std::uint64_t cause = random.below(4);
  if (cause > 0) {
    const patina::raft::NodeId node{1 + random.below(count)};
    const std::string function =
        cause == 1 ? "" : functions[1 + random.below(functions.size() - 1)];
    drawn.slow = Suspect{node, function};
  }
  for (std::uint64_t id = 1; id <= count; ++id) {
    WatchedNode& node = drawn.nodes.emplace_back();
    node.id = patina::raft::NodeId{id};
    const bool is_slow = drawn.slow && drawn.slow->node == node.id;
    NodeLife life;
    // Old samples must not affect the diagnosis, so the node may have been slow in the past.
    life.add(life.late, 500, microseconds(random.chance(1, 2) ? 400'000 : 200));
    life.add(life.syncs, 500, microseconds(random.chance(1, 2) ? 400'000 : 400));
    node.before = life.metrics();
    if (random.chance(1, 4)) life = {};  // a restart has reset the node's histograms
    live(life, random, drawn.slow, is_slow);
    node.after = life.metrics();
    node.profile = draw_profile(random, is_slow ? drawn.slow->function : "");
  }
  return drawn;
}

}  // namespace testkit::cluster
