// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "watched_cluster.hpp"

#include "cli/options.hpp"
#include "demo/ending.hpp"

#include <server/observability/log_line.hpp>

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <system_error>
#include <thread>
#include <utility>

#include <sys/wait.h>

namespace patina::chaos {

using namespace std::chrono_literals;

namespace {

std::string text_of_file(const std::string& path, std::uintmax_t from = 0) {
  std::ifstream file(path, std::ios::binary);
  file.seekg(static_cast<std::streamoff>(from));
  std::ostringstream text;
  text << file.rdbuf();
  return text.str();
}

// Reads a memory field of /proc/PID/status. Returns 0 unless the process is a node: between fork
// and exec, the file would show the memory of chaos itself.
std::uint64_t memory_mib(pid_t pid, const std::string& field) {
  if (pid == 0) return 0;
  const std::string folder = "/proc/" + std::to_string(pid);
  if (!text_of_file(folder + "/cmdline").starts_with(std::string("patina\0node", 11))) return 0;
  const std::string status = text_of_file(folder + "/status");
  const std::size_t at = status.find(field);
  if (at == std::string::npos) return 0;
  return std::strtoull(status.c_str() + at + field.size(), nullptr, 10) / 1024;
}

std::string last_lines(const std::string& text, std::size_t count) {
  std::vector<std::string> lines;
  std::istringstream stream(text);
  for (std::string line; std::getline(stream, line);) lines.push_back(line.substr(0, 400));
  std::string last;
  for (std::size_t i = lines.size() - std::min(count, lines.size()); i < lines.size(); ++i)
    last += "\n  | " + lines[i];
  return last;
}

}  // namespace

WatchedCluster::WatchedCluster(const std::string& folder, const ClusterShape& shape)
    : shape_(shape),
      journal_(folder + "/faults.log"),
      nodes_(folder, shape.nodes, shape.program, shape.port_offset) {
  for (int node = 1; node <= shape.nodes; ++node) members_.push_back(node);
  for (const int node : members_) prepare(node, {});
  publish_ports();
  for (const int node : members_) start(node);
}

void WatchedCluster::prepare(int node, std::vector<std::string> words) {
  for (const int peer : members_)
    if (peer != node) nodes_.lead(node, peer, links_.open(node, peer, nodes_.port(peer)));
  if (shape_.collects_garbage) words.insert(words.end(), {"--keep-versions", "1"});
  nodes_.add_words(node, std::move(words));
  const std::string path = nodes_.data_of(node) + ".switches";
  watched_[node].switches = map_switches(path.c_str());
  if (watched_[node].switches == nullptr) fail("Cannot make " + path + ": is the disk full?");
  nodes_.set_variable(node, switches_variable, path);
  nodes_.set_variable(node, "LD_PRELOAD", PATINA_PRELOAD);
  // By default, AddressSanitizer refuses to start if a preloaded library comes before its own.
  const char* const options = std::getenv("ASAN_OPTIONS");
  nodes_.set_variable(node, "ASAN_OPTIONS",
                      std::string(options != nullptr ? options : "") + ":verify_asan_link_order=0");
}

void WatchedCluster::publish_ports() {
  std::vector<std::uint16_t> ports;
  for (const int node : members_) ports.push_back(nodes_.redis_port(node));
  ports_.set(std::move(ports));
}

void WatchedCluster::start(int node) {
  watch();
  if (is_over() || nodes_.is_up(node)) return;
  Watched& watched = watched_.at(node);
  watched.may_exit = false;
  watched.exit_code.reset();
  std::error_code no_log;
  const std::uintmax_t bytes = std::filesystem::file_size(nodes_.log_of(node), no_log);
  watched.log_bytes_at_start = no_log ? 0 : bytes;
  note("  start node " + std::to_string(node));
  if (!nodes_.start(node)) fail(node, "could not be started.");
}

void WatchedCluster::kill(int node) {
  watch();
  note("  kill node " + std::to_string(node));
  nodes_.kill(node);
  watch();
}

void WatchedCluster::kill_all() {
  for (int node = 1; node <= nodes_.count(); ++node)
    if (nodes_.is_up(node)) kill(node);
}

void WatchedCluster::stop(int node) {
  watch();
  expect_exit(node);
  note("  stop node " + std::to_string(node));
  nodes_.stop(node);
  watch();
  const int code = watched_.at(node).exit_code.value_or(app::exit_done);
  if (code != app::exit_done) fail(node, "exited with " + std::to_string(code) + " on SIGTERM.");
}

// Adds a node. A joining node announces the address that its --peers flag gives for its own id.
// That address is set to one of chaos's links here, so all other nodes connect to the new node
// through that link.
int WatchedCluster::join() {
  const int node = nodes_.add_node(members_);
  nodes_.lead(node, node, links_.open(Links::anyone, node, nodes_.port(node)));
  prepare(node, {"--join", "--listen", "127.0.0.1:" + std::to_string(nodes_.port(node))});
  members_.push_back(node);
  publish_ports();
  start(node);
  return node;
}

void WatchedCluster::remove(int node) {
  const bool is_live = nodes_.is_up(node);
  expect_exit(node);
  note("  remove node " + std::to_string(node));
  std::erase(members_, node);
  std::size_t attempts = 0;
  std::string last = "none";
  const bool is_removed = wait_for(120s, [&] {
    const auto reply =
        ask(members_[attempts++ % members_.size()], {"REMOVE", std::to_string(node)});
    if (reply) last = reply->text;
    return reply && !reply->is_error();
  });
  publish_ports();
  if (!is_removed && !is_over())
    fail(node, "is not removed after two minutes. Last reply: " + last);
  if (is_live && await_exit(node, 60s) != app::exit_done && !is_over())
    fail(node, "was removed, and did not exit with 0 within a minute.");
  std::error_code ignored;
  if (!is_over()) std::filesystem::remove_all(nodes_.data_of(node), ignored);
}

void WatchedCluster::rest(std::chrono::milliseconds time) {
  wait_for(time, [] { return false; });
}

bool WatchedCluster::wait_for(std::chrono::milliseconds time,
                              const std::function<bool()>& condition) {
  const auto end = std::chrono::steady_clock::now() + time;
  while (true) {
    watch();
    if (is_over()) return false;
    if (condition()) return true;
    if (std::chrono::steady_clock::now() >= end) return false;
    std::this_thread::sleep_for(100ms);
  }
}

std::optional<int> WatchedCluster::await_exit(int node, std::chrono::seconds time) {
  wait_for(time, [&] { return watched_.at(node).exit_code.has_value(); });
  return watched_.at(node).exit_code;
}

void WatchedCluster::watch() {
  for (auto& [node, watched] : watched_) {
    watch_memory(node, watched);
    watch_exit(node, watched);
  }
}

void WatchedCluster::watch_exit(int node, Watched& watched) {
  const std::optional<int> status = nodes_.take_status(node);
  if (!status) return;
  if (WIFSIGNALED(*status))
    return fail(node, "died of signal " + std::to_string(WTERMSIG(*status)) + " (" +
                          ::strsignal(WTERMSIG(*status)) + "), which chaos did not send.");
  watched.exit_code = WEXITSTATUS(*status);
  if (!watched.may_exit)
    fail(node, "exited by itself, with code " + std::to_string(*watched.exit_code) + ".");
}

void WatchedCluster::watch_memory(int node, Watched& watched) {
  const std::uint64_t budget = shape_.memory_budget_mib;
  const std::uint64_t peak = memory_mib(nodes_.pid_of(node), "VmHWM:");
  if (budget != 0 && peak > budget && watched.peak_mib <= budget)
    fail(node, "had " + std::to_string(peak) + " MiB resident, and its budget is " +
                   std::to_string(budget) + " MiB.");
  watched.peak_mib = std::max(watched.peak_mib, peak);
}

std::optional<resp::Reply> WatchedCluster::ask(int node, const resp::Words& words) const {
  resp::Client client;
  if (!client.connect("127.0.0.1", nodes_.redis_port(node), 5s)) return std::nullopt;
  return client.run(words);
}

std::string WatchedCluster::log_since_start(int node) const {
  return text_of_file(nodes_.log_of(node), watched_.at(node).log_bytes_at_start);
}

std::uint64_t WatchedCluster::resident_mib(int node) const {
  return memory_mib(nodes_.pid_of(node), "VmRSS:");
}

std::map<int, std::uint64_t> WatchedCluster::peak_resident_mib() const {
  std::map<int, std::uint64_t> peaks;
  for (const auto& [node, watched] : watched_) peaks[node] = watched.peak_mib;
  return peaks;
}

void WatchedCluster::note(const std::string& text) {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
  journal_ << seeing::time_text(static_cast<std::uint64_t>(ms)) << ' ' << text << '\n'
           << std::flush;
}

void WatchedCluster::fail(const std::string& text) {
  note("WRONG: " + text);
  findings_ += text + "\n";
}

void WatchedCluster::fail(int node, const std::string& text) {
  fail("Node " + std::to_string(node) + " " + text + last_lines(log_since_start(node), 5));
}

bool WatchedCluster::is_over() const { return !findings_.empty() || app::is_ending(); }

}  // namespace patina::chaos
