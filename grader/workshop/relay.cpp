// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/relay.hpp>

#include <grader/course/catalogue.hpp>

#include <algorithm>
#include <array>
#include <numeric>
#include <random>
#include <tuple>
#include <utility>

namespace grader::workshop {

Relay::Relay(const std::vector<std::string>& names, std::chrono::milliseconds tick)
    : tick_(tick), delay_(tick) {
  for (const std::string& name : names)
    seats_.push_back({name, NodeReferee(size() + 1, static_cast<int>(names.size()))});
}

void Relay::start(int id) {
  Seat& seat = seats_.at(index(id));
  seat.waiting = {{NodeInput::Kind::start}};
  seat.taken.clear();
  seat.heard = Clock::now();
  seat.next_tick = seat.heard + tick_ * id / size();
  seat.is_up = true;
}

void Relay::stop(int id) {
  Seat& seat = seats_.at(index(id));
  seat.is_up = false;
  seat.waiting.clear();
}

void Relay::hold(int id, bool is_held) {
  seats_.at(index(id)).is_held = is_held;
  if (is_held) stop(id);
}

bool Relay::yields_to_guest(int id) const {
  if (!seats_[index(id)].is_reference || seats_[index(id)].state.role == "leader") return false;
  for (int other = 1; other <= size(); ++other)
    if (is_up(other) && !seats_[index(other)].is_reference && !is_cut(id, other)) return true;
  return false;
}

bool Relay::is_cut(int from, int to) const {
  return minority_.contains(from) != minority_.contains(to);
}

void Relay::advance(Clock::time_point now) {
  for (; !flights_.empty() && flights_.front().arrives <= now; flights_.pop_front()) {
    const RaftMessage& message = flights_.front().message;
    Seat& seat = seats_.at(index(message.to));
    if (seat.is_up && !is_cut(message.from, message.to))
      seat.waiting.push_back({NodeInput::Kind::step, message});
  }
  for (int id = 1; id <= size(); ++id) {
    Seat& seat = seats_[index(id)];
    if (seat.waiting.size() > inputs_max || now - seat.heard > std::chrono::seconds(3)) stop(id);
    if (!seat.is_up || now < seat.next_tick) continue;
    seat.next_tick = std::max(seat.next_tick + tick_ * (yields_to_guest(id) ? slowdown : 1), now);
    seat.waiting.push_back({NodeInput::Kind::tick});
  }
}

std::vector<std::string> Relay::take_inputs(int id) {
  Seat& seat = seats_.at(index(id));
  std::vector<std::string> lines;
  for (const NodeInput& input : std::exchange(seat.waiting, {})) {
    const RaftMessage& message = input.message;
    if (input.kind == NodeInput::Kind::start)
      lines.push_back(fmt::format("start {} {} {}", id, size(), std::random_device()()));
    else if (input.kind == NodeInput::Kind::tick)
      lines.emplace_back("tick");
    else
      lines.push_back(fmt::format("step {} {} {} {:d}", static_cast<int>(message.type),
                                  message.from, message.term, message.is_granted));
    seat.taken.push_back(input);
  }
  return lines;
}

std::optional<BrokenRule> Relay::hear(int id, const Json& reports, Clock::time_point now) {
  Seat& seat = seats_.at(index(id));
  const std::vector<NodeInput> inputs = std::exchange(seat.taken, {});
  seat.heard = now;
  std::optional<BrokenRule> broken;
  try {
    if (!reports.is_array() || reports.size() != inputs.size())
      throw Refusal(400, say("workshop.http-malformed"));
    for (std::size_t i = 0; i < inputs.size() && !broken; ++i)
      broken = hear_one(id, inputs[i], reports[i], now);
  } catch (const Refusal&) {
    broken = BrokenRule{"", say("workshop.nonsense")};
  }
  if (broken) stop(id);
  return broken;
}

std::optional<BrokenRule> Relay::hear_one(int id, const NodeInput& input, const Json& json,
                                          Clock::time_point now) {
  Seat& seat = seats_[index(id)];
  NodeReport report = report_of(json, id, size());
  if (auto broken = seat.referee.judge(input, report)) return broken;
  for (const RaftMessage& message : std::exchange(report.sent, {}))
    if (may_relay(input, message)) flights_.push_back({message, now + delay_});
  seat.state = std::move(report);
  return std::nullopt;
}

// Nodes that are down are put into the minority first, so that the majority can elect a leader.
// Then comes the leader. Guests' nodes come last, so that a guest wins the next election.
std::set<int> Relay::choose_minority() const {
  const auto rank = [this](int id) {
    const Seat& seat = seats_[index(id)];
    const std::int64_t term_led = seat.state.role == "leader" ? seat.state.term : 0;
    return std::tuple(seat.is_up, -term_led, !seat.is_reference, id);
  };
  std::vector<int> ids(seats_.size());
  std::iota(ids.begin(), ids.end(), 1);
  std::ranges::sort(ids, {}, rank);
  return {ids.begin(), ids.begin() + (size() - 1) / 2};
}

Json Relay::view(Clock::time_point now) const {
  static constexpr std::array names = {"RequestVote", "VoteResponse", "AppendEntries",
                                       "AppendResponse"};
  Json nodes = Json::array(), messages = Json::array(), cuts = Json::array();
  for (int id = 1; id <= size(); ++id) {
    const Seat& seat = seats_[index(id)];
    nodes.push_back({{"id", id},
                     {"name", seat.name},
                     {"role", seat.is_up ? seat.state.role : "down"},
                     {"term", seat.state.term},
                     {"vote", seat.state.vote},
                     {"votes", seat.referee.votes()},
                     {"is_reference", seat.is_reference},
                     {"is_stopped", seat.is_held},
                     {"elapsed", seat.state.elapsed_ticks},
                     {"timeout", seat.state.timeout_ticks}});
    for (int other = id + 1; other <= size(); ++other)
      if (is_cut(id, other)) cuts.push_back({id, other});
  }
  for (const auto& [message, arrives] : flights_) {
    const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(arrives - now);
    messages.push_back({{"from", message.from},
                        {"to", message.to},
                        {"type", names.at(static_cast<std::size_t>(message.type))},
                        {"granted", message.is_granted},
                        {"left_ms", left.count()}});
  }
  return {{"nodes", nodes}, {"messages", messages}, {"cuts", cuts}, {"delay_ms", delay_.count()}};
}

}  // namespace grader::workshop
