// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "top.hpp"

#include "cli/stubs.hpp"

#include <patina/base/utf8.hpp>
#include <patina/cluster/slow_node.hpp>
#include <server/http/client.hpp>

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdio>
#include <iostream>
#include <optional>
#include <string_view>
#include <thread>
#include <utility>

#include <sys/ioctl.h>
#include <unistd.h>

namespace patina::app {
namespace {

using cluster::WatchedNode;

std::optional<WatchedNode> watch_one(std::uint16_t page, std::chrono::seconds time, bool why) {
  WatchedNode node;
  std::optional<seeing::Scrape> before = scrape(page);
  if (!before) return std::nullopt;
  if (why) {
    const std::string path = "/debug/profile?as=lines&seconds=" + std::to_string(time.count());
    const auto text = http::get(page, path, time + std::chrono::seconds(10));
    if (!text) return std::nullopt;  // without its profile, the verdict would blame the disk
    node.profile = seeing::read_profile(*text).value_or(seeing::Profile());
  } else {
    std::this_thread::sleep_for(time);
  }
  std::optional<seeing::Scrape> after = scrape(page);
  if (!after) return std::nullopt;
  node.id = raft::NodeId{static_cast<std::uint64_t>(after->value("patina_node"))};
  node.before = std::move(*before);
  node.after = std::move(*after);
  return node;
}

// By how much all samples of a counter have grown.
double grown(const WatchedNode& node, std::string_view metric) {
  double all = 0;
  for (const seeing::Sample& sample : node.after.all(metric))
    all += cluster::growth(node.before.value(metric, sample.labels), sample.value);
  return all;
}

// "2.5 ms": 99 of 100 took no longer.
std::string most(const WatchedNode& node, std::string_view metric) {
  const std::optional<double> bound = cluster::bound_of(node, metric, 0.99);
  if (!bound) return "-";
  if (std::isinf(*bound)) return "> 10 s";
  char text[32];
  std::snprintf(text, sizeof text, "%g ms", *bound * 1000);
  return text;
}

// Entries that the node lacks, as leaders know it.
double lag_of(const std::vector<WatchedNode>& nodes, raft::NodeId id) {
  double lag = 0;
  for (const WatchedNode& leader : nodes)
    for (const seeing::Sample& sample : leader.after.all("patina_peer_lag"))
      if (leader.id != id && sample.labels.at("node") == raft::to_string(id))
        lag = std::max(lag, sample.value);
  return lag;
}

auto led_by(const WatchedNode& node) {
  const auto& leaders = node.after.all("patina_region_leader");
  return std::count_if(leaders.begin(), leaders.end(), [&node](const seeing::Sample& region) {
    return region.value == static_cast<double>(node.id.value());
  });
}

// "18:24:16 UTC request=2-1761 ms=212 ...": the day and the sentence are the same in each line.
std::string without_sentence(const std::string& line) {
  const std::size_t fields = line.find("  ");
  if (fields == line.npos || fields < 19) return line;
  return line.substr(11, 8) + " UTC" + line.substr(fields + 1);
}

// As much of a line as a terminal of this width shows; 0: all of it.
std::string fitting(const std::string& line, std::size_t columns) {
  std::size_t at = 0;
  for (std::size_t letters = 0; at < line.size(); ++at)
    if (!utf8::is_continuation(line[at]) && columns > 0 && ++letters > columns) break;
  return line.substr(0, at);
}

std::size_t terminal_columns() {
  winsize size{};
  return ::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 ? size.ws_col : 0;
}

}  // namespace

std::optional<seeing::Scrape> scrape(std::uint16_t page) {
  const auto text = http::get(page, "/metrics", std::chrono::seconds(5));
  return text ? seeing::read_scrape(*text) : std::nullopt;
}

std::vector<WatchedNode> watch(const std::vector<std::uint16_t>& pages, std::chrono::seconds time,
                               bool why) {
  std::vector<std::optional<WatchedNode>> seen(pages.size());
  std::vector<std::jthread> threads;
  for (std::size_t i = 0; i < pages.size(); ++i)
    threads.emplace_back([&, i] { seen[i] = watch_one(pages[i], time, why); });
  threads.clear();
  std::vector<WatchedNode> nodes;
  for (std::optional<WatchedNode>& node : seen)
    if (node) nodes.push_back(std::move(*node));
  return nodes;
}

std::string top_text(const std::vector<WatchedNode>& nodes) {
  std::string text =
      "node   cpu  leads     lag       ops/s         p99     sync p99     loop p99\n";
  for (const WatchedNode& node : nodes) {
    const double seconds = std::max(grown(node, "patina_up_seconds_total"), 0.001);
    char line[160];
    std::snprintf(
        line, sizeof line, "%4s  %3.0f%%  %5d  %6.0f  %10.1f  %10s  %11s  %11s\n",
        raft::to_string(node.id).c_str(), 100 * grown(node, "process_cpu_seconds_total") / seconds,
        static_cast<int>(led_by(node)), lag_of(nodes, node.id),
        grown(node, "patina_command_seconds_count") / seconds,
        most(node, "patina_command_seconds").c_str(), most(node, "patina_log_sync_seconds").c_str(),
        most(node, "patina_loop_late_seconds").c_str());
    text += line;
  }
  return text;
}

std::string slow_requests(const std::vector<std::uint16_t>& pages, std::size_t columns) {
  static constexpr std::size_t shown_max = 8;
  std::vector<std::string> lines;
  for (const std::uint16_t page : pages) {
    const std::string text = http::get(page, "/slow", std::chrono::seconds(5)).value_or("");
    for (std::size_t at = 0, end = 0; (end = text.find('\n', at)) != text.npos; at = end + 1)
      lines.push_back(text.substr(at, end - at));
  }
  std::sort(lines.rbegin(), lines.rend());  // each begins with its time
  lines.resize(std::min(lines.size(), shown_max));
  std::string all;
  for (const std::string& line : lines) all += fitting(without_sentence(line), columns) + "\n";
  return all;
}

std::string verdict(const std::vector<WatchedNode>& nodes, const std::string& advice) {
  const std::optional<cluster::Suspect> slow = cluster::find_slow(nodes);
  if (!slow) return "No node is much slower than the others.";
  const std::string name = "Node " + raft::to_string(slow->node) + " is slow";
  if (!advice.empty()) return name + ". " + advice;
  if (slow->function.empty()) return name + ": its WAL syncs have high latency.";
  return name + ": it spends its CPU time in " + slow->function + ".";
}

int run_top(const TopOptions& options) {
  mind_stubs();
  const bool is_live = ::isatty(STDOUT_FILENO) != 0 && !options.why;
  const std::chrono::seconds time(options.why ? 5 : 2);
  const std::string advice = options.why ? "" : "To learn why: patina top --why";
  int code = exit_done;
  do {
    const std::vector<WatchedNode> nodes = watch(options.pages, time, options.why);
    if (nodes.empty())
      return complain(exit_unreachable,
                      "no node answers: name the HTTP ports of your nodes with --pages");
    if (is_live) std::cout << "\x1b[H\x1b[2J";  // the cursor to the corner, and an empty screen
    std::cout << top_text(nodes) << verdict(nodes, advice) << "\n"
              << slow_requests(options.pages, terminal_columns()) << std::flush;
    code = exit_done;
    if (nodes.size() < options.pages.size())
      code = complain(exit_unreachable,
                      "only " + std::to_string(nodes.size()) + " of " +
                          std::to_string(options.pages.size()) +
                          " nodes have answered: start the others, or name other --pages");
  } while (is_live);
  return code;
}

}  // namespace patina::app
