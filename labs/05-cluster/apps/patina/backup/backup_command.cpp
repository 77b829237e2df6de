// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// `patina backup`: copies a consistent snapshot of all keys to a file or pipe, while clients go on
// writing.
#include "backup_target.hpp"
#include "cli/addresses.hpp"
#include "cli/stubs.hpp"
#include "copy_progress.hpp"
#include "failover_client.hpp"
#include "node/guards.hpp"

#include <patina/try.hpp>
#include <server/client/restore_gate.hpp>

#include <condition_variable>
#include <csignal>
#include <iostream>
#include <mutex>
#include <thread>

namespace patina::app {

namespace {

// Renews the lease that protects the snapshot from garbage collection. A node forgets its lease
// when it restarts, so every node in --server gets a lease. Each has its own thread, so that the
// renewals go on while another node, or the backup's own disk, stalls.
void renew_lease(const std::stop_token& stop, const ClientOptions& node,
                 const access::Guards& guards, const std::string& timestamp) {
  std::mutex mutex;
  std::condition_variable_any stopped;
  for (std::unique_lock lock(mutex); !stop.stop_requested();) {
    auto client = connect_to_node(node, guards, std::chrono::seconds(2));
    if (client.has_value()) client->run({"SNAPSHOT", "HOLD", timestamp});
    stopped.wait_for(lock, stop, std::chrono::milliseconds(500), [] { return false; });
  }
}

BackupStep copy_page(const std::vector<resp::Reply>& page, BackupWriter& file,
                     CopyProgress& progress) {
  if (page.size() % 2 != 1)
    return unexpected(CommandFailure{exit_failed, "the node's reply is no page of a snapshot"});
  for (std::size_t i = 1; i < page.size(); i += 2) {
    if (page[i].text == cluster::restore_marker)
      return unexpected(
          CommandFailure{exit_failed, "this cluster holds an unfinished restore: finish it first"});
    PATINA_TRY(file.add(page[i].text, page[i + 1].text));
    progress.add(page[i].text, page[i + 1].text);
  }
  return {};
}

BackupStep back_up(const BackupOptions& options, const access::Guards& guards) {
  BackupTarget target(options.file, options.is_forced);
  PATINA_TRY(target.open());
  FailoverClient nodes(options, guards);
  PATINA_TRY(const resp::Reply snapshot, nodes.insist({"SNAPSHOT", "OPEN"}));
  std::vector<std::jthread> leases;
  for (ClientOptions node = options.client; const std::string& server : options.servers) {
    node.server = server;
    leases.emplace_back(renew_lease, node, std::cref(guards), snapshot.text);
  }

  const BackupOrigin origin{read_number<std::uint64_t>(snapshot.text).value_or(0),
                            nodes.cluster_id()};
  BackupWriter file(target.descriptor(), target.name());
  PATINA_TRY(file.begin(origin));
  CopyProgress progress("copied");
  for (resp::Words read{"SNAPSHOT", "READ", snapshot.text, ""};;) {
    PATINA_TRY(const resp::Reply page, nodes.insist(read));
    PATINA_TRY(copy_page(page.list, file, progress));
    if (page.list.front().kind == resp::Reply::Kind::nothing) break;
    read.back() = page.list.front().text;
  }
  PATINA_TRY(file.finish());
  const auto positions = nodes.run({"SNAPSHOT", "POSITIONS"});  // optional, so an error is ignored
  PATINA_TRY(
      target.finish({origin, progress.keys() > 0, positions.has_value() ? positions->text : ""}));
  std::ostream& summary = target.is_streamed() ? std::cerr : std::cout;
  summary << target.name() << ": " << progress.text() << ", as of " << origin.time_text() << "\n";
  return {};
}

}  // namespace

int run_backup(const BackupOptions& options) {
  std::signal(SIGXFSZ, SIG_IGN);
  std::signal(SIGPIPE, SIG_IGN);
  const auto guards = read_guards(options.client.guards);
  if (!guards.has_value()) return complain(exit_usage, guards.error());
  const BackupStep done = back_up(options, guards.value());
  if (done.has_value()) return exit_done;
  return complain(done.error().code, "the backup has failed: " + done.error().what);
}

}  // namespace patina::app
