// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Disk faults (lost, stale or corrupted data, stalls, read errors), and the checks that a node
// reacts correctly to each.
#include "faults.hpp"

#include "cli/options.hpp"

#include <patina/base/assert.hpp>
#include <server/http/client.hpp>
#include <server/wal/log_file.hpp>

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string_view>
#include <system_error>
#include <utility>

#include <sys/wait.h>

namespace patina::chaos {

using namespace std::chrono_literals;

namespace {

namespace fs = std::filesystem;

// Flips a random bit in the first `bytes` bytes of the file. Returns a description of that bit, or
// std::nullopt if no bit could be flipped.
std::optional<std::string> flip_bit(const fs::path& path, std::uint64_t bytes,
                                    base::Random& random) {
  if (bytes == 0) return std::nullopt;
  const auto at = static_cast<std::streamoff>(random.below(bytes));
  const std::uint64_t bit = random.below(8);
  std::fstream file(path, std::ios::in | std::ios::out | std::ios::binary);
  char byte = 0;
  if (!file.seekg(at).get(byte)) return std::nullopt;
  if (!file.seekp(at).put(static_cast<char>(byte ^ (1 << bit))).flush()) return std::nullopt;
  return "flipped bit " + std::to_string(bit) + " of byte " + std::to_string(at) + " in " +
         path.string();
}

// Pauses the process, and returns once all its threads have stopped or it has exited. The process
// is not reaped, so its exit status can still be collected.
void pause_process(pid_t pid) {
  PATINA_ASSERT(pid > 0, "a healthy cluster's nodes run");
  siginfo_t ignored{};
  ::kill(pid, SIGSTOP);
  ::waitid(P_PID, static_cast<id_t>(pid), &ignored, WSTOPPED | WEXITED | WNOWAIT);
}

// Returns the log's segment files, each with the number of bytes that its sync marks show as
// synced.
std::vector<std::pair<fs::path, std::uint64_t>> synced_segments(const fs::path& data) {
  std::vector<std::pair<fs::path, std::uint64_t>> segments;
  std::error_code ignored;
  for (const fs::directory_entry& entry : fs::directory_iterator(data, ignored)) {
    if (entry.path().extension() != ".log") continue;
    std::ostringstream text;
    text << std::ifstream(entry.path(), std::ios::binary).rdbuf();
    const auto end = cluster::scan_log_file(text.view(), [](std::string_view) { return true; });
    if (end.synced > 0) segments.emplace_back(entry.path(), end.synced);
  }
  std::sort(segments.begin(), segments.end());
  return segments;
}

// Writes more entries than a Raft group keeps in its log, and enough rows to force a flush. A node
// that is down meanwhile can then catch up only from a snapshot.
void outrun_log(const ClientPorts& ports) {
  Connection node(ports, 0, 5s);
  resp::Words command = {"MSET"};
  for (char key = 'a'; key <= 'p'; ++key)
    command.insert(command.end(), {std::string("filler/") + key, "x"});
  const auto end = std::chrono::steady_clock::now() + 15s;
  for (int left = 2200; left > 0 && std::chrono::steady_clock::now() < end; --left)
    static_cast<void>(node.client().run(command));
}

}  // namespace

// Starts a node whose data is lost or damaged (`data` says how). The node must not serve under its
// old id: it must exit, with a message that says how to replace it.
void Faults::await_refusal(int node, const std::string& data) {
  cluster_.start(node);
  cluster_.expect_exit(node);
  const std::optional<int> code = cluster_.await_exit(node, 30s);
  if (cluster_.is_over()) return;
  const std::string started = "was started with " + data + ", and ";
  if (!code) return cluster_.fail(node, started + "still runs under its old id after 30 s.");
  if (*code != app::exit_data)
    return cluster_.fail(node, started + "exited with code " + std::to_string(*code) + ".");
  const std::string log = cluster_.log_since_start(node);
  if (log.find("--join") == std::string::npos || log.find("patina remove") == std::string::npos)
    return cluster_.fail(node, started + "its message does not name --join and patina remove.");
  replace(node);
}

bool Faults::wipe() {
  if (!cluster_.await_health()) return false;
  const int node = any_disk();
  cluster_.kill(node);
  std::error_code error;
  fs::remove_all(cluster_.nodes().data_of(node), error);
  if (!error) fs::create_directory(cluster_.nodes().data_of(node), error);
  if (error) cluster_.fail(node, "could not be wiped: " + error.message());
  await_refusal(node, "an empty data folder");
  return true;
}

// Replaces a node's data folder with an older copy. The node runs and catches up after the copy is
// made, so the other nodes have seen a later state, and can detect the rollback.
bool Faults::roll_back(bool is_live) {
  if (!cluster_.await_health()) return false;
  const int node = any_disk();
  const fs::path data = cluster_.nodes().data_of(node);
  const fs::path copy = data.string() + ".copy";
  std::error_code error;
  const pid_t pid = cluster_.nodes().pid_of(node);
  is_live ? pause_process(pid) : cluster_.kill(node);
  fs::copy(data, copy, fs::copy_options::recursive, error);
  if (is_live) ::kill(pid, SIGCONT);
  cluster_.start(node);
  cluster_.rest(1s);
  last_a_while();
  if (!cluster_.await_health()) return false;
  cluster_.rest(2s);
  cluster_.kill(node);
  if (!error) fs::remove_all(data, error);
  if (!error) fs::rename(copy, data, error);
  if (error) cluster_.fail(node, "could not be rolled back: " + error.message());
  await_refusal(node, "an older copy of its data folder");
  return true;
}

// Flips a bit in an SQLite file. The restart empties SQLite's cache, so the audit reads the rows
// from disk. The bit may be in a page that is never read, so the node may not notice the damage. It
// is therefore marked as possibly damaged (suspect_) until it is replaced.
bool Faults::flip_in_sqlite(const std::string& name) {
  if (!cluster_.await_health()) return false;
  const int node = any_disk();
  const bool is_running = random_.chance(1, 2);
  // A clean shutdown leaves all rows in rows.db, and removes rows.db-wal. A kill keeps both files.
  if (!is_running) name == "rows.db" ? cluster_.stop(node) : cluster_.kill(node);
  const fs::path path = fs::path(cluster_.nodes().data_of(node)) / name;
  std::error_code no_file;
  const std::uintmax_t bytes = fs::file_size(path, no_file);
  const std::optional<std::string> flipped = flip_bit(path, no_file ? 0 : bytes, random_);
  if (flipped) {
    cluster_.note(*flipped);
    suspect_ = node;
  }
  if (is_running) last_a_while();
  restart({node});
  if (cluster_.await_health())
    static_cast<void>(http::get(cluster_.nodes().http_port(node), "/debug/audit", 60s));
  cluster_.rest(1s);
  cluster_.await_health();
  if (cluster_.log_since_start(node).find("damaged") != std::string::npos) ++found_flips_;
  return flipped.has_value();
}

bool Faults::flip_in_log() {
  if (!cluster_.await_health()) return false;
  const int node = any_disk();
  cluster_.kill(node);
  const auto segments = synced_segments(cluster_.nodes().data_of(node));
  std::optional<std::string> flipped;
  if (!segments.empty()) {
    const auto& [path, synced] = segments[random_.below(segments.size())];
    flipped = flip_bit(path, synced, random_);
  }
  if (!flipped) {
    cluster_.start(node);
    return false;
  }
  cluster_.note(*flipped);
  await_refusal(node, "a damaged log");
  return true;
}

// Makes one sync take over 10 s. With `is_behind`, the node first falls behind, so that the stall
// hits it while it installs a snapshot.
bool Faults::stall_sync(bool is_behind) {
  if (!cluster_.await_health()) return false;
  const int node = any_node();
  Switches& disk = cluster_.switches(node);
  const std::chrono::seconds stall(random_.between(11, 14));
  const auto has_begun = [&] { return disk.stall_s == 0; };
  disk.stalls_only_rows = is_behind;
  if (is_behind) {
    cluster_.stop(node);  // a clean stop flushes, so the restart has nothing to sync
    outrun_log(cluster_.ports());
  }
  disk.stall_s = stall.count();
  cluster_.start(node);
  if (!cluster_.wait_for(4s, has_begun)) disk.stalls_only_rows = false;
  cluster_.wait_for(4s, has_begun);
  if (disk.stall_s.exchange(0) != 0) return false;
  cluster_.rest(stall);
  cluster_.await_health();
  return true;
}

// The restart empties SQLite's cache, so that the audit has to read from the disk.
bool Faults::fail_reads() {
  const int node = any_node();
  Switches& disk = cluster_.switches(node);
  restart({node});
  if (!cluster_.await_health()) return false;
  cluster_.expect_exit(node);
  disk.has_failed_read = false;
  disk.fails_reads = true;
  cluster_.wait_for(2s, [&] { return disk.has_failed_read.load(); });
  if (!disk.has_failed_read)
    static_cast<void>(http::get(cluster_.nodes().http_port(node), "/debug/audit", 5s));
  const bool has_failed = disk.has_failed_read;
  if (has_failed && cluster_.await_exit(node, 20s) != app::exit_disk && !cluster_.is_over())
    cluster_.fail(node, "got EIO from a read, and did not exit with the code of a failing disk.");
  disk.fails_reads = false;
  restart({node});
  return has_failed;
}

}  // namespace patina::chaos
