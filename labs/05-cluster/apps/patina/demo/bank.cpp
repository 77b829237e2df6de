// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "bank.hpp"

#include "any_node.hpp"
#include "ending.hpp"

#include <patina/base/random.hpp>
#include <server/resp/client_transaction.hpp>

#include <algorithm>
#include <map>
#include <mutex>
#include <thread>

namespace patina::app {
namespace {

using Clock = std::chrono::steady_clock;
using resp::Client;
using resp::Reply;
using resp::Words;

std::string account(std::uint64_t number) {
  return "account/" + std::string(number < 10 ? "0" : "") + std::to_string(number);
}

std::int64_t amount(const std::optional<Reply>& reply) {
  return reply && reply->kind == Reply::Kind::text ? std::atoll(reply->text.c_str()) : 0;
}

enum class Moved : std::uint8_t { done, conflict, undetermined, nothing };

struct Transfer {
  std::string from;
  std::string to;
  std::int64_t money;
  Words receipt;  // the command that writes it
};

std::string receipt_of(int client) { return "receipt/" + std::to_string(client); }

// One transaction: read both accounts, write both.
Moved move_money(Client& client, const Transfer& transfer) {
  resp::ClientTransaction bank(client);
  const auto& [from, to, money, receipt] = transfer;
  const std::optional<Reply> begun = bank.run({"BEGIN"});
  if (!begun || begun->is_error()) return Moved::nothing;
  const std::optional<Reply> has = bank.run({"GET", from});
  const std::optional<Reply> gets = bank.run({"GET", to});
  const bool is_known =
      has && gets && has->kind == Reply::Kind::text && gets->kind == Reply::Kind::text;
  if (!is_known || amount(has) < money) {
    static_cast<void>(bank.run({"ROLLBACK"}));
    return Moved::nothing;
  }
  static_cast<void>(bank.run({"SET", from, std::to_string(amount(has) - money)}));
  static_cast<void>(bank.run({"SET", to, std::to_string(amount(gets) + money)}));
  static_cast<void>(bank.run(receipt));
  const std::optional<Reply> outcome = bank.run({"COMMIT"});
  if (!outcome) return Moved::undetermined;
  if (!outcome->is_error()) return Moved::done;
  return outcome->text.starts_with("CONFLICT") ? Moved::conflict : Moved::undetermined;
}

// Above all that earlier runs have written: milliseconds since 1970.
std::int64_t first_receipt() {
  return std::chrono::duration_cast<std::chrono::milliseconds>(
             std::chrono::system_clock::now().time_since_epoch())
             .count() *
         1000;
}

struct Shared {
  std::atomic<std::uint64_t> done{0};
  std::mutex mutex;
  BankResult result;
  std::map<int, std::int64_t> acknowledged;  // the highest receipt of each client
  Clock::time_point last = Clock::now();     // when a transfer was last acknowledged

  void count(int client, std::int64_t receipt, Moved moved) {
    const std::lock_guard lock(mutex);
    if (moved == Moved::conflict) ++result.conflicts;
    if (moved == Moved::undetermined) ++result.undetermined;
    if (moved != Moved::done) return;
    acknowledged[client] = receipt;
    const auto now = Clock::now();
    const auto pause = std::chrono::duration_cast<std::chrono::milliseconds>(now - last);
    result.longest_pause = std::max(result.longest_pause, pause);
    last = now;
    result.transfers = ++done;
  }
};

}  // namespace

bool Bank::open() const {
  AnyNode node(ports_, 0);
  const auto end = Clock::now() + std::chrono::seconds(30);
  while (Clock::now() < end) {
    Client& client = node.client();
    if (!client.is_open()) continue;
    Words command = {"MSET"};
    for (std::uint64_t i = 0; i < accounts; ++i) {
      command.push_back(account(i));
      command.push_back("100");
    }
    const std::optional<Reply> there = client.run({"EXISTS", account(0)});
    if (there && there->number == 1) return true;
    const std::optional<Reply> made = there ? client.run(command) : std::nullopt;
    if (made && !made->is_error()) return true;
  }
  return false;
}

BankResult Bank::run(
    std::chrono::seconds time, int clients,
    const std::function<void(const std::atomic<std::uint64_t>& done)>& meanwhile) const {
  Shared shared;
  const auto end = Clock::now() + time;
  std::vector<std::jthread> threads;
  for (int i = 0; i < clients; ++i) {
    threads.emplace_back([this, i, end, &shared] {
      base::Random random = base::Random::stream(1, "bank/" + std::to_string(i));
      AnyNode node(ports_, static_cast<std::size_t>(i));
      for (std::int64_t number = first_receipt(); Clock::now() < end && !is_ending(); ++number) {
        Client& client = node.client();
        if (!client.is_open()) continue;
        const std::uint64_t from = random.below(accounts);
        const std::uint64_t to = (from + 1 + random.below(accounts - 1)) % accounts;
        const auto money = static_cast<std::int64_t>(1 + random.below(10));
        const Words receipt = {"SET", receipt_of(i), std::to_string(number)};
        const Moved moved = move_money(client, {account(from), account(to), money, receipt});
        shared.count(i, number, moved);
      }
    });
  }
  if (meanwhile) meanwhile(shared.done);
  threads.clear();
  for (const auto& [client, receipt] : shared.acknowledged)
    if (kept_receipt(client) < receipt) ++shared.result.lost;
  return shared.result;
}

std::int64_t Bank::kept_receipt(int client) const {
  AnyNode node(ports_, 0);
  for (int tries = 0; tries < 100; ++tries) {
    const std::optional<Reply> receipt = node.client().run({"GET", receipt_of(client)});
    if (receipt && !receipt->is_error()) return amount(receipt);
  }
  return -1;
}

std::optional<std::int64_t> Bank::total() const {
  AnyNode node(ports_, 0);
  Words command = {"MGET"};
  for (std::uint64_t i = 0; i < accounts; ++i) command.push_back(account(i));
  for (int tries = 0; tries < 100; ++tries) {
    const std::optional<Reply> all = node.client().run(command);
    if (!all || all->kind != Reply::Kind::list) continue;
    std::int64_t total = 0;
    for (const Reply& each : all->list) total += std::atoll(each.text.c_str());
    return total;
  }
  return std::nullopt;
}

}  // namespace patina::app
