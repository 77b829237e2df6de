// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "stage.hpp"

#include <patina/base/not_implemented.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <sstream>

namespace live {
namespace {

using Json = nlohmann::json;
using namespace std::chrono_literals;
using patina::raft::Glance;
using patina::raft::Index;

struct TimeStops {};

sim::Options world_options() {
  sim::Options options;
  options.network.delay_min = options.network.delay_max = Stage::delay;
  options.events_max = UINT64_MAX;
  return options;
}

Json log_of(const patina::raft::Node& node) {
  const Glance now = node.glance();
  const std::uint64_t last = now.last.index.value();
  Json log = Json::array();
  for (Index i{std::max(now.base.index.value(), last - std::min<std::uint64_t>(last, 12)) + 1};
       i <= now.last.index; ++i) {
    const patina::raft::Entry& entry = node.entry(i);
    log.push_back(
        {{"index", i.value()}, {"term", entry.term.value()}, {"text", entry.data.view()}});
  }
  return log;
}

}  // namespace

bool meets_stub(char task) {
  Stage trial(1, task);
  trial.act("kill 5");
  for (int round = 0; round < 12; ++round) {
    trial.act("advance 1000");
    for (sim::ActorId id = 1; id < Stage::nodes; ++id)
      trial.act("propose " + std::to_string(id) + " x");
  }
  trial.act("restart 5");
  trial.act("advance 5000");
  return trial.has_met_stub();
}

Stage::Stage(std::uint64_t seed, char task)
    : seed_(seed), task_(task), world_(seed, world_options()) {
  world_.watch(*this);
  act("start");
}

void Stage::act(const std::string& action) {
  if (broken_) return;
  try {
    carry_out(action);
  } catch (const TimeStops&) {
  } catch (const patina::not_implemented_error& stub) {
    has_met_stub_ = true;
    note_broken("", stub.what());
  } catch (const std::exception& error) {
    note_broken("", error.what());
  }
}

void Stage::carry_out(const std::string& action) {
  std::istringstream words(action);
  std::string verb, value;
  sim::ActorId first = 0;
  std::getline(words >> verb >> first >> std::ws, value);
  running_ = verb == "propose" || verb == "restart" ? first : 0;
  if (verb == "start") {
    testkit::raft::ClusterOptions options;
    options.nodes = nodes;
    options.features = patina::raft::features_up_to(task_);
    options.compact_every = options.features.snapshots ? 8 : 0;
    cluster_.emplace(static_cast<sim::Run&>(*this), options);
  } else if (verb == "advance") {
    cluster_->run_for(std::chrono::milliseconds(first));
  } else if (verb == "step") {
    // Runs until the next message arrives, or a node changes its role.
    world_.run_until([this, before = deliveries_] { return deliveries_ != before; }, 2s);
  } else if (verb == "kill" || verb == "restart") {
    set_killed(first, verb == "kill");
  } else if (verb == "propose") {
    propose(first, value);
  } else if (verb == "cut" || verb == "link") {
    const auto second = static_cast<sim::ActorId>(std::stoul(value));
    if (verb == "cut" && first != second) cuts_.insert(std::minmax(first, second));
    if (verb == "link") cuts_.erase(std::minmax(first, second));
    narrate("the link between " + std::to_string(first) + " and " + value +
            (verb == "cut" ? " is cut" : " is whole"));
    set_links();
  } else if (verb == "heal") {
    cuts_.clear();
    narrate("all links are whole");
    set_links();
  }
}

void Stage::set_killed(sim::ActorId id, bool is_killed) {
  if (killed_.contains(id) == is_killed) return;
  narrate("node " + std::to_string(id) + (is_killed ? " is killed" : " restarts"));
  if (is_killed) killed_.insert(id);
  if (!is_killed) killed_.erase(id);
  set_links();
  if (cluster_->options().features.persistence)
    is_killed ? cluster_->crash(id) : cluster_->restart(id);
  else
    is_killed ? cluster_->pause(id) : cluster_->resume(id);
}

void Stage::propose(sim::ActorId id, const std::string& value) {
  const std::string node = "node " + std::to_string(id);
  if (task_ == 'a') return narrate("values need task 3b");
  if (!cluster_->is_up(id)) return narrate(node + " is down, and does not hear " + value);
  const bool is_taken = cluster_->propose(id, value).is_taken();
  narrate(node + (is_taken ? " appends " : " is not the leader, and refuses ") + value);
}

void Stage::set_links() {
  for (sim::ActorId from = 1; from <= nodes; ++from) {
    for (sim::ActorId to = 1; to <= nodes; ++to) {
      if (from == to) continue;
      const bool is_cut =
          killed_.contains(from) || killed_.contains(to) || cuts_.contains(std::minmax(from, to));
      is_cut ? world_.cut(from, to) : world_.link(from, to);
    }
  }
}

void Stage::before(const sim::Event& event) {
  if (event.kind == sim::EventKind::deliver || event.kind == sim::EventKind::timer)
    running_ = event.actor;
  if (event.kind == sim::EventKind::send) flights_[event.message] = {*event.payload, event.at};
  if (event.kind == sim::EventKind::deliver || event.kind == sim::EventKind::lose)
    flights_.erase(event.message);
  if (event.kind == sim::EventKind::deliver) ++deliveries_;
}

void Stage::after(const sim::Event& event) {
  const bool is_input =
      event.kind == sim::EventKind::deliver || event.kind == sim::EventKind::timer;
  if (!is_input || !cluster_ || !world_.is_up(event.actor)) return;
  const Glance now = cluster_->glance(event.actor);
  std::string line = "node " + std::to_string(event.actor) + " is " +
                     std::string(name_of(now.role)) + " in term " + to_string(now.term);
  if (now.role == patina::raft::Role::follower && now.vote != patina::raft::no_node)
    line += ", and has voted for " + to_string(now.vote);
  if (std::exchange(told_[event.actor], line) == line || now.term == patina::raft::Term{}) return;
  narrate(line);
  ++deliveries_;
}

void Stage::narrate(const std::string& line) {
  const auto tenths = world_.now() / 100ms;
  story_.push_back(std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) + " s: " + line);
  if (story_.size() > 12) story_.pop_front();
}

void Stage::note_broken(std::string_view rule, std::string_view sentence) {
  if (!broken_) broken_ = {std::string(rule), std::string(sentence), running_};
}

void Stage::fail(std::string_view rule, std::string_view sentence, std::vector<std::uint64_t>) {
  running_ = 0;  // the referee's sentence names the nodes itself
  note_broken(rule, sentence);
  throw TimeStops();
}
void Stage::fail_about(std::string_view rule, std::string_view sentence, std::vector<std::string>) {
  fail(rule, sentence, {});
}
void Stage::fail_in_vain(std::string_view rule, std::string_view sentence, std::uint64_t) {
  fail(rule, sentence, {});
}

std::string Stage::view() const {
  Json all = {{"task", std::string("3") + task_},
              {"now_ms", world_.now() / 1ms},
              {"event", world_.events()},
              {"delay_ms", delay.count()},
              {"nodes", Json::array()},
              {"messages", Json::array()},
              {"cuts", cuts_},
              {"story", story_}};
  for (sim::ActorId id = 1; cluster_ && id <= nodes; ++id) {
    Json& seen = all["nodes"].emplace_back(Json{{"id", id}, {"role", "down"}});
    if (world_.actor(id) == nullptr) continue;
    const patina::raft::Node& node = cluster_->replica(id).node();
    const Glance now = node.glance();
    seen.update({{"role", killed_.contains(id) ? "down" : name_of(now.role)},
                 {"term", now.term.value()},
                 {"vote", now.vote.value()},
                 {"commit", now.commit.value()},
                 {"snapshot", now.base.index.value()},
                 {"elapsed", election_timer_of(node).elapsed_ticks},
                 {"timeout", election_timer_of(node).timeout_ticks},
                 {"log", log_of(node)}});
  }
  for (const auto& [number, flight] : flights_) {
    const auto* const raft = dynamic_cast<const testkit::raft::RaftPayload*>(flight.payload.get());
    if (raft == nullptr) continue;
    all["messages"].push_back({{"from", raft->message.from.value()},
                               {"to", raft->message.to.value()},
                               {"type", name_of(raft->message.type)},
                               {"granted", raft->message.is_granted},
                               {"entries", raft->message.entries.size()},
                               {"text", raft->describe()},
                               {"left_ms", (flight.sent + delay - world_.now()) / 1ms}});
  }
  if (broken_)
    all["broken"] = {
        {"rule", broken_->rule}, {"sentence", broken_->sentence}, {"node", broken_->node}};
  return all.dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace live
