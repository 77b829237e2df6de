// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/peer_gate.hpp>

#include <patina/cluster/calls.hpp>
#include <patina/codecs/question_codecs.hpp>

#include <algorithm>

namespace patina::cluster {

namespace {

using Verdict = Greeting::Verdict;

// Returns true iff a node's history (`boots`) includes the state that a peer has witnessed
// (`seen`). A boot that is too old to be in the list counts as included.
bool descends_from(const std::vector<Boot>& boots, const Boot& seen) {
  if (seen.number < boots.front().number) return true;
  const auto is_it = [&seen](const Boot& each) { return each.id == seen.id; };
  const auto found = std::find_if(boots.begin(), boots.end(), is_it);
  if (found == boots.end()) return false;
  return std::next(found) == boots.end() || found->log_position >= seen.log_position;
}

}  // namespace

PeerGate::PeerGate(const StoreContext& context, IdentityFile& identity, const NodeLog& log,
                   Stop stop)
    : context_(context), identity_(identity), log_(log), stop_(std::move(stop)) {
  context.client.asker().call_only(std::bind_front(&PeerGate::may_call, this));
}

void PeerGate::tick() {
  const NodeConfig& config = context_.config;
  if (!is_enabled() || is_refused_) return;
  const Time now = context_.driver.now();
  if (!waits_until_) waits_until_ = now + 2 * config.tick * config.election_ticks;
  has_waited_ = has_waited_ || now >= *waits_until_;
  std::erase_if(peers_, [&](const auto& each) {  // forget non-members until they send again
    return each.second.next_greet != Time{} &&
           !std::binary_search(config.nodes.begin(), config.nodes.end(), each.first) &&
           now >= each.second.next_greet;
  });
  for (const NodeId node : config.nodes) on_heard(node);
  for (auto& [node, peer] : peers_) {
    if (now < peer.next_greet) continue;
    peer.next_greet = now + config.patience.attempt * (peer.has_admitted ? 5 : 1);
    context_.executor.spawn(greet(node)).detach();
  }
}

bool PeerGate::is_open(NodeId peer) const {
  if (!is_enabled()) return true;
  if (!identity_.state().refusal.empty() || is_stranger(peer)) return false;
  return has_waited_ && !is_refused_ && has_admitted(peer) && !probes_.is_outdated(peer);
}

bool PeerGate::has_admitted(NodeId peer) const {
  const auto found = peers_.find(peer);
  return found != peers_.end() && found->second.has_admitted;
}

bool PeerGate::may_call(NodeId peer) {
  if (!is_enabled() || peer == context_.config.id) return true;
  if (probes_.is_reached(peer)) return identity_.state().refusal.empty();
  on_heard(peer);
  return false;
}

// A node that is joining, or was just removed, is not admitted. It may still send these few RPCs.
bool PeerGate::may_ask(NodeId peer, std::string_view question) const {
  if (peer == context_.config.id || is_open(peer)) return true;
  const std::optional<Question> asked = from_bytes<Question>(question);
  return !asked || std::holds_alternative<Greet>(*asked) ||
         std::holds_alternative<JoinNode>(*asked) ||
         (std::holds_alternative<RemoveNode>(*asked) && find(peer) != nullptr &&
          !is_stranger(peer));
}

void PeerGate::describe(NodeStatus& status) const {
  status.cluster_id = identity_.state().cluster_id;
  status.outdated = probes_.outdated_members();
  if (!identity_.state().refusal.empty()) status.accuser = first_awaited();
  for (const NodeId node : context_.config.nodes)
    if (is_stranger(node)) status.strangers.push_back(node);
}

std::optional<Boot> PeerGate::boot() const {
  if (!is_enabled()) return std::nullopt;
  Boot boot = identity_.state().boots.back();
  boot.log_position = log_.position();
  return boot;
}

bool PeerGate::witness(NodeId from, std::uint64_t boot_id, std::uint64_t log_position) {
  if (!is_enabled()) return true;
  Witness* const known = find(from);
  if (known == nullptr || known->boot.id != boot_id) return false;
  has_news_ = has_news_ || log_position > known->boot.log_position;
  known->boot.log_position = std::max(known->boot.log_position, log_position);
  return true;
}

void PeerGate::on_heard(NodeId from) {
  if (is_enabled() && from != context_.config.id) peers_.try_emplace(from);
}

void PeerGate::save() {
  if (!is_enabled()) return;
  std::uint64_t& own = identity_.state().boots.back().log_position;
  if (!std::exchange(has_news_, false) && own == log_.position()) return;
  own = log_.position();
  identity_.save();
}

Witness* PeerGate::find(NodeId node) const {
  for (Witness& each : identity_.state().witnessed)
    if (each.node == node) return &each;
  return nullptr;
}

bool PeerGate::is_other_cluster(std::uint64_t cluster_id) const {
  const std::uint64_t own = identity_.state().cluster_id;
  return own != 0 && cluster_id != 0 && own != cluster_id;
}

Verdict PeerGate::judge(NodeId from, const Greet& greet) const {
  if (is_other_cluster(greet.cluster_id)) return Verdict::other_cluster;
  const FolderState& state = identity_.state();
  for (const NodeRecord& record : state.records)
    if (record.id == from && record.state == NodeRecord::State::removed) return Verdict::removed;
  if (const Witness* const known = find(from)) {
    if (known->folder != greet.folder) return Verdict::emptied;
    if (!descends_from(greet.boots, known->boot)) return Verdict::rolled_back;
  }
  if (state.founders.empty() || state.founders == greet.founders) return Verdict::admitted;
  const raft::Node* const pd = context_.groups.find(map_group);
  const bool is_running = pd != nullptr && pd->glance().commit > raft::Index{};
  return is_running ? Verdict::not_a_member : Verdict::other_nodes;
}

Task<Reply> PeerGate::answer(NodeId from, Greet greet) {
  if (is_enabled() && !probes_.is_reached(from) && peers_.contains(from))
    peers_.at(from).next_greet = {};
  if (!is_enabled() || is_refused_ || greet.boots.empty())
    co_return trouble_of(Trouble::Kind::not_ready);
  const FolderState& state = identity_.state();
  Greeting greeting{judge(from, greet), {}, state.folder, state.cluster_id};
  // A stranger has sent this greeting. The real member with the same node id may be running too, so
  // greet it at once.
  if (greeting.verdict == Verdict::other_cluster || greeting.verdict == Verdict::emptied)
    if (strangers_.insert(from).second) peers_[from].next_greet = {};
  if (greeting.verdict != Verdict::admitted) co_return co_await refuse(std::move(greeting));
  const Witness seen{from, greet.folder, greet.boots.back()};
  Witness* const known = find(from);
  if (Peer& peer = peers_[from]; !peer.has_admitted || is_stranger(from)) {
    peer.next_greet = {};
    // This node has no cluster id yet, so the peer may belong to another cluster. Record nothing
    // about the peer until the peer has admitted this node.
    if (known == nullptr && state.cluster_id == 0 && greet.cluster_id != 0)
      co_return trouble_of(Trouble::Kind::not_ready);
  }
  if (known == nullptr || known->boot.id != seen.boot.id) {
    probes_.on_restart(from);
    peers_[from].next_greet = {};
    (known != nullptr ? *known : identity_.state().witnessed.emplace_back()) = seen;
    identity_.save();
  }
  const bool is_durable = co_await identity_.saved();
  if (!is_durable) co_return trouble_of(Trouble::Kind::not_ready);
  greeting.witnessed = identity_.state().witnessed;
  co_return greeting;
}

// Saves what this node has witnessed before refusing. If a crash lost that evidence, this node
// would later admit the same folder.
Task<Greeting> PeerGate::refuse(Greeting greeting) {
  if (greeting.verdict == Verdict::rolled_back) save();
  static_cast<void>(co_await identity_.saved());
  greeting.witnessed.push_back({context_.config.id, greeting.folder, *boot()});
  co_return greeting;
}

Task<void> PeerGate::greet(NodeId peer) {
  const bool has_passed = co_await probes_.probe(peer);
  if (const auto error = probes_.lack_of_quorum()) co_return stop_(*error);
  if (!has_passed) co_return;
  const FolderState& state = identity_.state();
  Greet own{state.folder, state.boots, state.founders, state.cluster_id};
  own.boots.back().log_position = log_.position();
  const bool was_joining = own.founders.empty();
  std::string question = to_bytes(Question(std::move(own)));
  const Time deadline = context_.driver.now() + context_.config.patience.request;
  const auto answer = co_await context_.calls.call(peer, std::move(question), deadline);
  const auto reply = answer.has_value() ? from_bytes<Reply>(answer.value()) : std::nullopt;
  const auto* const greeting = reply ? std::get_if<Greeting>(&*reply) : nullptr;
  if (greeting == nullptr || is_refused_) co_return;
  if (was_joining && greeting->verdict == Verdict::not_a_member) co_return;
  const Witness* const known = find(peer);
  if (is_other_cluster(greeting->cluster_id) ||
      (known != nullptr && known->folder != greeting->folder))
    on_stranger(peer, greeting->verdict);
  else if (greeting->verdict == Verdict::admitted)
    on_admitted(peer, *greeting);
  else if (is_credible(peer, *greeting))
    co_await on_refused(peer, *greeting);
  else
    peers_[peer].has_admitted = false;
}

// Should this node believe a refusal? If a majority has admitted this node, it ignores a peer that
// runs another boot than the one witnessed here: that peer may be on a copied folder.
bool PeerGate::is_credible(NodeId peer, const Greeting& greeting) const {
  const auto is_ally = [&](NodeId node) {
    return node == context_.config.id || (node != peer && is_open(node));
  };
  const std::vector<NodeId>& nodes = context_.config.nodes;
  if (2 * std::ranges::count_if(nodes, is_ally) <= std::ssize(nodes)) return true;
  const Witness* const known = find(peer);
  const auto is_known = [known](const Witness& each) { return each.boot.id == known->boot.id; };
  return known == nullptr || std::ranges::any_of(greeting.witnessed, is_known);
}

// Also awaits the refusing peer: config.nodes lacks it if it joined after this folder was copied.
NodeId PeerGate::first_awaited() const {
  for (const NodeId node : context_.config.nodes)
    if (node != context_.config.id && !has_admitted(node)) return node;
  const std::optional<RefusalCause>& cause = identity_.refusal_cause();
  return cause && !has_admitted(cause->accuser) ? cause->accuser : raft::no_node;
}

// Either node may have the wrong folder, so this node stops only if a majority has refused it.
void PeerGate::on_stranger(NodeId peer, Verdict verdict) {
  strangers_.insert(peer);
  peers_[peer].has_admitted = false;
  peers_[peer].has_disowned = verdict != Verdict::admitted;
  const std::vector<NodeId>& nodes = context_.config.nodes;
  const auto has_disowned = [this](NodeId node) {
    return peers_.contains(node) && peers_.at(node).has_disowned;
  };
  if (2 * std::ranges::count_if(nodes, has_disowned) <= std::ssize(nodes)) return;
  is_refused_ = true;
  stop_({NodeError::Kind::foreign,
         "most nodes run on the data folders of another cluster. This folder is unharmed. "
         "Check --data on each node, stop those where it is wrong, and start again"});
}

// Copies only unknown nodes from the peer's list of witnessed boots. The peer may have admitted an
// outdated copy of a known node, and its record must not overwrite the evidence here.
void PeerGate::on_admitted(NodeId peer, const Greeting& greeting) {
  peers_[peer].has_admitted = true;
  peers_[peer].has_disowned = false;
  strangers_.erase(peer);
  if (!identity_.state().refusal.empty() && first_awaited() == raft::no_node) {
    identity_.state().refusal.clear();
    identity_.refusal_cause().reset();
    identity_.save();
  }
  // If this folder has a cluster id, it ignores the list of a peer that has none.
  const bool is_informed = greeting.cluster_id != 0 || identity_.state().cluster_id == 0;
  for (const Witness& each : greeting.witnessed) {
    if (!is_informed || each.node == context_.config.id || find(each.node) != nullptr) continue;
    identity_.state().witnessed.push_back(each);
    identity_.save();
  }
  const auto has_answered = [](const auto& each) { return each.second.has_admitted; };
  has_waited_ = has_waited_ || std::all_of(peers_.begin(), peers_.end(), has_answered);
}

Task<void> PeerGate::on_refused(NodeId peer, const Greeting& greeting) {
  const Verdict verdict = greeting.verdict;
  const raft::Node* const pd = context_.groups.find(map_group);
  const bool is_blank = pd == nullptr || pd->glance().last.index == raft::Index{};
  NodeError error = refusal_error(context_.config.id, peer, verdict);
  if (error.kind == NodeError::Kind::foreign) {
    if (pd == nullptr) co_return;  // this node is joining, and knows no founders yet
    if (verdict != Verdict::not_a_member || !is_blank) co_return;
  }
  // A removed node exits with success only the first time. Any later start on its folder fails.
  if (!identity_.state().refusal.empty()) error.kind = NodeError::Kind::damaged;
  // Persist a refusal only if it is from this cluster, or if the folder has no data to lose.
  const bool is_own_cluster =
      verdict == Verdict::rolled_back || find(peer) != nullptr ||
      (greeting.cluster_id != 0 && greeting.cluster_id == identity_.state().cluster_id);
  is_refused_ = true;
  if (error.kind != NodeError::Kind::foreign && (is_own_cluster || is_blank)) {
    identity_.state().refusal = error.what;
    identity_.refusal_cause() = RefusalCause{peer, verdict};
    identity_.save();
    static_cast<void>(co_await identity_.saved());
  }
  stop_(error);
}

}  // namespace patina::cluster
