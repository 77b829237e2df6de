// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "site.hpp"

#include "backup/restore_status.hpp"
#include "cli/addresses.hpp"
#include "metrics_text.hpp"
#include "page.hpp"
#include "status_json.hpp"
#include "zone_status.hpp"

#include <patina/timer.hpp>
#include <server/observability/exposition.hpp>
#include <server/observability/flame_graph.hpp>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <iterator>
#include <optional>
#include <utility>

namespace patina::app {
namespace {

constexpr std::string_view transactions = "/debug/txn/";
constexpr std::size_t findings_max = 1000;
constexpr std::uint64_t rows_at_once = 2000;

http::Reply reply(std::string_view type, std::string body) {
  return {200, std::string(type), std::move(body)};
}

// Each line begins with its time, so text sorts them.
std::string slow_text(const Measures& measures, KeyDisplay keys) {
  std::vector<std::string> slow;
  for (seeing::Request command : measures.commands().slow()) {
    if (keys == KeyDisplay::hidden) command.about.clear();
    slow.push_back(as_text(line_of(command), command.ended_ms) + "\n");
  }
  for (const seeing::Request& question : measures.questions().slow())
    slow.push_back(as_text(line_of(question), question.ended_ms) + "\n");
  std::sort(slow.rbegin(), slow.rend());
  std::string text;
  for (const std::string& line : slow) text += line;
  return text;
}

}  // namespace

void Site::guard(const access::Guards& guards, const Log& log) {
  if (guards.password() != nullptr || guards.credentials() != nullptr) private_log_ = &log;
}

KeyDisplay Site::key_display() const {
  return private_log_ == nullptr ? KeyDisplay::shown : KeyDisplay::hidden;
}

Task<http::Reply> Site::answer(http::Request request) {
  static constexpr std::string_view json = "application/json";
  const std::string& path = request.path;
  if (path == "/") co_return reply("text/html; charset=utf-8", std::string(page_html()));
  if (path == "/page.css") co_return reply("text/css; charset=utf-8", std::string(page_css()));
  if (path == "/page.js")
    co_return reply("text/javascript; charset=utf-8", std::string(page_script()));
  if (path == "/metrics") {
    const cluster::ReplicaSurvey survey = co_await node_.survey();
    const Obstacle restore = co_await restore_obstacle(node_, survey);
    co_return reply(seeing::Exposition::content_type,
                    metrics_text(node_.status(), survey, node_.silent().size(), clients_.clients(),
                                 measures_, data_folder_, survey.is_ready() && !restore));
  }
  if (path == "/status") {
    const cluster::ReplicaSurvey survey = co_await node_.survey();
    const Obstacle restore = co_await restore_obstacle(node_, survey);
    co_return reply(json, status_json(node_.status(), survey, node_.silent(), clients_.clients(),
                                      measures_, key_display(), restore));
  }
  if (path == "/health") {
    const Obstacle obstacle = co_await health_obstacle(node_);
    co_return obstacle ? http::trouble(503, obstacle->why) : reply(http::Reply().type, "OK\n");
  }
  if (path == "/regions") co_return co_await all_regions();
  if (path == "/slow") co_return reply(http::Reply().type, slow_text(measures_, key_display()));
  if (path.starts_with(transactions))
    co_return co_await transaction(path.substr(transactions.size()));
  if (path == "/debug/audit") co_return co_await audit();
  if (path == "/debug/profile") co_return co_await profile(request.query);
  co_return http::trouble(404,
                          "Paths: / /health /metrics /status /regions /slow /debug/txn/START_TS "
                          "/debug/audit /debug/profile?seconds=5");
}

Task<http::Reply> Site::all_regions() {
  const std::vector<cluster::RegionSeen> placement = co_await ask_placement(node_);
  cluster::NodeStatus status = placed_status(node_, placement);
  if (!unplaced_routes(status).empty()) {
    const cluster::ReplicaSurvey survey = co_await node_.survey();
    status = surveyed_status(std::move(status), survey);
  }
  co_return reply("application/json", regions_json(status, key_display()));
}

http::Reply Site::findings_reply(const std::string& head,
                                 const std::vector<std::string>& found) const {
  std::string text = head + "\n";
  if (private_log_ == nullptr) {
    for (const std::string& finding : found) text += finding + "\n";
  } else if (!found.empty()) {
    (*private_log_)(head);
    for (const std::string& finding : found) (*private_log_)(finding);
    text += "findings: " + std::to_string(found.size()) +
            ". They name keys, so they were written to this node's log\n";
  }
  if (found.size() >= findings_max) text += "and perhaps more\n";
  return reply(http::Reply().type, std::move(text));
}

// From the first key to the last, each page in a view of its own.
Task<std::vector<std::string>> Site::look_through(Look look) {
  std::vector<std::string> findings;
  for (std::optional<std::string> from = ""; from && findings.size() < findings_max;) {
    seeing::RowsPage page = look(*node_.view(), *from);
    std::move(page.findings.begin(), page.findings.end(), std::back_inserter(findings));
    from = std::move(page.next);
    co_await sleep_for(std::chrono::milliseconds(1));
  }
  co_return findings;
}

Task<http::Reply> Site::transaction(std::string number) {
  const std::optional<std::uint64_t> start = read_number<std::uint64_t>(number);
  if (!start) co_return http::trouble(400, "a transaction is named by its start timestamp");
  const mvcc::Timestamp name{*start};
  mvcc::Timestamp version = mvcc::newest;
  Look look = [name, &version](const storage::View& view, const std::string& from) {
    return seeing::rows_of_step(view, name, from, &version, rows_at_once);
  };
  const std::vector<std::string> findings = co_await look_through(std::move(look));
  const std::string head = "transaction " + to_string(name) + ", begun at " +
                           seeing::time_text(milliseconds_of(name)) +
                           (findings.empty() ? ", has left nothing in the rows of this node" : "");
  co_return findings_reply(head, findings);
}

Task<http::Reply> Site::audit() {
  std::vector<cluster::Region> regions;
  for (const cluster::GroupStatus& group : node_.status().groups)
    if (group.group != cluster::map_group) regions.push_back(group.region);
  const bool has_all = !node_.config().planner;  // otherwise replicas move
  std::vector<std::string> findings = audit_regions(std::move(regions), has_all);
  mvcc::Timestamp version = mvcc::newest;
  Look look = [&version](const storage::View& view, const std::string& from) {
    return seeing::audit_step(view, from, &version, rows_at_once);
  };
  std::vector<std::string> rows = co_await look_through(std::move(look));
  std::move(rows.begin(), rows.end(), std::back_inserter(findings));
  const char* const head = findings.empty() ? "the rows and regions of this node keep their rules"
                                            : "these break a rule:";
  co_return findings_reply(head, findings);
}

Task<http::Reply> Site::profile(http::Query query) {
  static constexpr std::int64_t seconds_max = 30;
  const auto wanted = query.find("seconds");
  const auto seconds = wanted == query.end() ? std::optional<std::int64_t>(5)
                                             : read_number<std::int64_t>(wanted->second);
  if (!seconds || *seconds < 1 || *seconds > seconds_max)
    co_return http::trouble(400, "seconds is a number from 1 to " + std::to_string(seconds_max));
  const auto taken = co_await profiler_.take(std::chrono::seconds(*seconds));
  if (!taken) co_return http::trouble(503, "another profile is running: try again later");
  const auto form = query.find("as");
  if (form != query.end() && form->second == "lines")
    co_return reply(http::Reply().type, seeing::as_lines(*taken));
  const std::uint64_t tenths = (seeing::samples_in(*taken) + 5) / 10;  // of a second: 10 samples
  const std::string title = "node " + raft::to_string(node_.config().id) + ": " +
                            std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) +
                            " s of CPU time in " + std::to_string(*seconds) + " s";
  co_return reply("image/svg+xml", seeing::flame_graph(*taken, title));
}

std::vector<std::string> audit_regions(std::vector<cluster::Region> regions, bool has_all) {
  std::vector<std::string> findings;
  std::sort(regions.begin(), regions.end(),
            [](const auto& left, const auto& right) { return left.keys.begin < right.keys.begin; });
  std::optional<std::string> end = "";  // of the regions so far; none: the last one has no end
  for (const cluster::Region& region : regions) {
    const std::string name = "region " + to_string(region.group);
    const std::string begin = seeing::shown_key(region.keys.begin);
    if (!end || region.keys.begin < *end)
      findings.push_back(name + " begins at " + begin + ", within another region");
    else if (has_all && *end < region.keys.begin)
      findings.push_back("this node has no region for keys from " + seeing::shown_key(*end) +
                         " to " + begin);
    end = region.keys.end;
  }
  if (has_all && end)
    findings.push_back("this node has no region for keys from " + seeing::shown_key(*end));
  return findings;
}

}  // namespace patina::app
