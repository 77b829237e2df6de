// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// `patina restore`: checks a whole backup, marks an empty cluster, and writes block after block.
//
// Each transaction first reads the mark. If a node that was given up for dead commits one late, it
// conflicts with the retry, and so cannot overwrite what clients have written after the restore.
#include "cli/stubs.hpp"
#include "copy_progress.hpp"
#include "failover_client.hpp"
#include "node/guards.hpp"
#include "restore_mark.hpp"

#include <patina/shell/words.hpp>
#include <patina/try.hpp>

#include <iostream>

namespace patina::app {

namespace {

class Restore {
 public:
  Restore(const BackupOptions& options, const access::Guards& guards)
      : path_(options.file), nodes_(options, guards) {}

  BackupStep run() {
    PATINA_TRY(file_.open(path_));
    CopyProgress checked("checked");
    PATINA_TRY(read_blocks(checked));
    const std::string time = seeing::time_text(milliseconds_of(mvcc::Timestamp{file_.timestamp()}));
    const std::uint32_t checksum = file_.checksum();
    name_ = "the backup of " + time + ", checksum " + std::to_string(checksum);

    PATINA_TRY(nodes_.retry([this] { return set_mark(); }));
    has_begun_ = true;
    CopyProgress restored("restored", checked.keys());
    PATINA_TRY(file_.rewind());
    PATINA_TRY(read_blocks(restored));
    if (file_.checksum() != checksum) return refuse(path_ + " has changed during the restore");
    PATINA_TRY(nodes_.retry([this] { return clear_mark(); }));
    std::cout << "restored " << restored.text() << ", as of " << time << "\n";
    return {};
  }

  bool has_begun() const { return has_begun_; }

 private:
  static unexpected<CommandFailure> refuse(std::string why) {
    return unexpected(CommandFailure{exit_failed, std::move(why)});
  }
  static unexpected<CommandFailure> lost_mark() {
    return refuse("another client has flushed the cluster, or has finished this restore");
  }

  // Once the restore has begun, it also writes them.
  BackupStep read_blocks(CopyProgress& progress) {
    for (;;) {
      PATINA_TRY(resp::Words words, file_.next());
      if (words.empty()) return {};
      words.insert(words.begin(), "MSET");
      if (has_begun_) PATINA_TRY(nodes_.retry([&] { return write_block(words); }));
      for (std::size_t i = 1; i < words.size(); i += 2) progress.add(words[i], words[i + 1]);
    }
  }

  // Returns true iff the cluster has this backup's mark.
  Result<bool, CommandFailure> begin_transaction() {
    PATINA_TRY(nodes_.run({"BEGIN"}));
    PATINA_TRY(const resp::Reply mark, nodes_.run({"GET", restore_mark}));
    if (mark.kind == resp::Reply::Kind::nothing) return false;
    if (mark.text == name_) return true;
    return refuse("this cluster holds an unfinished restore of " +
                  shell::quoted(mark.text.substr(0, 100)) +
                  ": restore that file, or empty the cluster with FLUSHALL");
  }

  BackupStep commit_with(const resp::Words& command) {
    PATINA_TRY(nodes_.run(command));
    PATINA_TRY(nodes_.run({"COMMIT"}));
    return {};
  }

  BackupStep set_mark() {
    PATINA_TRY(const bool is_marked, begin_transaction());
    PATINA_TRY(const resp::Reply first, nodes_.run({"RANGE", "", "", "1"}));
    if (!is_marked && !first.list.empty())
      return refuse("this cluster is not empty: it has the key " +
                    shell::quoted(first.list.front().text.substr(0, 100)) +
                    ". Check --server, or start nodes on new folders");
    return commit_with({"SET", restore_mark, name_});
  }

  BackupStep write_block(const resp::Words& command) {
    PATINA_TRY(const bool is_marked, begin_transaction());
    if (!is_marked) return lost_mark();
    return commit_with(command);
  }

  BackupStep clear_mark() {
    PATINA_TRY(const bool is_marked, begin_transaction());
    if (!std::exchange(may_have_cleared_, true) && !is_marked) return lost_mark();
    return commit_with({"DEL", restore_mark});
  }

  const std::string path_;
  FailoverClient nodes_;
  BackupReader file_;
  std::string name_;  // the mark's value
  bool has_begun_ = false;
  bool may_have_cleared_ = false;
};

}  // namespace

int run_restore(const BackupOptions& options) {
  const auto guards = read_guards(options.client.guards);
  if (!guards.has_value()) return complain(exit_usage, guards.error());
  Restore restore(options, guards.value());
  const BackupStep done = restore.run();
  if (done.has_value()) return exit_done;
  const char* const state =
      restore.has_begun() ? "The restore is unfinished: run it again." : "Nothing was restored.";
  return complain(done.error().code, done.error().what + "\n" + state);
}

}  // namespace patina::app
