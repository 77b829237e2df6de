// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/watched_cases.hpp>

#include <testkit/cluster/watched_words.hpp>
#include <testkit/reach.hpp>

#include <algorithm>
#include <array>
#include <cstddef>
#include <numeric>
#include <utility>

namespace testkit::cluster {
namespace {

using patina::base::Random;
using patina::cluster::Suspect;
using patina::cluster::WatchedNode;
using patina::seeing::LabelMap;
using patina::seeing::Profile;
using patina::seeing::Scrape;

// The upper bounds of the histogram's buckets. Some are exactly ten times another bound, even in
// floating point, and some are almost ten times another.
constexpr std::array bounds{"2.5e-05", "0.001", "0.005", "0.0099", "0.01", "0.095",
                            "0.1",     "0.25",  "1",     "10",     "+Inf"};
constexpr std::array profiled{"parse",     "sort", "encode",    "apply",
                              "sort_keys", "main", "Node::turn"};

// The number of events in each bucket. These numbers are not cumulative: each event counts only in
// the bucket with the lowest bound that it does not exceed.
using Events = std::array<std::uint64_t, bounds.size()>;

Events draw_events(Random& random, std::uint64_t count, std::uint64_t weight = 1) {
  const std::size_t usual = random.below(bounds.size());
  Events events{};
  for (; count > 0; --count)
    events[random.chance(1, 2) ? usual : random.below(bounds.size())] += weight;
  return events;
}

Events joined(Events events, const Events& more) {
  for (std::size_t i = 0; i < events.size(); ++i) events[i] += more[i];
  return events;
}

// Converts to cumulative counts, which is what the buckets of a Prometheus histogram hold.
Events cumulated(Events events) {
  for (std::size_t i = 1; i < events.size(); ++i) events[i] += events[i - 1];
  return events;
}

void add_series(Scrape& scrape, const std::string& metric, LabelMap labels, const Events& events) {
  const Events counts = cumulated(events);
  scrape.metrics[metric + "_count"].push_back({labels, static_cast<double>(counts.back())});
  std::vector<patina::seeing::Sample>& buckets = scrape.metrics[metric + "_bucket"];
  for (std::size_t i = 0; i < bounds.size(); ++i) {
    labels["le"] = bounds[i];
    buckets.push_back({labels, static_cast<double>(counts[i])});
  }
}

// Draws the events that a node had counted before it restarted between two scrapes. `events` holds
// the events counted since the restart. A solution notices the restart only in a bucket whose count
// has decreased. In any other bucket it subtracts the old count, and so sees too few events. This
// function either makes every bucket decrease, or changes `events` to the smaller counts that a
// solution computes.
Events draw_events_before_restart(Events& events, Random& random, std::uint64_t size) {
  const Events after = cumulated(events);
  Events old = draw_events(random, random.below(3 + 3 * size));
  Events grown = cumulated(old);
  for (std::size_t i = 0; i < grown.size(); ++i)
    grown[i] = after[i] < grown[i] ? after[i] : after[i] - grown[i];
  if (random.chance(1, 2) && std::is_sorted(grown.begin(), grown.end()))
    std::adjacent_difference(grown.begin(), grown.end(), events.begin());
  else
    old.front() += after.back() + 1;  // so that every bucket decreases at the restart
  return old;
}

std::string series_text(const Scrape& scrape) {
  NoteText text;
  for (const patina::seeing::Sample& sample : scrape.all("t_count"))
    text.add(text.words.empty() ? "" : ", ", sample.value, " ", sample.labels.at("kind").c_str());
  return text.words.empty() ? "no series" : text.words;
}

// Draws random call stacks, in which a function may occur more than once, as in recursion.
Profile draw_stacks(Random& random, std::uint64_t size) {
  Profile profile;
  const std::uint64_t length = !random.chance(1, 3) ? 1 : size < 6 ? 1000 : 1ULL << 31;
  const std::size_t names = std::min<std::size_t>(4 + size / 2, profiled.size());
  for (std::uint64_t left = random.chance(1, 4) ? 0 : 1 + random.below(2 + 2 * size); left > 0;
       --left) {
    patina::seeing::Stack stack(1 + random.below(3));
    for (std::string& function : stack) function = profiled[random.below(names)];
    profile[stack] += length * (1 + random.below(20));
  }
  return profile;
}

double own_share(const Profile& profile, const std::string& function) {
  double own = 0;
  for (const auto& [stack, count] : profile)
    if (stack.back() == function) own += static_cast<double>(count);
  return own == 0 ? 0 : own / static_cast<double>(patina::seeing::samples_in(profile));
}

// Returns the function whose share of the samples on the slow node most exceeds its mean share on
// the other nodes. Returns "" if no function is clearly ahead.
std::string guilty_of(const Profile& slow, const std::vector<Profile>& others) {
  std::vector<std::pair<double, const char*>> ranking;
  for (const char* const function : profiled) {
    double usual = 0;
    for (const Profile& other : others) usual += own_share(other, function);
    ranking.emplace_back(own_share(slow, function) - usual / static_cast<double>(others.size()),
                         function);
  }
  std::sort(ranking.begin(), ranking.end(),
            [](auto left, auto right) { return left.first > right.first; });
  return ranking[0].first > std::max(ranking[1].first, 0.0) + 1e-4 ? ranking[0].second : "";
}

// Draws events whose p99 latency is bounds[bound]. Many are edge cases: exactly 99% of the events
// are within this bound, or the buckets below it are one event short of 99%.
Events draw_events_with_p99(std::size_t bound, Random& random) {
  Events events{};
  if (random.chance(1, 2)) {
    events[bound] = 1 + random.below(20);
    return events;
  }
  const std::uint64_t hundreds = 1 + random.below(10);
  const std::uint64_t faster = random.chance(1, 2) ? 99 * hundreds - 1 : 0;
  events[random.below(bound + 1)] += faster;
  events[bound] += 99 * hundreds - faster;
  events[bound + random.below(bounds.size() - bound)] += hundreds;
  return events;
}

// Adds the metric to each node, and returns the nodes' p99 latencies. A latency of 0 means that the
// node has no new events.
std::vector<double> add_metric(std::vector<WatchedNode>& nodes, const std::string& metric,
                               Random& random) {
  const std::size_t usual = random.below(1 + random.below(bounds.size()));
  const std::size_t odd = random.below(nodes.size());
  std::vector<double> latencies;
  for (WatchedNode& node : nodes) {
    const bool is_usual = latencies.size() != odd && random.chance(3, 4);
    const std::size_t bound = is_usual ? usual : random.below(bounds.size());
    const bool is_idle = random.chance(1, 5);
    latencies.push_back(is_idle ? 0 : std::stod(bounds[bound]));
    const Events old = draw_events(random, random.below(2), 50);
    const Events all = is_idle ? old : joined(old, draw_events_with_p99(bound, random));
    if (old != Events{}) add_series(node.before, metric, {}, old);
    if (all != Events{} || random.chance(1, 2)) add_series(node.after, metric, {}, all);
  }
  return latencies;
}

std::optional<std::size_t> outlier_of(std::vector<double> latencies) {
  const auto worst = std::max_element(latencies.begin(), latencies.end());
  const double highest = std::exchange(*worst, 0);
  const double second = *std::max_element(latencies.begin(), latencies.end());
  if (highest < 0.01 || second == 0 || highest == second || highest < 10 * second)
    return std::nullopt;
  return static_cast<std::size_t>(worst - latencies.begin());
}

// When a solution averages the other nodes' profiles, it may leave out idle nodes. A node may count
// as idle if it has no new events of one metric, or of both metrics. Returns true iff this choice
// changes which function is to blame, so that the case has no single right answer.
bool depends_on_idle_nodes(const std::vector<WatchedNode>& nodes, std::size_t slow,
                           const std::vector<double>& lags, const std::vector<double>& syncs,
                           const std::string& guilty) {
  std::vector<Profile> with_lags, with_any, with_both;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (i == slow) continue;
    if (lags[i] > 0) with_lags.push_back(nodes[i].profile);
    if (lags[i] > 0 || syncs[i] > 0) with_any.push_back(nodes[i].profile);
    if (lags[i] > 0 && syncs[i] > 0) with_both.push_back(nodes[i].profile);
  }
  const auto differs = [&](const std::vector<Profile>& others) {
    return !others.empty() && guilty_of(nodes[slow].profile, others) != guilty;
  };
  return differs(with_lags) || differs(with_any) || differs(with_both);
}

const Reach slow_node_reach("5g", {"nobody", "a disk", "a function"});

void count_cluster_case(const ClusterCase& drawn, std::vector<double> latencies) {
  std::sort(latencies.rbegin(), latencies.rend());
  latencies.push_back(0);
  const char* const answer = !drawn.slow                    ? "nobody"
                             : drawn.slow->function.empty() ? "a disk"
                                                            : "a function";
  slow_node_reach.count(answer, Kinds{{"two nodes", drawn.nodes.size() == 2},
                                      {"over four nodes", drawn.nodes.size() > 4},
                                      {"an idle node", latencies[drawn.nodes.size() - 1] == 0},
                                      {"the worst p99 is 10 ms", latencies[0] == 0.01},
                                      {"the worst p99 is infinite", latencies[0] > 10},
                                      {"exactly ten times", latencies[0] == 10 * latencies[1]}});
}

}  // namespace

HistogramCase draw_histogram_case(Random& random, std::uint64_t size) {
  HistogramCase drawn;
  drawn.node.id = patina::raft::NodeId{1};
  const bool has_restarted = random.chance(1, 3);
  const std::uint64_t weight = size >= 6 && random.chance(1, 3) ? (1ULL << 32) + 1 : 1;
  std::vector<std::pair<LabelMap, Events>> after;
  Events all_new{};
  bool has_second_port = false;  // A scrape has only one series with the same labels.
  for (const char* const kind : {"DEL", "GET", "SET"}) {
    // Sometimes two series differ only in `port`, a label that sorts after the bucket label `le`.
    LabelMap labels{{"kind", kind}, {"port", "6379"}};
    if (after.size() == 1 && random.chance(1, 3) && !std::exchange(has_second_port, true))
      labels = {{"kind", after[0].first.at("kind")}, {"port", "6380"}};
    Events events = draw_events(random, random.below(3 + 3 * size), weight), shown = events;
    if (random.chance(1, 2)) {
      const Events old = has_restarted
                             ? draw_events_before_restart(events, random, size)
                             : draw_events(random, random.below(3 + size), 1ULL << 6 * size);
      if (!has_restarted) shown = joined(shown, old);
      add_series(drawn.node.before, "t", labels, old);
    }
    all_new = joined(all_new, events);
    if (!has_restarted || shown != Events{} || after.empty()) after.emplace_back(labels, shown);
  }
  if (random.chance(1, 4)) std::reverse(after.begin(), after.end());
  for (const auto& [labels, events] : after) add_series(drawn.node.after, "t", labels, events);
  add_series(drawn.node.after, "t_other", {}, draw_events(random, size / 4));
  const std::uint64_t parts = size < 4 ? 8 : 128, wanted = 1 + random.below(parts);
  drawn.share = static_cast<double>(wanted) / static_cast<double>(parts);
  const Events counts = cumulated(all_new);
  for (std::size_t i = 0; counts.back() > 0 && !drawn.bound; ++i)
    if (counts[i] * parts >= counts.back() * wanted) drawn.bound = std::stod(bounds[i]);
  return drawn;
}

std::string HistogramCase::story() const {
  return "the first scrape counts " + series_text(node.before) + "; the second counts " +
         series_text(node.after);
}

ProfileCase draw_profile_case(Random& random, std::uint64_t size) {
  ProfileCase drawn;
  while (drawn.guilty.empty()) {
    drawn.slow = draw_stacks(random, size);
    drawn.others.resize(1 + random.below(2 + size / 2));
    for (Profile& other : drawn.others) other = draw_stacks(random, size);
    drawn.guilty = guilty_of(drawn.slow, drawn.others);
  }
  return drawn;
}

std::string ProfileCase::story() const {
  return NoteText()
      .add("the slow node's stacks end in ", slow, ", and the others' in ", others)
      .words;
}

ClusterCase draw_cluster_case(Random& random, std::uint64_t size) {
  for (;;) {
    ProfileCase profiles = draw_profile_case(random, size);
    std::vector<WatchedNode> nodes(profiles.others.size() + 1);
    const std::vector<double> lags = add_metric(nodes, "patina_loop_late_seconds", random);
    const auto loop = outlier_of(lags);
    const std::vector<double> syncs = add_metric(nodes, "patina_log_sync_seconds", random);
    const auto disk = outlier_of(syncs);
    if (disk && loop != disk && (loop || lags[*disk] >= 0.01)) continue;
    if (random.chance(1, 3)) add_metric(nodes, "patina_command_seconds", random);
    const std::size_t slow = loop.value_or(disk.value_or(0));
    profiles.others.insert(profiles.others.begin() + static_cast<std::ptrdiff_t>(slow),
                           profiles.slow);
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      nodes[i].id = patina::raft::NodeId{size < 7 ? 1 + (size + 3 * i) % 7 : 1 + (3 * i % 7 << 32)};
      nodes[i].profile = std::move(profiles.others[i]);
    }
    if (loop && depends_on_idle_nodes(nodes, slow, lags, syncs, profiles.guilty)) continue;
    const Suspect suspect{nodes[slow].id, loop ? profiles.guilty : ""};
    ClusterCase drawn{std::move(nodes), loop || disk ? std::optional(suspect) : std::nullopt};
    count_cluster_case(drawn, loop ? lags : syncs);
    return drawn;
  }
}

std::string ClusterCase::story() const {
  NoteText text{"the stacks end in"};
  for (const WatchedNode& node : nodes)
    text.add(&node == nodes.data() ? " " : ", ", node.profile, " at node ", node.id);
  return text.words;
}

}  // namespace testkit::cluster
