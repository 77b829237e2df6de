// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "large_load.hpp"

#include <patina/base/random.hpp>
#include <server/client/size_limits.hpp>
#include <server/resp/client_transaction.hpp>
#include <server/resp/data_commands.hpp>
#include <server/resp/footprint.hpp>

#include <chrono>
#include <set>

namespace patina::chaos {

using namespace std::chrono_literals;

namespace {

constexpr std::size_t large_keys = cluster::transaction_bytes_max / resp::value_bytes_max;
constexpr std::size_t small_keys = 2000;

std::string longest_key(std::string beginning) {
  beginning.resize(resp::key_bytes_max, '.');
  return beginning;
}

std::string large_key(std::size_t number) {
  return longest_key("large/value/" + std::to_string(number));
}

}  // namespace

// Reads come first: they resolve the locks that an interrupted step has left.
const std::vector<LargeLoad::Step> LargeLoad::steps = {
    {"large values read", &LargeLoad::read_values},
    {"largest value written", &LargeLoad::write_value},
    {"transaction at the limit", &LargeLoad::write_to_limit},
    {"transaction past the limit refused", &LargeLoad::write_past_limit},
    {"many keys under a long primary", &LargeLoad::write_many_keys},
    {"oversized key and value refused", &LargeLoad::write_oversized},
    {"RANGE", &LargeLoad::range},
    {"SCAN", &LargeLoad::scan},
};

LargeLoad::LargeLoad(const ClientPorts& ports, std::uint64_t seed) : ports_(ports), seed_(seed) {}

void LargeLoad::check_all() {
  has_faults_ = false;
  is_calm_ = true;
  for (const Step& step : steps) {
    // Try each step up to three times: on a busy machine, a leader may change even without a fault.
    bool is_taken = false;
    for (int tries = 0; tries < 3 && !is_taken; ++tries) {
      if (!finding().empty() || is_interrupted_) return;
      is_taken = take(step);
    }
    if (!is_taken && !is_interrupted_)
      fail("It failed three times without a fault. The last reply: " + reply_.text);
  }
}

void LargeLoad::begin() {
  is_calm_ = false;
  has_faults_ = true;
  is_over_ = false;
  thread_ = std::thread([this] {
    base::Random random = base::Random::stream(seed_, "large");
    while (finding().empty()) {
      for (int waits = 0; waits < 40 && !is_over_; ++waits) std::this_thread::sleep_for(100ms);
      if (is_over_) return;
      take(steps[random.below(steps.size())]);
    }
  });
}

void LargeLoad::end() {
  is_over_ = true;
  if (thread_.joinable()) thread_.join();
}

std::string LargeLoad::finding() const {
  const std::lock_guard lock(mutex_);
  return finding_;
}

// Runs the step on a new connection. Closing it rolls back any transaction that the step left open.
bool LargeLoad::take(const Step& step) {
  Connection node(ports_, taken_++, 30s);
  client_ = &node.client();
  step_ = step.name;
  const bool is_taken = (this->*step.take)();
  if (is_taken) ++counts_[step.name];
  if (!is_taken) is_calm_ = false;  // a failed step's locks may block the next step
  client_ = nullptr;
  return is_taken;
}

bool LargeLoad::fail(const std::string& text) {
  const std::lock_guard lock(mutex_);
  if (finding_.empty()) finding_ = std::string("In the step \"") + step_ + "\": " + text;
  return false;
}

LargeLoad::Answer LargeLoad::run(const resp::Words& words) {
  std::optional<resp::Reply> reply = client_->run(words);
  const bool is_interrupted = is_transient(reply);
  reply_ = reply ? std::move(*reply) : resp::Reply{resp::Reply::Kind::error, "none", 0, {}};
  if (reply_.is_error() && reply_.text.size() > 200) reply_.text.resize(200);
  if (is_calm_ && is_interrupted && reply_.text.starts_with("CONFLICT"))
    fail("A client that is alone heard " + reply_.text);
  if (is_interrupted) return Answer::interrupted;
  return reply_.is_error() ? Answer::refused : Answer::done;
}

bool LargeLoad::is_done(Answer answer) {
  // While faults are injected, a refusal is not a violation: a delayed transaction may find that
  // the garbage collector has removed its snapshot.
  if (answer == Answer::refused && !has_faults_)
    fail("It is within the limits, and was refused: " + reply_.text);
  return answer == Answer::done;
}

bool LargeLoad::is_refused(Answer answer) {
  if (answer == Answer::done) fail("It is past the limits, and was not refused.");
  return answer == Answer::refused;
}

LargeLoad::Answer LargeLoad::transact(const Writes& writes) {
  const std::uint64_t version = ++version_;
  if (const Answer begun = run({"TXN", "BEGIN"}); begun != Answer::done) return begun;
  const std::string id = reply_.text;
  resp::Words command = {"MSET"};
  std::size_t bytes = 0;
  for (const auto& write : writes) {
    command.push_back(write.first);
    command.push_back(value_of(version, write.second));
    bytes += write.second;
    if (bytes < resp::value_bytes_max / 2 && &write != &writes.back()) continue;
    if (const Answer set = run(resp::in_transaction(id, command)); set != Answer::done) return set;
    command.resize(1);
    bytes = 0;
  }
  const Answer answer = run(resp::in_transaction(id, {"COMMIT"}));
  for (const auto& [key, size] : writes) {
    if (answer == Answer::done) ledger_.acknowledge(key, {version, size});
    if (answer == Answer::interrupted) ledger_.allow(key, {version, size});
  }
  return answer;
}

bool LargeLoad::read_values() {
  for (std::size_t number = 0; number <= large_keys; ++number) {
    if (!is_done(run({"GET", large_key(number)}))) return false;
    std::optional<std::string_view> value;
    if (reply_.kind == resp::Reply::Kind::text) value = reply_.text;
    if (const std::string why = ledger_.objection(large_key(number), value); !why.empty())
      return fail(why);
  }
  return check_range("large/many/", "large/many0", small_keys + 1);
}

bool LargeLoad::write_value() {
  const Ledger::Written written{++version_, resp::value_bytes_max};
  const std::string key = large_key(version_ % large_keys);
  const Answer answer = run({"SET", key, value_of(written.version, written.bytes)});
  if (answer == Answer::done) ledger_.acknowledge(key, written);
  if (answer == Answer::interrupted) ledger_.allow(key, written);
  return is_done(answer);
}

bool LargeLoad::write_to_limit() {
  constexpr std::size_t overhead = cluster::write_cost(resp::key_bytes_max, 0, resp::key_bytes_max);
  Writes writes;
  for (std::size_t number = 0; number < large_keys; ++number)
    writes.emplace_back(large_key(number), resp::value_bytes_max - overhead);
  return is_done(transact(writes));
}

bool LargeLoad::write_past_limit() {
  Writes writes;
  for (std::size_t number = 0; number <= large_keys; ++number)
    writes.emplace_back(large_key(number), resp::value_bytes_max);
  return is_refused(transact(writes));
}

// The client sends only some kilobytes, but the locks take 8 MiB, because each lock repeats the
// long primary key.
bool LargeLoad::write_many_keys() {
  Writes writes = {{longest_key("large/many/"), 8}};
  for (std::size_t number = 1; number < small_keys; ++number)
    writes.emplace_back("large/many/" + std::to_string(number), 8);
  return is_done(transact(writes));
}

bool LargeLoad::write_oversized() {
  return is_refused(run({"SET", large_key(0) + ".", "value"})) &&
         is_refused(run({"SET", large_key(0), value_of(++version_, resp::value_bytes_max + 1)}));
}

// Reads as many of the large values as fit into one reply.
bool LargeLoad::range() {
  return check_range("large/value/", "large/value0",
                     resp::reply_bytes_max / resp::value_bytes_max - 1);
}

bool LargeLoad::check_range(const std::string& begin, const std::string& end, std::size_t limit) {
  if (!is_done(run({"RANGE", begin, end, std::to_string(limit)}))) return false;
  std::set<std::string> found;
  for (std::size_t i = 0; i + 1 < reply_.list.size(); i += 2) {
    found.insert(reply_.list[i].text);
    const std::string why = ledger_.objection(reply_.list[i].text, reply_.list[i + 1].text);
    if (!why.empty()) return fail(why);
  }
  for (const std::string& key : ledger_.keys(begin, found.size() < limit ? end : *found.rbegin()))
    if (!found.contains(key)) return fail("RANGE leaves out " + key.substr(0, 24) + ".");
  return true;
}

bool LargeLoad::scan() {
  std::set<std::string> found;
  std::string cursor = "0";
  do {
    if (!is_done(run({"SCAN", cursor, "MATCH", "large/*", "COUNT", "1000"}))) return false;
    if (reply_.list.size() != 2) return fail("The reply is not a cursor and a list of keys.");
    cursor = reply_.list[0].text;
    for (const resp::Reply& key : reply_.list[1].list) found.insert(key.text);
  } while (cursor != "0");
  for (const std::string& key : ledger_.keys("large/", "large0"))
    if (!found.contains(key)) return fail("SCAN leaves out " + key.substr(0, 24) + ".");
  return true;
}

}  // namespace patina::chaos
