// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A log of Fast Paxos instances (Lamport 2006). Any node offers a batch for the next slot in the
// fast ballot, without a prepare. After a collision or a silence it runs a classic ballot.
// This design for task 3k is right, and test_projects.py plants bugs in it.
#pragma once

#include <patina/store/host.hpp>
#include <patina/store/journal.hpp>
#include <patina/store/wire.hpp>

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace patina::store {

class FastPaxos final : public Server {
  using Number = std::uint64_t;
  static constexpr Number fast = 1;  // classic ballots are 10 * round + node

  struct Slot {
    Number promised = 0;
    Number voted = 0;
    std::string value;
  };
  struct Session {
    Number id = 0;
    Reply reply;
  };
  enum class Phase { idle, offering, preparing, accepting };

 public:
  explicit FastPaxos(Host& host) : host_(host), journal_(host.files()) {
    for (const std::string& record : journal_.recovered()) {
      Unpacker in(record);
      const std::string kind = in.text();
      const Number at = in.number();
      if (kind == "life") {
        life_ = at;
        continue;
      }
      if (kind == "chosen") {
        chosen_[at] = in.text();
        continue;
      }
      Slot& slot = slots_[at];
      slot.promised = in.number();
      slot.voted = in.number();
      slot.value = in.text();
    }
    apply();
    // A checkpoint of the open slots, from which a later version could trim the journal.
    for (const auto& [at, slot] : slots_) {
      if (chosen_.contains(at)) continue;
      journal_.append(pack("slot", at, slot.promised, slot.voted, slot.value));
    }
    journal_.append(pack("life", ++life_));
    journal_.sync();
    winner_ = 0;
    host_.set_timer(std::chrono::milliseconds(20), 0);
  }

  void on_request(const Request& request) override {
    if (is_done(request)) return;
    if (winner_ != 0 && winner_ != host_.id()) return host_.redirect(request, winner_);
    pending_[request.client] = request;
    begin();
  }

  void on_timer(std::uint64_t) override {
    host_.set_timer(std::chrono::milliseconds(20), 0);
    if (++quiet_ > 3) winner_ = 0;
    if (phase_ != Phase::idle && --patience_ <= 0) prepare();
  }

  void on_message(NodeId from, std::string_view bytes) override {
    Unpacker in(bytes);
    const std::string kind = in.text();
    const Number at = in.number();
    if (kind == "chosen") {
      for (Number next = at; !in.is_done(); ++next) learn(next, in.text());
      return go_on();
    }
    const Number ballot = in.number();
    if (kind == "prepare" || kind == "accept") {
      if (chosen_.contains(at)) return tell(from, at);
      return kind == "prepare" ? on_prepare(from, at, ballot)
                               : on_accept(from, at, ballot, in.text());
    }
    if (phase_ == Phase::idle || at != applied_ + 1 || ballot != ballot_) return;
    if (kind == "no") {
      if (phase_ == Phase::offering) return prepare();
      seen_ = std::max(seen_, in.number());
    } else if (kind == "promise" && phase_ == Phase::preparing) {
      Slot& told = promises_[from];
      told.voted = in.number();
      told.value = in.text();
      if (promises_.size() >= majority()) propose();
    } else if (kind == "voted" && phase_ != Phase::preparing) {
      if (in.text() != name_of(value_)) return;
      votes_.insert(from);
      if (votes_.size() < (ballot_ == fast ? fast_quorum() : majority())) return;
      host_.note("slot " + std::to_string(at) + " chosen in ballot " + std::to_string(ballot_));
      for (NodeId node = 1; node <= host_.nodes(); ++node)
        if (node != host_.id()) host_.send(node, pack("chosen", at, value_));
      learn(at, value_);
      go_on();
    }
  }

 private:
  Number majority() const { return host_.nodes() / 2 + 1; }
  Number fast_quorum() const { return (3 * host_.nodes() + 3) / 4; }
  // Offers of one node for one slot differ across its lives, so a vote names its value.
  static std::string name_of(const std::string& value) { return value.substr(0, value.find(' ')); }

  void save(Number at) {
    const Slot& slot = slots_[at];
    journal_.append(pack("slot", at, slot.promised, slot.voted, slot.value));
  }
  void broadcast(const std::string& bytes) {
    for (NodeId node = 1; node <= host_.nodes(); ++node)
      if (node != host_.id()) host_.send(node, bytes);
    host_.send(host_.id(), bytes);
  }
  void tell(NodeId to, Number at) {
    std::string bytes = pack("chosen", at);
    for (Number next = at; chosen_.contains(next) && next < at + 256; ++next)
      bytes += pack(chosen_[next]);
    host_.send(to, bytes);
  }

  // The acceptor.
  void on_prepare(NodeId from, Number at, Number ballot) {
    Slot& slot = slots_[at];
    if (ballot < slot.promised) return host_.send(from, pack("no", at, ballot, slot.promised));
    if (ballot > slot.promised) {
      slot.promised = ballot;
      save(at);
      journal_.sync();
    }
    host_.send(from, pack("promise", at, ballot, slot.voted, slot.value));
  }
  void on_accept(NodeId from, Number at, Number ballot, const std::string& value) {
    Slot& slot = slots_[at];
    if (ballot < slot.promised || (ballot == fast && slot.voted != 0 && slot.value != value))
      return host_.send(from, pack("no", at, ballot, slot.promised));
    if (slot.voted != ballot || slot.value != value) {
      slot.promised = ballot;  // A vote is also a promise.
      slot.voted = ballot;
      slot.value = value;
      save(at);
      journal_.sync();
    }
    host_.send(from, pack("voted", at, ballot, name_of(value)));
  }

  // The proposer.
  void begin() {
    if (phase_ != Phase::idle || pending_.empty()) return;
    mine_ = pack(life_ * 10 + host_.id());
    for (const auto& [client, request] : pending_) mine_ += pack(request);
    value_ = mine_;
    seen_ = 0;
    enter(Phase::offering, fast, 2);
    broadcast(pack("accept", applied_ + 1, ballot_, value_));
  }
  void prepare() {
    const Number at = applied_ + 1;
    seen_ = std::max(seen_, slots_[at].promised);
    seen_ = (seen_ / 10 + 1) * 10 + host_.id();
    slots_[at].promised = seen_;
    save(at);
    journal_.sync();
    enter(Phase::preparing, seen_, 3 + static_cast<int>(host_.random().below(6)));
    broadcast(pack("prepare", at, ballot_));
  }
  void propose() {
    Number highest = 0;
    for (const auto& [node, told] : promises_) highest = std::max(highest, told.voted);
    value_ = mine_;
    std::map<std::string, int> counts;
    int most = 0;
    for (const auto& [node, told] : promises_) {
      if (highest == 0 || told.voted != highest) continue;
      const int count = ++counts[told.value];
      if (count <= most) continue;
      most = count;
      value_ = told.value;
    }
    enter(Phase::accepting, ballot_, 3 + static_cast<int>(host_.random().below(6)));
    broadcast(pack("accept", applied_ + 1, ballot_, value_));
  }
  void enter(Phase phase, Number ballot, int patience) {
    phase_ = phase;
    ballot_ = ballot;
    patience_ = patience;
    votes_.clear();
    promises_.clear();
  }

  // The learner.
  void learn(Number at, const std::string& value) {
    if (chosen_.emplace(at, value).second) journal_.append(pack("chosen", at, value));
  }
  void go_on() {
    const Number before = applied_;
    apply();
    if (applied_ == before) return;
    phase_ = Phase::idle;
    quiet_ = 0;
    std::erase_if(pending_, [&](const auto& each) { return is_done(each.second); });
    if (winner_ != host_.id())
      for (const auto& [client, request] : std::exchange(pending_, {}))
        host_.redirect(request, winner_);
    begin();
  }
  void apply() {
    for (; chosen_.contains(applied_ + 1); slots_.erase(++applied_)) {
      Unpacker in(chosen_[applied_ + 1]);
      winner_ = in.number() % 10;
      while (!in.is_done()) {
        const Request request = in.request();
        Session& session = sessions_[request.client];
        if (request.id <= session.id) continue;
        session = {request.id, {}};
        std::string& value = data_[request.key];
        if (request.operation == Operation::get) session.reply.value = value;
        session.reply.is_swapped = request.operation == Operation::cas && value == request.expected;
        if (request.operation == Operation::put || session.reply.is_swapped) value = request.value;
      }
    }
  }
  // Replies, if the request was applied and is its client's latest.
  bool is_done(const Request& request) {
    const Session& session = sessions_[request.client];
    if (request.id == session.id) host_.reply(request, session.reply);
    return request.id <= session.id;
  }

  Host& host_;
  Journal journal_;
  std::map<Number, Slot> slots_;
  std::map<Number, std::string> chosen_;
  Number applied_ = 0;
  Number life_ = 0;
  std::map<std::string, std::string> data_;
  std::map<Number, Session> sessions_;
  std::map<Number, Request> pending_;  // by client
  NodeId winner_ = 0;                  // whose batch was chosen last, if that was lately
  int quiet_ = 0;

  Phase phase_ = Phase::idle;
  Number ballot_ = 0;
  Number seen_ = 0;
  int patience_ = 0;
  std::string mine_;
  std::string value_;
  std::set<NodeId> votes_;
  std::map<NodeId, Slot> promises_;
};

inline std::unique_ptr<Server> start_server(Host& host) {
  return std::make_unique<FastPaxos>(host);
}

}  // namespace patina::store
