// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/pd/roster.hpp>

#include <patina/timer.hpp>
#include <server/pd/safe_change.hpp>

#include <algorithm>
#include <set>

namespace patina::cluster {

std::vector<NodeId> current_nodes(const std::vector<NodeId>& founders,
                                  const std::vector<NodeRecord>& records) {
  std::set<NodeId> nodes(founders.begin(), founders.end());
  for (const NodeRecord& record : records)
    if (record.state == NodeRecord::State::removed)
      nodes.erase(record.id);
    else
      nodes.insert(record.id);
  return {nodes.begin(), nodes.end()};
}

void Roster::update() {
  take(pd_.nodes());
  const NodeConfig& config = context_.config;
  std::uint64_t& cluster_id = identity_.state().cluster_id;
  if (cluster_id == 0 && pd_.cluster_id() != 0) {
    cluster_id = pd_.cluster_id();
    identity_.save();
  }
  if (cluster_id == 0 && config.boot_id != 0 && pd_.door().leads() &&
      !std::exchange(is_naming_, true))
    context_.executor.spawn(name_cluster()).detach();
  DeclareZone own{config.id, config.zone, config.preferred_zone};
  if (has_joined() && zones().label_of(config.id) != own && !std::exchange(is_declaring_, true))
    context_.executor.spawn(declare(std::move(own))).detach();
}

// Proposes an id for the cluster. Several leaders may do so, and the first id in the log wins.
Task<void> Roster::name_cluster() {
  const NameCluster name{context_.config.boot_id};
  static_cast<void>(co_await pd_.commit(name));
  is_naming_ = false;
}

// Sends this node's zone to the placement driver. The answer is ignored, because update() sends the
// zone again until it appears in this node's own replica of the placement driver.
Task<void> Roster::declare(DeclareZone own) {
  Question question = std::move(own);
  static_cast<void>(co_await context_.client.ask_map(std::move(question)));
  co_await sleep_for(context_.config.patience.attempt);
  is_declaring_ = false;
}

void Roster::take(const std::vector<NodeRecord>& records) {
  FolderState& state = identity_.state();
  for (const NodeRecord& record : records) {
    if (!merge_record(state.records, record)) continue;
    if (on_address_ && !record.address.empty()) on_address_(record.id, record.address);
    nodes_ = current_nodes(state.founders, state.records);
    context_.client.asker().set_nodes(nodes_);
    identity_.save();
  }
}

void Roster::on_address(OnAddress hear) {
  on_address_ = std::move(hear);
  for (const NodeRecord& record : records())
    if (!record.address.empty()) on_address_(record.id, record.address);
}

std::vector<NodeId> Roster::leaving() const {
  std::vector<NodeId> nodes;
  for (const NodeRecord& record : records())
    if (record.state != NodeRecord::State::active) nodes.push_back(record.id);
  return nodes;
}

std::vector<NodeId> Roster::staying() const {
  std::vector<NodeId> nodes = nodes_;
  for (const NodeId node : leaving()) std::erase(nodes, node);
  return nodes;
}

bool Roster::has_leaving(const raft::Configuration& members) const {
  return std::ranges::any_of(leaving(), [&members](NodeId node) { return members.has(node); });
}

const NodeRecord* Roster::find(NodeId id) const {
  for (const NodeRecord& record : records())
    if (record.id == id) return &record;
  return nullptr;
}

NodeList Roster::list(std::string refusal) const {
  return {identity_.state().founders, records(), std::move(refusal)};
}

// The node runs no Raft group until the answer is durable. It then starts the placement driver's
// group, of which it is not a member yet.
Task<std::string> Roster::join() {
  const NodeConfig& config = context_.config;
  const NodeRecord own{config.id, {}, config.address, identity_.state().folder};
  for (;;) {
    Question question = JoinNode{own, config.nodes};
    const Result<Reply, mvcc::Unreachable> reply =
        co_await context_.client.ask_map(std::move(question));
    const auto* const told = reply.has_value() ? std::get_if<NodeList>(&reply.value()) : nullptr;
    if (told == nullptr) continue;
    if (!told->refusal.empty()) co_return told->refusal;
    identity_.state().founders = told->founders;
    take(told->records);
    identity_.save();
    const bool is_durable = co_await identity_.saved();
    if (!is_durable) co_return "the folder's identity could not be written";
    context_.groups.set_first_voters(config.voters.empty() ? told->founders : config.voters);
    context_.groups.add(map_group, {});
    co_return "";
  }
}

Task<Result<bool, mvcc::Unreachable>> Roster::remove(NodeId id) {
  Question question = RemoveNode{id};
  const auto reply = co_await context_.client.ask_map(std::move(question));
  if (!reply.has_value()) co_return unexpected(reply.error());
  const auto* const list = std::get_if<NodeList>(&reply.value());
  if (list == nullptr) co_return unexpected(mvcc::Unreachable{"the answer is malformed"});
  if (!list->refusal.empty()) co_return unexpected(mvcc::Unreachable{list->refusal, true});
  const std::vector<NodeId> nodes = current_nodes(list->founders, list->records);
  co_return !std::binary_search(nodes.begin(), nodes.end(), id);
}

std::string Roster::objection(const JoinNode& request) const {
  const std::vector<NodeId>& founders = identity_.state().founders;
  const NodeRecord* const known = find(request.node.id);
  const std::string id = raft::to_string(request.node.id);
  const bool is_retry = known != nullptr && known->folder == request.node.folder &&
                        known->state == NodeRecord::State::active;
  if (is_retry) return {};
  if (known != nullptr || std::count(founders.begin(), founders.end(), request.node.id) > 0)
    return "the cluster has had a node " + id + ", and an id is never used twice. Use --join " +
           "with an empty folder and another --id. If node " + id +
           " is dead and still a member, run: patina remove " + id;
  for (const NodeId node : founders)
    if (find(node) == nullptr && std::count(request.known.begin(), request.known.end(), node) == 0)
      return "--peers lacks node " + raft::to_string(node) + ": name all nodes of the cluster";
  return {};
}

std::string Roster::objection(const RemoveNode& request) const {
  const std::string id = raft::to_string(request.id);
  if (std::count(nodes_.begin(), nodes_.end(), request.id) == 0)
    return "the cluster has no node " + id;
  std::vector<NodeId> others = staying();
  std::erase(others, request.id);
  if (others.empty())
    return "node " + id + " is the last node, and holds the only copy of the data";
  const auto is_alive = [this](NodeId node) { return transport_.is_alive(node); };
  const auto alive = static_cast<std::size_t>(std::ranges::count_if(others, is_alive));
  const std::size_t copies = std::min(others.size(), copies_to_keep(context_.config, first_region));
  const bool has_quorum = 2 * alive > others.size();
  if (has_quorum && (alive >= copies || !is_alive(request.id))) return {};
  return "without node " + id + ", " + std::to_string(alive) + " of " +
         std::to_string(others.size()) + " nodes would be up, which is " +
         (has_quorum ? "too few for all replicas" : "no quorum") +
         ". Start or remove the others first";
}

Task<Reply> Roster::answer(JoinNode request) {
  if (!pd_.door().leads()) co_return pd_.door().why_not();
  update();
  request.node.state = NodeRecord::State::active;
  if (objection(request).empty() && find(request.node.id) == nullptr) {
    const bool is_applied = co_await pd_.commit(request.node);
    if (!is_applied) co_return pd_.door().why_not();
    update();
  }
  // Check again, because a node with another data folder may have taken the id during the commit.
  co_return list(objection(request));
}

Task<Reply> Roster::answer(RemoveNode request) {
  if (!pd_.door().leads()) co_return pd_.door().why_not();
  update();
  const NodeRecord* const known = find(request.id);
  if (known != nullptr && known->state != NodeRecord::State::active) co_return list({});
  if (std::string why = objection(request); !why.empty()) co_return list(std::move(why));
  NodeRecord leaves{request.id, NodeRecord::State::leaving, {}, 0};
  const bool is_applied = co_await pd_.commit(std::move(leaves));
  if (!is_applied) co_return pd_.door().why_not();
  update();
  co_return list({});
}

}  // namespace patina::cluster
