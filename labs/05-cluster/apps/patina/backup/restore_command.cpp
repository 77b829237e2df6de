// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// `patina restore`: verifies the whole backup, sets a marker key in the empty cluster
// (restore_mark.hpp), and then writes the backup, one block per transaction.
//
// Each transaction first checks that the marker is still there. A node that seemed dead may still
// commit its transaction late, after the block was retried on another node. That late commit
// conflicts with the retry, so it cannot overwrite what clients have written after the restore.
#include "backup_file.hpp"
#include "cli/stubs.hpp"
#include "copy_progress.hpp"
#include "failover_client.hpp"
#include "node/guards.hpp"
#include "restore_mark.hpp"

#include <patina/shell/words.hpp>
#include <patina/try.hpp>

#include <csignal>
#include <iostream>

namespace patina::app {

namespace {

class Restore {
 public:
  Restore(const BackupOptions& options, const access::Guards& guards)
      : path_(options.file), nodes_(options, guards) {}

  BackupStep run() {
    PATINA_TRY(file_.open_for_two_passes(path_));
    CopyProgress checked("checked");
    PATINA_TRY(read_blocks(checked));
    const std::string time = file_.origin().time_text();
    const std::uint32_t checksum = file_.checksum();
    name_ = "the backup of " + time + ", checksum " + std::to_string(checksum);

    PATINA_TRY(nodes_.retry([this] { return set_mark(); }));
    has_begun_ = true;
    CopyProgress restored("restored", checked.keys());
    PATINA_TRY(file_.rewind());
    PATINA_TRY(read_blocks(restored));
    if (file_.checksum() != checksum)
      return refuse(file_.name() + " has changed during the restore");
    PATINA_TRY(nodes_.retry([this] { return clear_mark(); }));
    std::cout << "restored " << restored.text() << ", as of " << time << "\n";
    return {};
  }

  // Returns what the user should do after a failure.
  const char* advice() const {
    if (is_overtaken_)
      return "Do not run it again, unless the keys were deleted with FLUSHALL meanwhile.";
    return has_begun_ ? "The restore is unfinished: run it again." : "Nothing was restored.";
  }

 private:
  static unexpected<CommandFailure> refuse(std::string why) {
    return unexpected(CommandFailure{exit_failed, std::move(why)});
  }

  // Explains why the marker is gone. Only two things remove it: FLUSHALL, and the end of another
  // restore of the same backup.
  BackupStep lost_mark() {
    PATINA_TRY(const resp::Reply first, nodes_.run({"RANGE", "", "", "1"}));
    is_overtaken_ = !first.list.empty();
    return refuse(is_overtaken_ ? "another restore of this backup has finished first"
                                : "another client has flushed the cluster");
  }

  // Reads all blocks of the file. In the second pass (has_begun_), it also writes them to the
  // cluster.
  BackupStep read_blocks(CopyProgress& progress) {
    for (;;) {
      PATINA_TRY(resp::Words words, file_.next());
      if (words.empty()) return {};
      words.insert(words.begin(), "MSET");
      if (has_begun_) PATINA_TRY(nodes_.retry([&] { return write_block(words); }));
      for (std::size_t i = 1; i < words.size(); i += 2) progress.add(words[i], words[i + 1]);
    }
  }

  // Sends BEGIN, and reads the marker key. Returns true if the marker names this backup, and false
  // if there is no marker. A marker that names another backup is an error.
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
  std::string name_;  // the value of the marker key
  bool has_begun_ = false;
  bool may_have_cleared_ = false;
  bool is_overtaken_ = false;
};

}  // namespace

int run_restore(const BackupOptions& options) {
  std::signal(SIGXFSZ, SIG_IGN);
  const auto guards = read_guards(options.client.guards);
  if (!guards.has_value()) return complain(exit_usage, guards.error());
  Restore restore(options, guards.value());
  const BackupStep done = restore.run();
  if (done.has_value()) return exit_done;
  return complain(done.error().code, done.error().what + "\n" + restore.advice());
}

}  // namespace patina::app
