// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/node/rpc_dispatcher.hpp>

#include <patina/codecs/question_codecs.hpp>
#include <patina/mvcc/execute.hpp>
#include <server/raftstore/answer_plan.hpp>
#include <server/raftstore/key_span.hpp>
#include <server/raftstore/scan_steps.hpp>

namespace patina::cluster {

namespace {

Task<Reply> answer_unknown_region() { co_return trouble_of(Trouble::Kind::unknown_region); }

}  // namespace

Task<std::string> RpcDispatcher::serve(NodeId from, std::string bytes) {
  std::optional<Question> asked = from_bytes<Question>(bytes);
  if (!asked) {
    const Reply refusal = trouble_of(Trouble::Kind::failed, "unknown or malformed RPC");
    co_return to_bytes(refusal);
  }
  std::string().swap(bytes);  // it may be megabytes, and this task may wait for long
  QuestionWatch watch(on_served_, context_.driver, from, *asked);
  const Epoch epoch = epoch_of(*asked);
  Reply reply = co_await dispatch(from, std::move(*asked));
  add_split_children(reply, epoch);
  watch.answered();
  std::string answer = to_bytes(reply);
  const std::size_t bytes_max = context_.config.rpc.message_bytes;
  if (answer.size() <= bytes_max) co_return answer;
  reply = trouble_of(Trouble::Kind::failed,
                     "an answer has at most " + std::to_string(bytes_max) + " bytes");
  co_return to_bytes(reply);
}

Task<Reply> RpcDispatcher::dispatch(NodeId from, Question question) {
  ReplicaSet& replicas = handlers_.replicas;
  if (auto* const ask = std::get_if<AskRegion>(&question)) {
    if (context_.config.planner && replicas.find(ask->group) != nullptr) count_load(*ask);
    co_return co_await ask_region(std::move(*ask));
  }
  if (const auto* const report = std::get_if<ReportWait>(&question)) {
    co_return deadlocks_.answer(*report);
  }
  if (auto* const ask = std::get_if<AskReadPoint>(&question)) {
    Replica* const asked = replicas.find(ask->group);
    if (asked == nullptr) co_return trouble_of(Trouble::Kind::unknown_region);
    co_return co_await asked->read_point(*ask);
  }
  if (auto* const plan = std::get_if<AskPlan>(&question)) {
    Replica* const asked = replicas.find(plan->group);
    if (asked == nullptr) co_return trouble_of(Trouble::Kind::unknown_region);
    co_return co_await answer_plan(*asked, std::move(*plan));
  }
  if (auto* const split = std::get_if<SplitRegion>(&question)) {
    co_return co_await handlers_.splitter.split(std::move(*split));
  }
  if (const auto* const ask = std::get_if<AskMembers>(&question)) {
    co_return co_await handlers_.membership.members(ask->group);
  }
  if (auto* const heartbeat = std::get_if<DescribeRegion>(&question)) {
    co_return co_await handlers_.scheduler.on_heartbeat(std::move(heartbeat->seen));
  }
  if (std::holds_alternative<AskPlacement>(question)) co_return handlers_.scheduler.placement();
  if (auto* const page = std::get_if<TakePage>(&question)) {
    if (!handlers_.gate.is_open(from)) co_return trouble_of(Trouble::Kind::not_ready);
    handlers_.membership.on_leader_message(page->group);
    co_return co_await handlers_.snapshots.receive(from, std::move(*page));
  }
  if (std::holds_alternative<Greet>(question) || std::holds_alternative<JoinNode>(question) ||
      std::holds_alternative<RemoveNode>(question) || std::holds_alternative<AskOldest>(question)) {
    co_return co_await dispatch_about_nodes(from, std::move(question));
  }
  co_return co_await handlers_.map_server.answer(std::move(question));
}

void RpcDispatcher::count_load(const AskRegion& question) {
  if (!question.batch_get)
    return handlers_.heartbeats.on_request(question.group, span_of(question.request).begin);
  for (const std::string& key : question.batch_get->keys)
    handlers_.heartbeats.on_request(question.group, key);
}

Task<Reply> RpcDispatcher::ask_region(AskRegion question) {
  if (!std::holds_alternative<mvcc::Scan>(question.request) || question.batch_get)
    return ask_replica(std::move(question));
  return scan_in_steps(context_, std::move(question),
                       std::bind_front(&RpcDispatcher::ask_replica, this));
}

Task<Reply> RpcDispatcher::ask_replica(AskRegion question) {
  Replica* const asked = handlers_.replicas.find(question.group);
  if (asked == nullptr) return answer_unknown_region();
  if (!question.is_for_any || asked->serves() || !is_read(question.request))
    return ask_leader(*asked, std::move(question));
  FollowerReads& reads = handlers_.replicas.follower_reads(question.group);
  return reads.answer(std::move(question));
}

Task<Reply> RpcDispatcher::ask_leader(Replica& replica, AskRegion question) {
  mvcc::Request& request = question.request;
  if (std::holds_alternative<mvcc::Hold>(request)) return lock_waits_.hold(std::move(question));
  lock_waits_.on_request(request);
  // The request takes over the locks of the transaction `inherits_from`. Release them and run the
  // request in one step, so that no other transaction takes the keys in between.
  if (question.inherits_from != mvcc::Timestamp{}) {
    const mvcc::Release release{question.inherits_from, mvcc::keys_of(request)};
    lock_waits_.on_request(release);
    replica.propose({question.group, question.epoch, release});
  }
  auto* const status = std::get_if<mvcc::CheckStatus>(&request);
  if (status != nullptr && pushed_.contains(status->start)) status->reader = {};
  // RpcDispatcher::commit(), below, can stop readers from raising ("pushing") a lock's min_commit.
  // That is used only with async commit (4h), because only then are readers sure to wait for a live
  // lock that they could not push.
  if (std::holds_alternative<mvcc::Commit>(request) && context_.client.has_async_commit())
    return commit(replica, std::move(question));
  return replica.ask(std::move(question));
}

// A reader pushes a lock's min_commit past its own timestamp. Readers near the leader could do so
// faster than a distant writer can fetch a new commit timestamp, and starve the writer. So once a
// Commit has failed as too_early, further readers wait for the lock instead of pushing it.
Task<Reply> RpcDispatcher::commit(Replica& replica, AskRegion question) {
  constexpr std::size_t pushed_max = 4096;
  const mvcc::Timestamp start = std::get<mvcc::Commit>(question.request).start;
  Reply reply = co_await replica.ask(std::move(question));
  const auto* const answer = std::get_if<mvcc::Commit::Answer>(std::get_if<mvcc::Answer>(&reply));
  if (answer == nullptr) co_return reply;
  pushed_.erase(start);
  if (answer->outcome == mvcc::Commit::Outcome::too_early) pushed_.insert(start);
  if (pushed_.size() > pushed_max) pushed_.erase(pushed_.begin());
  co_return reply;
}

Task<Reply> RpcDispatcher::dispatch_about_nodes(NodeId from, Question question) {
  if (auto* const greet = std::get_if<Greet>(&question)) {
    co_return co_await handlers_.gate.answer(from, std::move(*greet));
  }
  if (auto* const join = std::get_if<JoinNode>(&question)) {
    co_return co_await handlers_.roster.answer(std::move(*join));
  }
  if (const auto* const remove = std::get_if<RemoveNode>(&question)) {
    co_return co_await handlers_.roster.answer(*remove);
  }
  co_return context_.client.open_transactions().oldest().value_or(mvcc::newest);
}

// Adds to an epoch_changed error the regions that were split off since the client's epoch, `asked`.
// Each split has cut off the end of the region, so these children follow it in key order. The
// client can then retry at the right region, without a lookup at the placement driver.
void RpcDispatcher::add_split_children(Reply& reply, Epoch asked) const {
  auto* const trouble = std::get_if<Trouble>(&reply);
  if (trouble == nullptr || trouble->kind != Trouble::Kind::epoch_changed) return;
  std::vector<Region>& regions = trouble->regions;
  if (regions.empty()) return;
  const auto& replicas = handlers_.replicas.all();
  for (Epoch epoch = regions.front().epoch; epoch > asked; epoch = Epoch{epoch.value() - 1}) {
    const auto is_next = [&](const auto& each) {
      return each.second->region().keys.begin == regions.back().keys.end;
    };
    const auto next = std::find_if(replicas.begin(), replicas.end(), is_next);
    if (next == replicas.end()) return;
    regions.push_back(next->second->region());
  }
}

}  // namespace patina::cluster
