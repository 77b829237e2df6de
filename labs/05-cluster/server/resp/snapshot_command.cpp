// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/snapshot_command.hpp>

#include <patina/async/patience.hpp>
#include <patina/mvcc/settle.hpp>
#include <server/client/cluster_service.hpp>
#include <server/resp/restore_commands.hpp>
#include <server/resp/transaction_errors.hpp>

namespace patina::resp {

namespace {

using SnapshotPage = cluster::ClusterService::ScannedPage;

Task<Result<SnapshotPage, mvcc::Unreachable>> read_past_locks(cluster::ClusterService& service,
                                                              mvcc::Scan scan) {
  for (mvcc::Patience patience(mvcc::TransactionOptions().patience);;) {
    auto page = co_await service.scan_page(scan, false);
    if (!page.has_value()) co_return page;
    const std::vector<mvcc::Blocker> blockers = mvcc::blockers_of(page->answer);
    if (blockers.empty()) co_return page;
    const auto settled = co_await mvcc::settle(service, blockers, scan.at);
    if (!settled.has_value()) co_return unexpected(settled.error());
    scan.passes.insert(scan.passes.end(), settled->passes.begin(), settled->passes.end());
    if (!settled->live) continue;
    const bool is_patient = co_await patience.pause(settled->wait);
    if (!is_patient) co_return unexpected(mvcc::Unreachable{settled->live->key + " stays locked"});
  }
}

std::string snapshot_reply(const SnapshotPage& page, Footprint& footprint, Protocol protocol) {
  std::string items = page.answer.has_more ? bulk(page.rest.begin) : nothing(protocol);
  for (const mvcc::Scan::Row& row : page.answer.rows) items += bulk(row.key) + bulk(row.value);
  if (const Footprint::Refusal refusal = footprint.add_reply(items.size())) return error(*refusal);
  return list_of(1 + 2 * page.answer.rows.size(), std::move(items));
}

}  // namespace

Task<std::string> run_snapshot(const Words& words, ClusterCommands& commands, Footprint& footprint,
                               Protocol protocol) {
  constexpr std::string_view too_many = "NOMEMORY too many snapshots are open";
  if (commands.cluster_service() == nullptr) co_return error("ERR this cluster has no snapshots");
  cluster::ClusterService& service = *commands.cluster_service();
  cluster::OpenTransactions& open = service.open_transactions();
  if (is_word(words[1], "POSITIONS") && words.size() == 2)
    co_return co_await commands.log_positions();
  if (is_word(words[1], "RESTORE") && words.size() == 3)
    co_return co_await begin_restore(words[2], commands);
  if (is_word(words[1], "OPEN") && words.size() == 2) {
    const cluster::OpenTransaction until_leased(open);
    const auto now = co_await service.restore_gate().timestamp();
    if (!now.has_value()) co_return unreachable_reply(commands, now.error());
    if (!open.lease(now.value())) co_return error(too_many);
    co_return bulk(std::to_string(now.value().value()));
  }

  const bool holds = is_word(words[1], "HOLD") && words.size() == 3;
  const bool reads = is_word(words[1], "READ") && words.size() == 4;
  const std::int64_t given = holds || reads ? detail::integer(words[2]).value_or(0) : 0;
  if (given <= 0)
    co_return error(
        "ERR SNAPSHOT takes OPEN, HOLD TIMESTAMP, READ TIMESTAMP KEY, POSITIONS or RESTORE NAME");
  const mvcc::Timestamp at{static_cast<std::uint64_t>(given)};
  if (!open.lease(at)) co_return error(too_many);
  if (holds) co_return simple("OK");
  if (words[3].size() > key_bytes_max + 1) co_return error(detail::too_long("key", key_bytes_max));

  // Refuse a timestamp in the future. A read at it would push all later commits past that
  // timestamp, and readers at the current time would not see those commits.
  const auto now = co_await service.restore_gate().timestamp();
  if (!now.has_value()) co_return unreachable_reply(commands, now.error());
  if (at > now.value()) co_return error("ERR this timestamp is in the future: use SNAPSHOT OPEN");
  const mvcc::Scan scan{words[3], std::nullopt, at, UINT32_MAX, false, {}};
  const auto page = co_await read_past_locks(service, scan);
  if (!page.has_value()) co_return unreachable_reply(commands, page.error());
  co_return snapshot_reply(page.value(), footprint, protocol);
}

}  // namespace patina::resp
