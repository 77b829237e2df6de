// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/rivals.hpp>

#include <testkit/mvcc/spoken.hpp>
#include <testkit/mvcc/words.hpp>

#include <set>

namespace testkit {

void Rivals::run() {
  std::vector<patina::Task<>> lives;
  for (std::uint32_t client = 1; client <= clients; ++client) lives.push_back(live(client));
  world_.run(patina::join_all(std::move(lives)));
  for (int again = 0; again < 2; ++again) {
    world_.run(patina::sleep_for(std::chrono::minutes(1)));
    for (const auto& line : lines_) line->wire.deliver_late();
  }
  Line& line = new_line();
  line.is_reliable = true;
  world_.run(append(line, clients + 1, lists));
  world_.run(patina::sleep_for(std::chrono::minutes(1)));
  const auto violation = isolation::check_isolation(history_, level_);
  if (violation) tell(violation->transactions);
  check(!violation,
        violation ? "no anomaly, but there is one: " + isolation::text_of(*violation) : "");
  if (world_.locks() != 0) tell({static_cast<std::uint32_t>(lines_.size())});
  check(world_.locks() == 0, "client.progress",
        "no lock is left after the last client, which was alone, has written every key");
}

void Rivals::tell(const std::vector<std::uint32_t>& numbers) const {
  if (broken_rules() != 0) return;
  std::set<std::string> told;
  for (const Arrival& arrival : arrivals_) {
    const auto is_concerned = [&](std::uint32_t number) {
      return number == arrival.transaction ||
             lines_.at(number - 1)->start == mvcc::transaction_of(arrival.request);
    };
    if (std::none_of(numbers.begin(), numbers.end(), is_concerned)) continue;
    const std::string text = "T" + std::to_string(arrival.transaction) + " sends " +
                             mvcc::printable(mvcc::details_of(arrival.request)) + ": " +
                             mvcc::details_of(arrival.answer);
    if (told.insert(text).second) step(text);
  }
}

Rivals::Line& Rivals::new_line() {
  Line& line = *lines_.emplace_back(std::make_unique<Line>(world_, between_));
  line.wire.on_request = [this, &line](const patina::mvcc::Request& request, int) {
    return fate_of(request, line);
  };
  line.wire.on_arrival = [this, number = static_cast<std::uint32_t>(lines_.size())](
                             const patina::mvcc::Request& request,
                             const patina::mvcc::Answer& answer) {
    arrivals_.push_back({number, request, answer});
  };
  return line;
}

Wire::Fate Rivals::fate_of(const patina::mvcc::Request& request, Line& line) {
  line.wire.delay = std::chrono::milliseconds(random_.below(20));
  if (line.is_dead) return Wire::lose_request;
  if (line.is_reliable) return Wire::arrives;
  const bool is_prewrite = std::holds_alternative<patina::mvcc::Prewrite>(request);
  const bool may_die = !std::holds_alternative<patina::mvcc::Resolve>(request);
  switch (random_.below(40)) {
    case 0:
      return Wire::lose_request;
    case 1:
      return Wire::lose_answer;
    case 2:
      return Wire::hold_back;
    case 3:
      return Wire::arrive_twice;
    case 4:
      return is_prewrite ? Wire::arrive_in_part : Wire::arrives;
    case 5:
      line.is_dead = may_die;
      return may_die ? Wire::die : Wire::arrives;
    default:
      return Wire::arrives;
  }
}

patina::Task<> Rivals::live(std::uint32_t client) {
  for (int i = 0; i < transactions; ++i) {
    Line& line = new_line();
    try {
      co_await append(line, client, 2);
    } catch (const Wire::Died&) {  // the client carries on with a new transaction
    }
    co_await patina::sleep_for(std::chrono::milliseconds(random_.below(50)));
    if (random_.chance(1, 4)) lines_[random_.below(lines_.size())]->wire.deliver_late();
  }
}

patina::Task<> Rivals::append(Line& line, std::uint32_t client, std::uint64_t count) {
  isolation::Transaction told = history_.begin(client, ++ticks_);
  auto begun = co_await subject::Transaction::begin(*line.service);
  line.start = begun->start();
  const std::uint64_t first = random_.below(lists);
  const std::uint64_t stride = count < lists ? 1 + random_.below(lists - 1) : 1;
  for (std::uint64_t i = 0; i < count; ++i) {
    const std::string key(1, static_cast<char>('a' + (first + i * stride) % lists));
    const auto text = co_await begun->get(key);
    if (!text.has_value()) co_return told.abort(++ticks_);
    told.read(key, numbers_of(text->value_or("")));
    if (i > 0 && !line.is_reliable && random_.chance(2, 3)) continue;
    told.append(key, ++last_value_);
    begun->put(key, text->value_or("") + " " + std::to_string(last_value_));
  }
  const auto outcome = co_await begun->commit();
  using Outcome = patina::mvcc::TransactionOutcome;
  if (outcome.kind == Outcome::undetermined) co_return told.lose(++ticks_);
  if (outcome.kind == Outcome::conflict) co_return told.abort(++ticks_);
  ++committed_;
  told.commit(++ticks_);
}

std::vector<isolation::Value> Rivals::numbers_of(const std::string& text) {
  std::vector<isolation::Value> numbers;
  std::istringstream words(text);
  for (isolation::Value number = 0; words >> number;) numbers.push_back(number);
  return numbers;
}

}  // namespace testkit
