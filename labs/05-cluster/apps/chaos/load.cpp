// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "load.hpp"

#include "records.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace patina::chaos {
namespace {

using namespace std::chrono_literals;
using resp::Client;
using resp::ClientTransaction;
using resp::Reply;
using testkit::isolation::IsolationHistory;
using testkit::isolation::Operation;
using testkit::isolation::Outcome;
using testkit::isolation::TransactionRecord;
using testkit::isolation::Value;

constexpr std::chrono::seconds patience(5);
constexpr std::uint64_t registers = 2;
// Each read holds a whole list, so a history grows with the square of this.
constexpr std::size_t page_transactions_max = 3000;

std::string register_name(int page, std::uint64_t number) {
  return list_name(page, number * (lists / registers)) + "/register";
}

bool read_page(ClientTransaction& transaction, int page, TransactionRecord& record) {
  for (std::uint64_t number = 0; number < lists; ++number)
    if (!read_key(transaction, list_name(page, number), Operation::Kind::read, record))
      return false;
  for (std::uint64_t number = 0; number < registers; ++number)
    if (!read_key(transaction, register_name(page, number), Operation::Kind::get, record))
      return false;
  return true;
}

bool is_set(ClientTransaction& transaction, const std::string& key, const std::string& text) {
  const std::optional<Reply> reply = transaction.run({"SET", key, text});
  return reply && !reply->is_error();
}

// Writes each key's value again. Readers pass a lock that never expires, but writers do not.
bool rewrite_page(Client& client, const TransactionRecord& reader) {
  ClientTransaction transaction(client);
  const auto rewrite = [&](const Operation& read) {
    TransactionRecord unused;
    const auto text = read_key(transaction, read.key, read.kind, unused);
    return text && is_set(transaction, read.key, *text);
  };
  const std::vector<Operation>& reads = reader.operations;
  return begin_and(transaction, [&] { return std::all_of(reads.begin(), reads.end(), rewrite); }) &&
         outcome_of(transaction.run({"COMMIT"})) == Outcome::committed;
}

// Returns true iff `attempt` succeeded within a minute.
template <class Attempt>
bool insist(Connection& node, Attempt attempt) {
  const auto end = std::chrono::steady_clock::now() + 60s;
  while (std::chrono::steady_clock::now() < end) {
    Client& client = node.client();
    if (client.is_open() && attempt(client)) return true;
    std::this_thread::sleep_for(100ms);
  }
  return false;
}

}  // namespace

std::string list_name(int page, std::uint64_t number) {
  return std::string("list/") + static_cast<char>('a' + number) + "/" + std::to_string(page);
}

bool divide_lists(const ClientPorts& ports) {
  Connection node(ports, 0, patience);
  for (std::uint64_t number = 3; number < lists; number += 3) {
    const auto split = [&](Client& client) {
      const std::optional<Reply> reply = client.run({"SPLIT", list_name(0, number)});
      return reply && !reply->is_error();
    };
    if (!insist(node, split)) return false;
  }
  return true;
}

Load::Load(const ClientPorts& ports, const LoadShape& shape) : ports_(ports), shape_(shape) {
  for (int client = 1; client <= shape.clients; ++client)
    threads_.emplace_back([this, client] { work(static_cast<std::uint32_t>(client)); });
}

Load::~Load() {
  is_over_ = true;
  for (std::thread& thread : threads_) thread.join();
}

void Load::work(std::uint32_t client) {
  base::Random random = base::Random::stream(client, "chaos");
  Connection node(ports_, client, patience);
  while (!is_over_) {
    Client& connection = node.client();
    if (!connection.is_open()) continue;
    int page = 0;
    {
      const std::lock_guard lock(mutex_);
      page = busy_[client] = page_;
    }
    ClientTransaction transaction(connection);
    TransactionRecord record;
    record.client = client;
    record.begins = tick();
    const bool is_asked = begin_and(transaction, [&] {
      if (shape_.checks_real_time) record.began = tick();
      if (shape_.has_long_readers && client == 1 && random.chance(1, 100))
        return read_slowly(transaction, page, record);
      if (shape_.checks_real_time && random.chance(1, 4))
        return write_blindly(transaction, page, random, record);
      return add_and_read(transaction, page, random, record);
    });
    if (is_asked) {
      if (shape_.checks_real_time) record.committing = tick();
      record.outcome = outcome_of(transaction.run({"COMMIT"}));
      record.ends = tick();
      keep(page, std::move(record));
    }
    {
      const std::lock_guard lock(mutex_);
      if (!is_asked) ++counts_.given_up;
      busy_.erase(client);
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(random.between(0, 50)));
  }
}

bool Load::add_and_read(ClientTransaction& transaction, int page, base::Random& random,
                        Record& record) {
  for (std::uint64_t left = 1 + random.below(4); left > 0; --left) {
    const std::string key = list_name(page, random.below(lists));
    const auto list = read_key(transaction, key, Operation::Kind::read, record);
    if (!list) return false;
    if (random.below(2) == 0) continue;
    const Value value = ++values_;
    if (!is_set(transaction, key, *list + " " + std::to_string(value))) return false;
    record.operations.push_back({Operation::Kind::append, key, {value}});
  }
  return true;
}

// One key and no read before the pause, which lets others commit: such a transaction commits in one
// phase, and the region has not seen its start timestamp.
bool Load::write_blindly(ClientTransaction& transaction, int page, base::Random& random,
                         Record& record) {
  const std::string key = register_name(page, random.below(registers));
  std::this_thread::sleep_for(std::chrono::milliseconds(random.between(0, 40)));
  if (random.chance(1, 3))
    return read_key(transaction, key, Operation::Kind::get, record).has_value();
  const Value value = ++values_;
  record.operations.push_back({Operation::Kind::put, key, {value}});
  return is_set(transaction, key, std::to_string(value));
}

// The second reads need versions that only this transaction keeps from the garbage collector.
bool Load::read_slowly(ClientTransaction& transaction, int page, Record& record) {
  if (!read_page(transaction, page, record)) return false;
  std::this_thread::sleep_for(4s);
  if (!read_page(transaction, page, record)) return false;
  const std::lock_guard lock(mutex_);
  ++counts_.long_readers;
  return true;
}

void Load::keep(int page, Record record) {
  const std::lock_guard lock(mutex_);
  if (record.outcome == Outcome::aborted) ++counts_.conflicts;
  if (record.outcome == Outcome::undetermined) ++counts_.undetermined;
  if (record.outcome == Outcome::committed) {
    ++counts_.committed;
    if (record.operations.front().kind == Operation::Kind::put) ++counts_.blind_writes;
    const auto now = std::chrono::steady_clock::now();
    const auto pause = std::chrono::duration_cast<std::chrono::milliseconds>(now - last_commit_);
    counts_.longest_pause = std::max(counts_.longest_pause, pause);
    last_commit_ = now;
  }
  records_[page].push_back(std::move(record));
  if (page == page_ && records_[page].size() >= page_transactions_max) ++page_;
}

std::optional<std::vector<IsolationHistory>> Load::turn_page() {
  int last = 0;
  {
    const std::lock_guard lock(mutex_);
    last = page_++;
  }
  std::vector<IsolationHistory> histories;
  for (; first_open_page_ <= last; ++first_open_page_) {
    std::optional<IsolationHistory> history = close_page(first_open_page_);
    if (!history) return std::nullopt;
    histories.push_back(std::move(*history));
  }
  return histories;
}

std::optional<IsolationHistory> Load::close_page(int page) {
  const auto is_used = [&] {
    const std::lock_guard lock(mutex_);
    return std::any_of(busy_.begin(), busy_.end(),
                       [&](const auto& client) { return client.second == page; });
  };
  while (is_used()) std::this_thread::sleep_for(10ms);
  Connection node(ports_, static_cast<std::size_t>(page), patience);
  Record last;
  const auto read_all = [&](Client& client) {
    ClientTransaction transaction(client);
    last = {};
    last.begins = tick();
    return begin_and(transaction, [&] { return read_page(transaction, page, last); }) &&
           outcome_of(transaction.run({"COMMIT"})) == Outcome::committed;
  };
  if (!insist(node, read_all)) return std::nullopt;
  last.outcome = Outcome::committed;
  last.ends = tick();
  if (!insist(node, [&](Client& client) { return rewrite_page(client, last); }))
    return std::nullopt;
  for (const Operation& read : last.operations) closed_.emplace(read.key, Closed{read, {}});
  std::vector<Record> records;
  {
    const std::lock_guard lock(mutex_);
    records = std::move(records_[page]);
    records_.erase(page);
  }
  for (const Record& record : records) {
    const Operation& first = record.operations.front();
    if (record.outcome == Outcome::undetermined && first.kind == Operation::Kind::put)
      closed_.at(first.key).late.push_back(first.values.front());
  }
  records.push_back(std::move(last));
  return history_of(std::move(records));
}

std::string Load::find_loss() const {
  Connection node(ports_, 0, patience);
  for (const auto& each : closed_) {
    const Operation& then = each.second.read;
    const std::vector<Value>& late = each.second.late;
    Record record;
    const auto read = [&](Client& client) {
      ClientTransaction transaction(client);
      const auto read_once = [&] {
        return read_key(transaction, then.key, then.kind, record).has_value();
      };
      return begin_and(transaction, read_once) && transaction.run({"ROLLBACK"}).has_value();
    };
    if (!insist(node, read)) return "For a minute nobody could read " + then.key + ".";
    const std::vector<Value>& now = record.operations.back().values;
    const bool is_kept = now.size() >= then.values.size() &&
                         (std::equal(then.values.begin(), then.values.end(), now.begin()) ||
                          std::find(late.begin(), late.end(), now.front()) != late.end());
    if (!is_kept)
      return "An acknowledged write is gone. The last transaction of its page " + words_of(then) +
             ", and at the end a client " + words_of(record.operations.back()) + ".";
  }
  return "";
}

Counts Load::counts() const {
  const std::lock_guard lock(mutex_);
  return counts_;
}

}  // namespace patina::chaos
