// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 3k: design a replicated key-value store for 3 or 5 nodes. host.hpp is your interface.
//
// Safety. Get, put and compare-and-set (cas) are linearizable, whatever fails, and however long a
// message or a timer takes. Every key begins with the empty value.
//
// Faults. Messages between nodes are lost, duplicated, delayed and reordered, but never changed.
// Nodes pause. Any or all of them crash, and restart with what they have synced.
//
// Clients. Each client has one outstanding request, which it may send to any node. A client's
// messages may be lost or delayed, but are never duplicated. After 500 ms without a reply, the
// client moves on to the next node. If the request was a get or a put, the client abandons it; the
// request may still take effect, at most once. If it was a cas, the client repeats it with the same
// id until a reply arrives. The cas must take effect once, and every reply must report that
// outcome.
//
// Progress. Suppose that faults have stopped, a majority of the nodes is up and connected, and
// messages take at most 10 ms. Then every client must complete five requests within 10 s.
//
// Budgets. Three nodes serve 16 busy clients without faults, on 16 keys. A message takes 1 to 2 ms,
// and a sync 2 ms. After a warm-up, the whole cluster spends per completed request at most
// 1.8 messages between nodes, 1,200 bytes in these messages and disk writes, and 1.3 syncs.
// The p99 latency is at most 33 ms.
//
// Nodes share no memory. Use no other task's code, and no real files, clocks or threads. You may
// add headers, but no .cpp files.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/store/host.hpp>
#include <patina/store/journal.hpp>
#include <patina/store/wire.hpp>

#include <map>
#include <set>
#include <utility>
#include <vector>

namespace patina::store {

// Your design goes here.
// BEGIN SOLUTION(3k)
// STUB:
// Multi-Paxos (Lamport, "Paxos Made Simple", 2001). Each slot of the log holds a batch of requests.
// One slot is in flight at a time, so the log has no holes, and a busy leader has large batches.
class MultiPaxos final : public Server {
 public:
  explicit MultiPaxos(Host& host) : host_(host), journal_(host.files()) {
    for (const std::string& record : journal_.recovered()) replay(record);
    apply_chosen();
    follow(0);
    host_.set_timer(tick, 0);
  }

  void on_request(const Request& request) override {
    waiting_.push_back(request);
    serve_waiting();
  }

  void on_message(NodeId from, std::string_view bytes) override {
    Unpacker in(bytes);
    const std::string type = in.text();
    const Ballot ballot = in.number();
    if (ballot < promised_) return send(from, pack("refuse", promised_));
    if (ballot > promised_) {
      record(pack("promised", ballot));
      follow(0);
    }
    if (type == "prepare") on_prepare(from, in.number());
    if (type == "promise" && role_ == Role::candidate) on_promise(from, in);
    if (type == "accept" || type == "heartbeat") on_accept(from, in);
    if (type == "accepted" && role_ == Role::leader) on_accepted(from, in.number());
    if (type == "fetch") send(from, pack("learn", promised_) + slots_from(in.number()));
    if (type == "learn" && role_ == Role::follower) merge_slots(in);
    serve_waiting();
  }

  void on_timer(std::uint64_t) override {
    host_.set_timer(tick, 0);
    if (role_ == Role::leader) return send_proposal();
    if (--patience_ticks_ == 0) campaign();
  }

 private:
  using Ballot = std::uint64_t;  // the last decimal digit is the id of the node that owns it
  enum class Role { follower, candidate, leader };
  struct Slot {
    Ballot ballot = 0;
    std::string batch;
  };
  struct Session {
    std::uint64_t id = 0;
    Reply reply;
  };

  static constexpr std::chrono::milliseconds tick{50};
  static constexpr Ballot chosen = 1'000'000'000;  // marks a chosen slot; no node owns this ballot

  // All durable state changes here, so replaying the journal after a restart restores that state.
  void replay(std::string_view change) {
    Unpacker in(change);
    const std::string type = in.text();
    const std::uint64_t number = in.number();
    if (type == "promised") promised_ = number;
    if (type == "slot") log_[number] = {in.number(), in.text()};
    if (type == "chosen") log_[number].ballot = chosen;
  }

  void record(const std::string& change) {
    journal_.append(change);
    replay(change);
  }

  void send(NodeId to, const std::string& bytes) {
    if (to == host_.id()) return on_message(to, bytes);
    host_.send(to, bytes);
  }

  // Sends to this node last: its own sync blocks it, and the others should sync at the same time.
  void broadcast(const std::string& bytes) {
    for (NodeId i = 0; i < host_.nodes(); ++i) send((host_.id() + i) % host_.nodes() + 1, bytes);
  }

  bool completes_majority(NodeId voter) {
    votes_.insert(voter);
    return votes_.size() > host_.nodes() / 2;
  }

  Ballot ballot_at(std::uint64_t slot) const {
    return log_.contains(slot) ? log_.at(slot).ballot : 0;
  }

  void follow(NodeId leader) {
    role_ = Role::follower;
    leader_ = leader;
    patience_ticks_ = 4 + host_.random().below(5);
    proposal_.clear();
    inherited_.clear();
    votes_.clear();
  }

  void campaign() {
    follow(0);
    role_ = Role::candidate;
    record(pack("promised", (promised_ / 10 + 1) * 10 + host_.id()));
    journal_.sync();  // so that a restart never reuses this ballot
    broadcast(pack("prepare", promised_, next_));
  }

  void on_prepare(NodeId from, std::uint64_t first) {
    journal_.sync();
    send(from, pack("promise", promised_) + slots_from(first));
  }

  std::string slots_from(std::uint64_t first) const {
    std::string bytes;
    for (auto at = log_.lower_bound(first); at != log_.end(); ++at)
      bytes += pack(at->first, at->second.ballot, at->second.batch);
    return bytes;
  }

  void merge_slots(Unpacker& in) {
    while (!in.is_done()) {
      const std::uint64_t number = in.number();
      const Slot slot{in.number(), in.text()};
      if (number < next_) continue;
      if (slot.ballot == chosen) record(pack("slot", number, chosen, slot.batch));
      if (slot.ballot > inherited_[number].ballot) inherited_[number] = slot;
    }
    apply_chosen();
  }

  void on_promise(NodeId from, Unpacker& in) {
    merge_slots(in);
    if (!completes_majority(from)) return;
    role_ = Role::leader;
    host_.note("leads with ballot " + std::to_string(promised_));
  }

  void serve_waiting() {
    if (leader_ != 0)
      for (const Request& request : std::exchange(waiting_, {})) host_.redirect(request, leader_);
    if (role_ != Role::leader || !proposal_.empty()) return;
    if (inherited_.contains(next_)) {
      proposal_ = inherited_[next_].batch;  // it may have been chosen under an earlier leader
    } else {
      for (const Request& request : std::exchange(waiting_, {})) proposal_ += pack(request);
    }
    votes_.clear();
    if (!proposal_.empty()) send_proposal();
  }

  // Both messages also say that all slots before next_ are chosen.
  void send_proposal() {
    broadcast(proposal_.empty() ? pack("heartbeat", promised_, next_)
                                : pack("accept", promised_, next_, proposal_));
  }

  void on_accept(NodeId from, Unpacker& in) {
    if (from != host_.id()) follow(from);
    const std::uint64_t slot = in.number();
    while (next_ < slot && ballot_at(next_) == promised_) choose_next();
    if (next_ < slot) send(from, pack("fetch", promised_, next_));
    if (in.is_done()) return;
    if (ballot_at(slot) < promised_) record(pack("slot", slot, promised_, in.text()));
    journal_.sync();
    send(from, pack("accepted", promised_, slot));
  }

  void on_accepted(NodeId from, std::uint64_t slot) {
    if (slot != next_ || !completes_majority(from)) return;
    proposal_.clear();
    choose_next();
  }

  // This needs no sync: a majority has the batch, and the next leader would find it.
  void choose_next() {
    record(pack("chosen", next_));
    apply_chosen();
  }

  void apply_chosen() {
    for (; ballot_at(next_) == chosen; ++next_)
      for (Unpacker in(log_[next_].batch); !in.is_done();) apply(in.request());
  }

  void apply(const Request& request) {
    Session& session = sessions_[request.client];
    if (request.id > session.id) session = {request.id, execute(request, values_[request.key])};
    if (role_ == Role::leader && request.id == session.id) host_.reply(request, session.reply);
  }

  static Reply execute(const Request& request, std::string& value) {
    if (request.operation == Operation::get) return {.value = value};
    if (request.operation == Operation::cas && value != request.expected) return {};
    value = request.value;
    return {.is_swapped = true};
  }

  Host& host_;
  Journal journal_;
  Ballot promised_ = 0;
  std::map<std::uint64_t, Slot> log_;

  std::uint64_t next_ = 1;  // the first slot that is not applied
  std::map<std::string, std::string> values_;
  std::map<std::uint64_t, Session> sessions_;

  Role role_ = Role::follower;
  NodeId leader_ = 0;  // the leader, if it is another node; otherwise 0
  std::uint64_t patience_ticks_ = 0;
  std::vector<Request> waiting_;
  std::map<std::uint64_t, Slot> inherited_;  // from the promises: the highest ballot of each slot
  std::string proposal_;                     // the batch in flight, for slot next_
  std::set<NodeId> votes_;
};
// END SOLUTION

// Called whenever a node starts or restarts. `host` outlives the Server.
inline std::unique_ptr<Server> start_server(Host& host) {
  // BEGIN SOLUTION(3k)
  // STUB: not_implemented("3k", "return a Server of your own design");
  return std::make_unique<MultiPaxos>(host);
  // END SOLUTION
}

}  // namespace patina::store
