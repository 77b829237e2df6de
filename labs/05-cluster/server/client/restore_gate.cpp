// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/client/restore_gate.hpp>

#include <patina/mvcc/transaction.hpp>
#include <server/client/cluster_service.hpp>

#include <string>
#include <utility>

namespace patina::cluster {
namespace {

// A restore can fail between writing its marker and announcing itself, and clients then go on
// writing. Such a restore has written nothing, and could never begin now. So its marker must not
// close the gate. Returns true iff this has removed the marker.
Task<Result<bool, mvcc::Unreachable>> remove_failed_start(mvcc::Transaction& transaction,
                                                          const std::string& marker) {
  if (!marker.ends_with(starting_restore)) co_return false;
  transaction.erase(restore_marker);
  const mvcc::Range first("", std::nullopt, 1);
  const auto keys = co_await transaction.scan(first);
  if (!keys.has_value()) co_return unexpected(keys.error());
  if (keys.value().empty()) co_return false;
  const mvcc::TransactionOutcome outcome = co_await transaction.commit();
  if (outcome.kind == mvcc::TransactionOutcome::committed) co_return true;
  co_return unexpected(mvcc::Unreachable{"the marker of a failed restore is being removed"});
}

}  // namespace

mvcc::Unreachable unfinished_restore(std::string_view marker) {
  std::string text = std::string(restoring_error) + "this cluster holds an unfinished restore";
  if (marker == abandoned_restore)
    return {text + ", which is being abandoned. If its FLUSHALL has failed, send it again", true};
  return {text + " of " + std::string(marker.substr(0, 100)) +
              ". Unless it is running, repeat `patina restore` with that file, or abandon it with "
              "FLUSHALL, which deletes all keys",
          true};
}

// After it has read the marker, this returns the timestamp of that read. At an earlier timestamp
// the restore may have been unfinished.
Task<RestoreGate::Stamped> RestoreGate::timestamp() {
  if (is_open()) {
    Stamped now = co_await cluster_.timestamp();
    if (!now.has_value() || (is_open() && now.value() >= *unmarked_)) co_return now;
  }
  auto reader = co_await mvcc::Transaction::begin(cluster_);
  if (!reader.has_value()) co_return unexpected(reader.error());
  const auto marker = co_await reader->get(restore_marker);
  if (!marker.has_value()) co_return unexpected(marker.error());
  if (marker.value()) {
    const auto is_removed = co_await remove_failed_start(reader.value(), *marker.value());
    if (!is_removed.has_value()) co_return unexpected(is_removed.error());
    if (is_removed.value()) co_return co_await timestamp();
    co_return unexpected(unfinished_restore(*marker.value()));
  }
  if (!is_open()) unmarked_ = reader->start();
  co_return reader->start();
}

Task<Result<mvcc::Answer, mvcc::Unreachable>> RestoreGate::call(mvcc::Request request) {
  return cluster_.call(std::move(request));
}

// A node of 0.7.0 would stop at the announcement's entry in the placement driver's log.
Task<RestoreGate::Outcome> RestoreGate::check_versions() {
  Asker& asker = cluster_.asker();
  const std::vector<NodeId> nodes = asker.nodes();
  for (const NodeId node : nodes) {
    if (asker.health().is_down(node)) continue;
    Attempt attempt;
    Question question = AnnounceRestore{true};
    const Time deadline = asker.deadline();
    const std::optional<Reply> reply = co_await asker.ask_node(node, question, deadline, attempt);
    const Trouble* const trouble = reply ? std::get_if<Trouble>(&*reply) : nullptr;
    if (trouble == nullptr || trouble->kind != Trouble::Kind::failed) continue;
    const std::string why = "node " + raft::to_string(node) + " is too old: upgrade it first";
    co_return unexpected(mvcc::Unreachable{why, true});
  }
  co_return {};
}

Task<RestoreGate::Outcome> RestoreGate::announce() {
  Question question = AnnounceRestore{};
  const auto reply = co_await cluster_.ask_map(std::move(question));
  if (!reply.has_value()) co_return unexpected(reply.error());
  co_return {};
}

std::optional<mvcc::Timestamp> RestoreGate::on_timestamps(const Reply& reply) {
  if (const auto* const first = std::get_if<mvcc::Timestamp>(&reply)) return *first;
  const auto* const after = std::get_if<TimestampsAfterRestore>(&reply);
  if (after == nullptr) return std::nullopt;
  if (std::exchange(restores_, after->restores) != after->restores) announced_ = after->first;
  return after->first;
}

}  // namespace patina::cluster
