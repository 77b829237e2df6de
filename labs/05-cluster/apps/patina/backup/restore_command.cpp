// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// `patina restore`: verifies the whole backup, sets a marker key in the empty cluster, which keeps
// other clients out (server/client/restore_gate.hpp), and then writes the backup, one block per
// transaction.
//
// Each transaction checks that the marker is still there, and writes it again. A node that seemed
// dead may still try to commit its transaction late, after the block was retried on another node.
// That late commit conflicts on the marker. A transaction never overwrites a key: a client's write
// that was already on its way when the restore began may commit after all.
#include "backup_file.hpp"
#include "cli/stubs.hpp"
#include "copy_progress.hpp"
#include "failover_client.hpp"
#include "node/guards.hpp"

#include <patina/shell/words.hpp>
#include <patina/try.hpp>
#include <server/client/restore_gate.hpp>

#include <csignal>
#include <iostream>
#include <utility>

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

    PATINA_TRY(nodes_.insist({"SNAPSHOT", "RESTORE", name_}));
    has_begun_ = true;
    CopyProgress restored("restored", checked.keys());
    PATINA_TRY(file_.rewind());
    PATINA_TRY(read_blocks(restored));
    if (file_.checksum() != checksum)
      return refuse(file_.name() + " has changed during the restore");
    PATINA_TRY(nodes_.retry([this] { return clear_mark(); }));
    has_ended_ = true;
    if (kept_keys_ > 0)
      return refuse("clients wrote " + std::to_string(kept_keys_) +
                    " of the backup's keys as the " + "restore began, such as " +
                    shell::quoted(kept_example_.substr(0, 100)) +
                    ". These keys keep the clients' values");
    std::cout << "restored " << restored.text() << ", as of " << time << "\n";
    return {};
  }

  // Returns what the user should do after a failure.
  const char* advice() const {
    if (has_ended_)
      return "All other keys are restored. To get exactly the backup, send FLUSHALL, and run the "
             "restore again.";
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
    PATINA_TRY(const resp::Reply first, in_transaction({"RANGE", "", "", "1"}));
    is_overtaken_ = !first.list.empty();
    return refuse(is_overtaken_ ? "another restore of this backup has finished first"
                                : "another client has flushed the cluster");
  }

  // Reads all blocks of the file. In the second pass (has_begun_), it also writes them to the
  // cluster.
  BackupStep read_blocks(CopyProgress& progress) {
    for (;;) {
      PATINA_TRY(const resp::Words words, file_.next());
      if (words.empty()) return {};
      if (has_begun_) PATINA_TRY(nodes_.retry([&] { return write_block(words); }));
      for (std::size_t i = 0; i < words.size(); i += 2) progress.add(words[i], words[i + 1]);
    }
  }

  FailoverClient::Answer in_transaction(resp::Words words) {
    words.insert(words.begin(), {"TXN", transaction_id_});
    return nodes_.run(words);
  }

  // Begins a transaction, and reads the marker key. Returns true if the marker names this backup,
  // and false if there is no marker. Any other marker is an error.
  Result<bool, CommandFailure> begin_transaction() {
    PATINA_TRY(const resp::Reply id, nodes_.run({"TXN", "BEGIN", "RESTORE"}));
    transaction_id_ = id.text;
    PATINA_TRY(const resp::Reply mark, in_transaction({"GET", cluster::restore_marker}));
    if (mark.kind == resp::Reply::Kind::nothing) return false;
    if (mark.text == name_) return true;
    return refuse("another client has flushed the cluster");
  }

  BackupStep commit_with(resp::Words command) {
    PATINA_TRY(in_transaction(std::move(command)));
    PATINA_TRY(in_transaction({"COMMIT"}));
    return {};
  }

  // Writes those of the keys that do not exist. Returns the keys that have another value.
  Result<resp::Words, CommandFailure> write_missing(const resp::Words& pairs) {
    resp::Words command{"MSETNX"}, kept;
    command.insert(command.end(), pairs.begin(), pairs.end());
    PATINA_TRY(const resp::Reply are_new, in_transaction(std::move(command)));
    if (are_new.number == 1) return kept;
    resp::Words read{"MGET"}, write{"MSET"};
    for (std::size_t i = 0; i < pairs.size(); i += 2) read.push_back(pairs[i]);
    PATINA_TRY(const resp::Reply values, in_transaction(std::move(read)));
    if (2 * values.list.size() != pairs.size()) return refuse("the node's reply lacks values");
    for (std::size_t i = 0; i < pairs.size(); i += 2) {
      const resp::Reply& value = values.list[i / 2];
      if (value.kind == resp::Reply::Kind::nothing)
        write.insert(write.end(), {pairs[i], pairs[i + 1]});
      else if (value.text != pairs[i + 1])
        kept.push_back(pairs[i]);
    }
    if (write.size() > 1) PATINA_TRY(in_transaction(std::move(write)));
    return kept;
  }

  BackupStep write_block(const resp::Words& pairs) {
    PATINA_TRY(const bool is_marked, begin_transaction());
    if (!is_marked) return lost_mark();
    PATINA_TRY(const resp::Words kept, write_missing(pairs));
    PATINA_TRY(commit_with({"SET", cluster::restore_marker, name_}));
    if (kept_keys_ == 0 && !kept.empty()) kept_example_ = kept.front();
    kept_keys_ += kept.size();
    return {};
  }

  BackupStep clear_mark() {
    PATINA_TRY(const bool is_marked, begin_transaction());
    if (!std::exchange(may_have_cleared_, true) && !is_marked) return lost_mark();
    return commit_with({"DEL", cluster::restore_marker});
  }

  const std::string path_;
  FailoverClient nodes_;
  BackupReader file_;
  std::string name_;  // the value of the marker key
  std::string transaction_id_;
  std::size_t kept_keys_ = 0;  // that clients have written
  std::string kept_example_;
  bool has_begun_ = false;
  bool has_ended_ = false;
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
