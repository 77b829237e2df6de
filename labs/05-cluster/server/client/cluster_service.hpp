// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ClusterService: the cluster behind the interface of a transaction's client (mvcc/service.hpp). It
// knows in which region each key is, asks there, and asks again elsewhere if that was wrong (5e).
//
// Interface:
//   ClusterService service(calls, executor, driver, nodes, patience)
//   co_await service.timestamp(), call(request)     as Service says
//   co_await service.split(key)                     splits the region of `key` at this key
//   co_await service.ask_map(question)              a question for the map group's leader
//   service.read_from(node)                         from now on this node's replicas answer reads
//                                                   if they can (5j); no_node: leaders do
//   service.enable_async_commit()                   from now on each request passes CommitModes.
//                                                   All nodes of a cluster do so, or none
//   co_await service.batch_get(keys, at, bytes)     reads many keys, with one RPC to each leader
//   service.pass_locks(holder, heir)                the prewrites of `heir` take the place of the
//                                                   pessimistic locks of `holder`
//   service.restore_gate()                          this service as clients get it
//   service.open_transactions()                     where sessions register their transactions
//
// A large request travels in batches (batches.hpp). A region returns a scan in pages of limited
// bytes, and the service refills the page, since a client may take a short one for the last.
//
// One question asks for the timestamps of all waiting clients. The pieces of a request go to their
// regions in parallel. Asking again is safe, because each request of a transaction may arrive twice
// (mvcc/requests.hpp). A client that gets no answer during `patience` gets Unreachable, with the
// last error. Thread rule: the executor's thread.
#pragma once

#include <patina/executor.hpp>
#include <patina/oneshot.hpp>
#include <server/client/asker.hpp>
#include <server/client/commit_modes.hpp>
#include <server/client/get_batcher.hpp>
#include <server/client/open_transactions.hpp>
#include <server/client/restore_gate.hpp>
#include <server/client/routing.hpp>
#include <server/client/send_window.hpp>
#include <server/client/size_limits.hpp>

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patina::cluster {

class ClusterService final : public mvcc::Service {
 public:
  using Lost = mvcc::Unreachable;

  ClusterService(Calls& calls, Executor& executor, Driver& driver, std::vector<NodeId> nodes,
                 Patience patience = {});
  ~ClusterService() override;

  const RegionMap& map() const { return asker_.map(); }
  Asker& asker() { return asker_; }  // for requests beyond those of transactions
  Executor& executor() { return executor_; }
  void read_from(NodeId node) { reads_from_ = node; }
  bool has_follower_reads() const { return reads_from_ != raft::no_node; }
  void set_limits(const RpcLimits& limits) { limits_ = limits; }
  OpenTransactions& open_transactions() { return open_; }
  GetBatcher& get_batcher() { return get_batcher_; }
  RestoreGate& restore_gate() { return restore_gate_; }
  void enable_async_commit();
  bool has_async_commit() const { return modes_.has_value(); }
  void pass_locks(mvcc::Timestamp holder, mvcc::Timestamp heir) { holders_[heir] = holder; }
  void forget_heir(mvcc::Timestamp heir) { holders_.erase(heir); }

  // One attempt, for about `bytes` of rows in all. It leaves out the keys that are locked, do not
  // fit or get no answer: a Get has to read those.
  using Values = std::vector<std::pair<std::string_view, std::optional<std::string>>>;
  Task<Values> batch_get(std::vector<std::string_view> keys, mvcc::Timestamp at, std::size_t bytes);

  Task<Result<mvcc::Timestamp, Lost>> timestamp() override;
  Task<Result<mvcc::Answer, Lost>> call(mvcc::Request request) override;

  // What one RPC returns, which is bounded in bytes and in time. It may have no rows.
  struct ScannedPage {
    mvcc::Scan::Answer answer;
    mvcc::Scan rest;  // if answer.has_more
  };
  Task<Result<ScannedPage, Lost>> scan_page(mvcc::Scan scan, bool is_keys_only);

  // The regions that are there now, or why there was no split.
  Task<Result<std::vector<Region>, Lost>> split(std::string key);

  // Asks one node after the other until the map group's leader answers.
  Task<Result<Reply, Lost>> ask_map(Question question);

 private:
  class Direct;

  Task<Result<mvcc::Answer, Lost>> send(mvcc::Request request);
  Task<void> fetch_timestamps();
  Task<Result<mvcc::Answer, Lost>> ask_batches(std::vector<mvcc::Request> batches);
  // `fresh` is for AskRegion::fresh. A large request first waits for its turn.
  Task<Result<mvcc::Answer, Lost>> ask_batch(mvcc::Request request, mvcc::Timestamp fresh);
  Task<Result<mvcc::Answer, Lost>> ask_in_turn(mvcc::Request request, mvcc::Timestamp fresh);
  Task<Result<mvcc::Answer, Lost>> ask_pieces(mvcc::Request request, Time deadline,
                                              mvcc::Timestamp fresh);
  // `covered` is for a Scan: its region's keys, which shrink if an empty page stands for fewer.
  Task<std::optional<Result<mvcc::Answer, Lost>>> ask_piece(RegionRequest piece, Time deadline,
                                                            Attempt& attempt,
                                                            KeyRange* covered = nullptr);

  // Each piece goes its own way from here: its region may split, and it may be divided again.
  Task<Result<mvcc::Answer, Lost>> ask_side_by_side(std::vector<mvcc::Request> pieces,
                                                    Time deadline, mvcc::Timestamp fresh);

  // One region's part; `next` leads on to the region after it.
  Task<Result<mvcc::Answer, Lost>> collect_region(mvcc::Collect collect);

  // From region to region, in the direction of the scan, until there are rows enough.
  Task<Result<mvcc::Answer, Lost>> scan_regions(mvcc::Scan scan);

  Task<Values> batch_get_in(Route route, std::vector<std::string_view> keys, mvcc::Timestamp at,
                            std::size_t bytes);

  Executor& executor_;
  Asker asker_;
  OpenTransactions open_;
  std::optional<CommitModes> modes_;
  RpcLimits limits_;
  SendWindow window_;
  GetBatcher get_batcher_{*this};
  RestoreGate restore_gate_{*this};
  std::vector<OneshotSender<Result<mvcc::Timestamp, Lost>>> waiting_;
  std::map<mvcc::Timestamp, mvcc::Timestamp> holders_;  // by their heirs
  bool is_fetching_ = false;
  NodeId reads_from_;  // no_node: leaders answer reads
};

}  // namespace patina::cluster
