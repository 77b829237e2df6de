// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Node, part 2: messages from and to other nodes, and the entries that its groups have committed.
// Belongs to server/node/node.hpp, which includes it.
//
// After each turn, a node sends one message to each other node, with all items for it. An item is a
// byte (0: a Raft message, 1: "I have no such group"), the group, and the message. Thread rule: the
// executor's thread.
#pragma once

#include <server/node/node.hpp>
#include <server/raftstore/answer_plan.hpp>

namespace patina::cluster {

namespace detail {
inline constexpr std::size_t message_bytes_max = 4 << 20;  // then another frame begins
inline constexpr std::uint8_t raft_message = 0, no_such_group = 1;

inline Trouble trouble(Trouble::Kind kind, std::string what = {}) {
  Trouble trouble;
  trouble.kind = kind;
  trouble.what = std::move(what);
  return trouble;
}
}  // namespace detail

inline void Node::send(std::vector<Outgoing> messages) {
  std::map<NodeId, ByteWriter> frames;
  for (Outgoing& each : messages) {
    const NodeId to = each.message.to;
    if (each.message.type == raft::MessageType::install_snapshot && each.group != map_group) {
      begin_transfer(each.group, to, std::move(each.message));
      continue;
    }
    ByteWriter& frame = frames[to];
    frame.byte(detail::raft_message);
    frame.number(each.group.value());
    put(frame, each.message);
    if (frame.size() < detail::message_bytes_max) continue;
    calls_.tell(to, std::move(frame).take());
    frames.erase(to);
  }
  for (auto& [to, frame] : frames) calls_.tell(to, std::move(frame).take());
}

inline void Node::take(NodeId from, const std::string& message) {
  heard_[from] = around_.driver.now();
  ByteReader reader(message);
  while (!reader.is_at_end()) {
    const std::uint8_t kind = reader.byte();
    const GroupId group{reader.number()};
    if (kind == detail::no_such_group) {
      const raft::Node* const node = groups_.find(group);
      if (node == nullptr || node->glance().role != raft::Role::leader) continue;
      raft::Message install;
      install.type = raft::MessageType::install_snapshot;
      install.from = config_.id;
      install.to = from;
      install.term = node->glance().term;
      begin_transfer(group, from, std::move(install));
      continue;
    }
    const raft::Message m = get_message(reader);
    if (!reader.is_whole()) return;
    if (m.type == raft::MessageType::append_entries) ++words_[group];
    if (groups_.find(group) != nullptr) {
      groups_.step(group, m);
    } else if (m.type == raft::MessageType::append_entries) {
      ByteWriter answer;
      answer.byte(detail::no_such_group);
      answer.number(group.value());
      calls_.tell(from, std::move(answer).take());
    }
  }
  work_.set();
}

inline void Node::apply(Committed committed) {
  raft::Node* const node = groups_.find(committed.group);
  raft::Index last;
  if (committed.install != nullptr) last = committed.install->index;
  if (!committed.entries.empty()) last = committed.entries.back().index;
  if (committed.group == map_group) {
    if (committed.install != nullptr) {
      const bool is_whole = map_server_.restore(committed.install->data.view());
      PATINA_ASSERT(is_whole, "the map that a leader sent can be read");
    }
    map_server_.apply(committed.entries);
    if (last != raft::Index{}) node->applied(last);
    map_server_.door().on_reads(committed.reads);
  } else {
    Replica& replica = *this->replica(committed.group);
    PATINA_ASSERT(committed.install == nullptr || replica.applied().index >= last,
                  "a region's rows are here before Raft hears of them");
    for (const raft::Entry& entry : committed.entries)
      bytes_in_[committed.group] += entry.data.size();
    for (ReplicaNote& born : replica.apply(committed.entries))
      if (this->replica(born.region.group) == nullptr)
        be_born(std::move(born), replica.door().leads());
    if (last != raft::Index{}) node->applied(last);
    replica.door().on_reads(committed.reads);
  }
  work_.set();
}

// A region that a split has made, on every replica in the same place of the parent's log. After a
// restart its group may know votes and entries already: they count.
inline void Node::be_born(ReplicaNote born, bool is_leader) {
  const GroupId group = born.region.group;
  if (groups_.left().count(group) > 0) {  // it came before its parent did, and has left
    const auto cleared = rows_.write(clearing(*rows_.view(), born.region.keys));
    PATINA_ASSERT(cleared.has_value(), "rows leave the memory of the engine");
    return;
  }
  if (auto known = asleep_.extract(group))
    groups_.add(group, known.mapped());
  else
    groups_.begin(group, base(born));
  add_replica(std::move(born));
  if (is_leader) executor_.spawn(stand_for(group)).detach();
}

inline void Node::failed(const StorageError& error) {
  const NodeError::Kind kind =
      error.cause == storage::Errno::no_space ? NodeError::Kind::full : NodeError::Kind::io;
  fail(kind, error.what);
}

inline Task<std::string> Node::serve(NodeId from, std::string question) {
  std::optional<Question> asked = from_bytes<Question>(question);
  if (!asked) {
    const Reply refusal =
        detail::trouble(Trouble::Kind::failed, "that is no question of this protocol");
    co_return to_bytes(refusal);
  }
  QuestionWatch watch(hear_served_, around_.driver, from, *asked);
  const Epoch epoch = epoch_of(*asked);
  Reply reply = co_await answer(from, std::move(*asked));
  add_halves(reply, epoch);
  watch.answered();
  co_return to_bytes(reply);
}

// Each split since epoch `asked` has cut off the end of the region. The client hears of these parts
// as well. So its next question goes to the right region, and none to the map group.
inline void Node::add_halves(Reply& reply, Epoch asked) const {
  auto* const trouble = std::get_if<Trouble>(&reply);
  if (trouble == nullptr || trouble->kind != Trouble::Kind::epoch_changed) return;
  std::vector<Region>& regions = trouble->regions;
  if (regions.empty()) return;
  for (Epoch epoch = regions.front().epoch; epoch > asked; epoch = Epoch{epoch.value() - 1}) {
    const auto is_next = [&](const auto& each) {
      return each.second->region().keys.begin == regions.back().keys.end;
    };
    const auto next = std::find_if(replicas_.begin(), replicas_.end(), is_next);
    if (next == replicas_.end()) return;
    regions.push_back(next->second->region());
  }
}

inline Task<Reply> Node::answer(NodeId from, Question question) {
  if (auto* const ask = std::get_if<AskRegion>(&question)) {
    Replica* const asked = replica(ask->group);
    if (asked == nullptr) co_return detail::trouble(Trouble::Kind::unknown_region);
    if (config_.planner) asked_[ask->group].note(span_of(ask->request).begin);
    if (ask->is_for_any && !asked->serves() && is_read(ask->request))
      co_return co_await follower_reads_.at(ask->group).answer(std::move(*ask));
    co_return co_await asked->ask(std::move(*ask));
  }
  if (auto* const ask = std::get_if<AskReadPoint>(&question)) {
    Replica* const asked = replica(ask->group);
    if (asked == nullptr) co_return detail::trouble(Trouble::Kind::unknown_region);
    co_return co_await asked->read_point(*ask);
  }
  if (auto* const plan = std::get_if<AskPlan>(&question)) {
    Replica* const asked = replica(plan->group);
    if (asked == nullptr) co_return detail::trouble(Trouble::Kind::unknown_region);
    co_return co_await answer_plan(*asked, std::move(*plan));
  }
  if (auto* const cut = std::get_if<SplitRegion>(&question)) {
    co_return co_await split(std::move(*cut));
  }
  if (const auto* const ask = std::get_if<AskMembers>(&question)) {
    co_return co_await tell_members(ask->group);
  }
  if (auto* const news = std::get_if<DescribeRegion>(&question)) {
    co_return co_await advise(std::move(news->seen));
  }
  if (auto* const page = std::get_if<TakePage>(&question)) {
    co_return co_await take_page(from, std::move(*page));
  }
  co_return co_await map_server_.answer(std::move(question));
}

inline Task<Reply> Node::split(SplitRegion question) {
  Replica* const parent = replica(question.group);
  if (parent == nullptr) co_return detail::trouble(Trouble::Kind::unknown_region);
  if (!parent->serves()) co_return parent->door().why_not();
  Question wish = NewGroup{};
  Result<Reply, mvcc::Unreachable> number = co_await service_.ask_map(std::move(wish));
  const auto* const right = number.has_value() ? std::get_if<GroupId>(&number.value()) : nullptr;
  if (right == nullptr) co_return detail::trouble(Trouble::Kind::not_ready);
  Reply reply = co_await parent->split(std::move(question), *right);
  if (std::holds_alternative<std::vector<Region>>(reply)) {
    executor_.spawn(report(parent->region().group)).detach();
    if (Replica* const born = replica(*right))
      reply = std::vector<Region>{parent->region(), born->region()};
  }
  co_return reply;
}

// --- regions that come from another node
// ----------------------------------------------------------

inline Task<Reply> Node::take_page(NodeId from, TakePage page) {
  ++words_[page.group];
  if (!may_come(page.region)) co_return detail::trouble(Trouble::Kind::not_ready);
  bool is_taken = false;
  std::optional<ArrivedRegion> arrived = pages_in_.take(from, std::move(page), is_taken);
  if (!is_taken) co_return detail::trouble(Trouble::Kind::failed, "that page does not come next");
  if (!arrived) co_return Noted{};
  co_return co_await install(std::move(*arrived));
}

inline Task<Reply> Node::install(ArrivedRegion arrived) {
  const GroupId group = arrived.region.group;
  const raft::Snapshot& state = *arrived.message.snapshot;
  const ReplicaNote note{arrived.region, {state.index, state.term}, state.configuration};
  Replica* const here = replica(group);
  if (here == nullptr && !groups_.may_begin(group, note.applied))
    co_return detail::trouble(Trouble::Kind::not_ready);
  if (here == nullptr || here->applied().index < note.applied.index) {
    storage::Batch batch =
        clearing(*rows_.view(), here ? here->region().keys : arrived.region.keys);
    batch.add(std::move(arrived.rows));
    store_.take_safepoint(batch);
    const auto written = rows_.write(batch);
    PATINA_ASSERT(written.has_value(), "rows enter the memory of the engine");
    if (here != nullptr) here->replace(note);
    arriving_[group] = note;
    const bool is_durable = co_await flusher_.flushed();
    arriving_.erase(group);
    if (!is_durable) co_return detail::trouble(Trouble::Kind::failed, "the rows could not be kept");
  }
  if (replica(group) == nullptr) {
    groups_.begin(group, base(note));
    add_replica(note);
  } else {
    groups_.step(group, arrived.message);
  }
  work_.set();
  co_return Noted{};
}

inline void Node::begin_transfer(GroupId group, NodeId to, raft::Message message) {
  const Replica* const source = replica(group);
  if (source == nullptr) return;
  if (sending_.try_emplace({group, to}, source->applied().index).second)
    executor_.spawn(send_region(group, to, std::move(message))).detach();
}

// Whoever refuses is asked again only after a while: a page is large.
inline Task<void> Node::send_region(GroupId group, NodeId to, raft::Message message) {
  const Replica* const source = replica(group);
  std::vector<TakePage> pages;
  if (source != nullptr)
    pages = pages_out(*rows_.view(), source->region(), source->applied(), std::move(message),
                      source->members(), ++last_transfer_);
  for (TakePage& page : pages) {
    std::string question = to_bytes(Question(std::move(page)));
    const Time deadline = around_.driver.now() + config_.patience.request;
    Result<std::string, CallError> answer = co_await calls_.call(to, std::move(question), deadline);
    const std::optional<Reply> reply =
        answer.has_value() ? from_bytes<Reply>(answer.value()) : std::nullopt;
    if (!reply || !std::holds_alternative<Noted>(*reply)) break;
  }
  co_await sleep_for(config_.tick * 10);
  sending_.erase({group, to});
}

}  // namespace patina::cluster
