// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "load.hpp"

#include "demo/any_node.hpp"

#include <patina/base/random.hpp>

#include <algorithm>
#include <sstream>
#include <string>
#include <utility>

namespace patina::chaos {
namespace {

using namespace std::chrono_literals;
using app::AnyNode;
using resp::Client;
using resp::Reply;
using testkit::isolation::IsolationHistory;
using testkit::isolation::Operation;
using testkit::isolation::Outcome;
using testkit::isolation::TransactionRecord;
using testkit::isolation::Value;

constexpr std::chrono::seconds patience(5);

std::vector<Value> numbers_in(const std::string& text) {
  std::istringstream words(text);
  std::vector<Value> numbers;
  for (Value number = 0; words >> number;) numbers.push_back(number);
  return numbers;
}

// Reads a list, and writes down what it held. Nothing: no answer, or none that helps.
std::optional<std::string> read_list(Client& client, const std::string& key,
                                     TransactionRecord& record) {
  const std::optional<Reply> reply = client.run({"GET", key});
  if (!reply || (reply->kind != Reply::Kind::text && reply->kind != Reply::Kind::nothing))
    return std::nullopt;
  record.operations.push_back({Operation::Kind::read, key, numbers_in(reply->text)});
  return reply->text;
}

// True if all went well up to COMMIT.
template <class Body>
bool begin_and(Client& client, Body body) {
  const std::optional<Reply> begun = client.run({"BEGIN"});
  if (!begun || begun->is_error()) return false;
  if (body()) return true;
  if (client.is_open()) static_cast<void>(client.run({"ROLLBACK"}));
  return false;
}

Outcome outcome_of(const std::optional<Reply>& reply) {
  if (!reply) return Outcome::undetermined;
  if (!reply->is_error()) return Outcome::committed;
  const bool is_certain =
      reply->text.starts_with("CONFLICT") || reply->text.starts_with("UNREACHABLE");
  return is_certain ? Outcome::aborted : Outcome::undetermined;
}

IsolationHistory history_of(std::vector<TransactionRecord> records) {
  std::sort(records.begin(), records.end(),
            [](const auto& left, const auto& right) { return left.begins < right.begins; });
  IsolationHistory history;
  for (const TransactionRecord& record : records) {
    auto transaction = history.begin(record.client, record.begins);
    for (const Operation& operation : record.operations) {
      if (operation.kind == Operation::Kind::append)
        transaction.append(operation.key, operation.values.front());
      else
        transaction.read(operation.key, operation.values);
    }
    if (record.outcome == Outcome::committed) transaction.commit(record.ends);
    if (record.outcome == Outcome::aborted) transaction.abort(record.ends);
    if (record.outcome == Outcome::undetermined) transaction.lose(record.ends);
  }
  return history;
}

}  // namespace

std::string list_name(int page, std::uint64_t number) {
  return std::string("list/") + static_cast<char>('a' + number) + "/" + std::to_string(page);
}

bool divide_lists(const std::vector<std::uint16_t>& ports) {
  AnyNode node(ports, 0, patience);
  const auto end = std::chrono::steady_clock::now() + 60s;
  for (std::uint64_t number = 3; number < lists; number += 3) {
    for (bool is_cut = false; !is_cut;) {
      if (std::chrono::steady_clock::now() > end) return false;
      Client& client = node.client();
      if (!client.is_open()) continue;
      const std::optional<Reply> reply = client.run({"SPLIT", list_name(0, number)});
      is_cut = reply && !reply->is_error();
    }
  }
  return true;
}

Load::Load(std::vector<std::uint16_t> ports, int clients) : ports_(std::move(ports)) {
  for (int client = 1; client <= clients; ++client)
    threads_.emplace_back([this, client] { work(static_cast<std::uint32_t>(client)); });
}

Load::~Load() {
  is_over_ = true;
  for (std::thread& thread : threads_) thread.join();
}

void Load::work(std::uint32_t client) {
  base::Random random = base::Random::stream(client, "chaos");
  AnyNode node(ports_, client, patience);
  while (!is_over_) {
    Client& connection = node.client();
    if (!connection.is_open()) continue;
    int page = 0;
    {
      const std::lock_guard lock(mutex_);
      page = busy_[client] = page_;
    }
    TransactionRecord record;
    record.client = client;
    record.begins = tick();
    const auto add_and_read = [&] {
      for (std::uint64_t left = 1 + random.below(4); left > 0; --left) {
        const std::string key = list_name(page, random.below(lists));
        const std::optional<std::string> list = read_list(connection, key, record);
        if (!list) return false;
        if (random.below(2) == 0) continue;
        const Value value = ++values_;
        const auto set = connection.run({"SET", key, *list + " " + std::to_string(value)});
        if (!set || set->is_error()) return false;
        record.operations.push_back({Operation::Kind::append, key, {value}});
      }
      return true;
    };
    record.outcome = Outcome::aborted;
    const bool is_asked = begin_and(connection, add_and_read);
    if (is_asked) record.outcome = outcome_of(connection.run({"COMMIT"}));
    record.ends = tick();
    {
      const std::lock_guard lock(mutex_);
      if (!is_asked) ++counts_.given_up;
    }
    if (is_asked) keep(page, std::move(record));
    {
      const std::lock_guard lock(mutex_);
      busy_.erase(client);
    }
    std::this_thread::sleep_for(5ms);
  }
}

void Load::keep(int page, Record record) {
  const std::lock_guard lock(mutex_);
  if (record.outcome == Outcome::aborted) ++counts_.conflicts;
  if (record.outcome == Outcome::undetermined) ++counts_.undetermined;
  if (record.outcome == Outcome::committed) {
    ++counts_.committed;
    const auto now = std::chrono::steady_clock::now();
    const auto pause = std::chrono::duration_cast<std::chrono::milliseconds>(now - last_commit_);
    counts_.longest_pause = std::max(counts_.longest_pause, pause);
    last_commit_ = now;
  }
  records_[page].push_back(std::move(record));
}

std::optional<IsolationHistory> Load::turn_page() {
  int page = 0;
  {
    const std::lock_guard lock(mutex_);
    page = page_++;
  }
  const auto is_used = [&] {
    const std::lock_guard lock(mutex_);
    return std::any_of(busy_.begin(), busy_.end(),
                       [&](const auto& client) { return client.second == page; });
  };
  while (is_used()) std::this_thread::sleep_for(10ms);
  AnyNode node(ports_, 0, patience);
  const auto end = std::chrono::steady_clock::now() + 60s;
  while (std::chrono::steady_clock::now() < end) {
    Client& client = node.client();
    if (!client.is_open()) continue;
    TransactionRecord record;
    record.begins = tick();
    const bool is_asked = begin_and(client, [&] {
      for (std::uint64_t number = 0; number < lists; ++number)
        if (!read_list(client, list_name(page, number), record)) return false;
      return true;
    });
    if (!is_asked || outcome_of(client.run({"COMMIT"})) != Outcome::committed) continue;
    record.outcome = Outcome::committed;
    record.ends = tick();
    const std::lock_guard lock(mutex_);
    std::vector<Record> records = std::move(records_[page]);
    records_.erase(page);
    records.push_back(std::move(record));
    return history_of(std::move(records));
  }
  return std::nullopt;
}

Counts Load::counts() const {
  const std::lock_guard lock(mutex_);
  return counts_;
}

}  // namespace patina::chaos
