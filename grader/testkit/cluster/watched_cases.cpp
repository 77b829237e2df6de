// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/watched_cases.hpp>

#include <testkit/cluster/watched_words.hpp>

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

namespace testkit::cluster {
namespace {

using patina::base::Random;
using patina::cluster::Suspect;
using patina::cluster::WatchedNode;
using patina::seeing::LabelMap;
using patina::seeing::Profile;
using patina::seeing::Scrape;

// No bound is exactly ten times another.
constexpr std::array bounds{"0.0001", "0.005", "0.01", "0.25", "2", "10", "+Inf"};
constexpr std::array profiled{"parse", "sort", "encode", "apply"};

// For each event, the index of the lowest bound that it keeps to.
using Events = std::vector<std::size_t>;

Events draw_events(Random& random, std::uint64_t count) {
  const std::size_t usual = random.below(bounds.size());
  Events events;
  while (events.size() < count)
    events.push_back(random.chance(1, 2) ? usual : random.below(bounds.size()));
  return events;
}

void add_series(Scrape& scrape, const std::string& metric, LabelMap labels, const Events& events) {
  scrape.metrics[metric + "_count"].push_back({labels, static_cast<double>(events.size())});
  double count = 0;
  for (std::size_t i = 0; i < bounds.size(); ++i) {
    labels["le"] = bounds[i];
    count += static_cast<double>(std::count(events.begin(), events.end(), i));
    scrape.metrics[metric + "_bucket"].push_back({labels, count});
  }
}

std::string series_text(const Scrape& scrape) {
  NoteText text;
  for (const patina::seeing::Sample& sample : scrape.all("t_count"))
    text.add(text.words.empty() ? "" : ", ", sample.value, " ", sample.labels.at("kind").c_str());
  return text.words.empty() ? "no series" : text.words;
}

// Functions call each other, and themselves.
Profile draw_stacks(Random& random, std::uint64_t size) {
  Profile profile;
  const std::uint64_t length = random.chance(1, 3) ? 1000 : 1;
  for (std::uint64_t left = random.chance(1, 4) ? 0 : 2 + size / 2; left > 0; --left) {
    patina::seeing::Stack stack(1 + random.below(3));
    for (std::string& function : stack) function = profiled[random.below(profiled.size())];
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

// Empty if no function is clearly ahead.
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

// Gives each node the metric, and returns their p99 latencies; 0: a node has no new events.
std::vector<double> add_metric(std::vector<WatchedNode>& nodes, const std::string& metric,
                               Random& random) {
  const std::size_t usual = random.below(bounds.size() - 2);
  std::vector<double> latencies;
  for (WatchedNode& node : nodes) {
    const std::size_t bound = random.chance(1, 2) ? usual : random.below(bounds.size());
    const std::size_t count = random.chance(1, 5) ? 0 : 1 + random.below(20);
    latencies.push_back(count == 0 ? 0 : std::stod(bounds[bound]));
    Events events = draw_events(random, random.below(2));
    if (!events.empty()) add_series(node.before, metric, {}, events);
    events.insert(events.end(), count, bound);
    if (!events.empty()) add_series(node.after, metric, {}, events);
  }
  return latencies;
}

std::optional<std::size_t> outlier_of(std::vector<double> latencies) {
  const auto worst = std::max_element(latencies.begin(), latencies.end());
  const double highest = std::exchange(*worst, 0);
  const double second = *std::max_element(latencies.begin(), latencies.end());
  if (highest < 0.01 || second == 0 || highest <= 10 * second) return std::nullopt;
  return static_cast<std::size_t>(worst - latencies.begin());
}

// The mean may leave out the nodes that lack the events of one metric, or those of both.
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

}  // namespace

HistogramCase draw_histogram_case(Random& random, std::uint64_t size) {
  HistogramCase drawn;
  drawn.node.id = patina::raft::NodeId{1};
  const bool has_restarted = random.chance(1, 3);
  std::vector<std::pair<LabelMap, Events>> after;
  Events all_new;
  for (const char* const kind : {"DEL", "GET", "SET"}) {
    const LabelMap labels{{"kind", kind}, {"port", "6379"}};
    Events events = draw_events(random, random.below(3 + 3 * size));
    all_new.insert(all_new.end(), events.begin(), events.end());
    if (random.chance(1, 2)) {
      Events old = draw_events(random, random.below(3 + size));
      if (has_restarted)
        old.insert(old.end(), events.size() + 1, 0);  // so that every bucket falls
      else
        events.insert(events.end(), old.begin(), old.end());
      add_series(drawn.node.before, "t", labels, old);
    }
    if (!has_restarted || !events.empty()) after.emplace_back(labels, events);
  }
  if (random.chance(1, 4)) std::reverse(after.begin(), after.end());
  for (const auto& [labels, events] : after) add_series(drawn.node.after, "t", labels, events);
  add_series(drawn.node.after, "t_other", {}, draw_events(random, size / 4));
  const std::uint64_t eighths = 1 + random.below(8);
  drawn.share = static_cast<double>(eighths) / 8;
  std::sort(all_new.begin(), all_new.end());
  if (!all_new.empty())
    drawn.bound = std::stod(bounds[all_new[(eighths * all_new.size() - 1) / 8]]);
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
    drawn.others.resize(1 + random.below(2 + size / 3));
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
    const std::size_t slow = loop.value_or(disk.value_or(0));
    profiles.others.insert(profiles.others.begin() + static_cast<std::ptrdiff_t>(slow),
                           profiles.slow);
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      nodes[i].id = patina::raft::NodeId{1 + (size + 3 * i) % 7};
      nodes[i].profile = std::move(profiles.others[i]);
    }
    if (loop && depends_on_idle_nodes(nodes, slow, lags, syncs, profiles.guilty)) continue;
    const Suspect suspect{nodes[slow].id, loop ? profiles.guilty : ""};
    return {std::move(nodes), loop || disk ? std::optional(suspect) : std::nullopt};
  }
}

std::string ClusterCase::story() const {
  NoteText text{"the stacks end in"};
  for (const WatchedNode& node : nodes)
    text.add(&node == nodes.data() ? " " : ", ", node.profile, " at node ", node.id);
  return text.words;
}

}  // namespace testkit::cluster
