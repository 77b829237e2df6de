// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/workload.hpp>

namespace testkit::cluster {

Notes::Notes(sim::Run& of) : run(of) {}

std::uint64_t Notes::now() const { return run.world().events(); }

std::vector<std::int64_t> list_of(const std::optional<std::string>& text) {
  std::vector<std::int64_t> list;
  std::istringstream words(text.value_or(""));
  for (std::int64_t value = 0; words >> value;) list.push_back(value);
  return list;
}

std::string key_of(std::uint64_t number) { return std::string(1, static_cast<char>('a' + number)); }

void end(isolation::Transaction told, const TransactionOutcome& outcome, Notes& notes) {
  if (outcome.kind == TransactionOutcome::Kind::committed) {
    told.commit(notes.now());
    ++notes.committed;
  } else if (outcome.kind == TransactionOutcome::Kind::conflict) {
    told.abort(notes.now());
  } else {
    told.lose(notes.now());
  }
}

Task<void> append_once(Member& member, Notes& notes, std::uint32_t client,
                       patina::base::Random& random) {
  isolation::Transaction told = notes.history.begin(client, notes.now());
  auto begun = co_await Transaction::begin(member.node()->service());
  if (!begun.has_value()) co_return told.abort(notes.now());
  Transaction& transaction = begun.value();
  const std::uint64_t first = random.below(8);
  const std::uint64_t keys[] = {first, (first + 1 + random.below(7)) % 8};
  bool writes = false;
  for (const std::uint64_t each : keys) {
    const std::string key = key_of(each);
    const auto text = co_await transaction.get(key);
    if (!text.has_value()) co_return told.abort(notes.now());
    told.read(key, list_of(text.value()));
    if (writes && random.chance(1, 2)) continue;
    const std::int64_t value = ++notes.last_value;
    told.append(key, value);
    transaction.put(key, text.value().value_or("") + " " + std::to_string(value));
    writes = true;
  }
  const TransactionOutcome outcome = co_await transaction.commit();
  end(told, outcome, notes);
}

Task<void> append_client(Member& member, Notes& notes, std::uint32_t client) {
  patina::base::Random random = notes.run.world().stream("client/" + std::to_string(client) + "/" +
                                                         std::to_string(notes.now()));
  while (!notes.is_over) {
    co_await append_once(member, notes, client, random);
    co_await patina::sleep_for(std::chrono::milliseconds(random.between(1, 50)));
  }
}

Task<void> split_at(Member& member, std::string key, bool& is_done) {
  while (!is_done) {
    const auto regions = co_await member.node()->service().split(key);
    is_done = regions.has_value();
  }
}

Workload::Workload(testkit::cluster::Nodes<Member>& nodes, Notes& notes, Client client)
    : nodes_(nodes), notes_(notes), client_(client) {}

void Workload::keep_going(sim::Duration time) {
  for (sim::Duration passed{}; passed < time; passed += 100ms) {
    for (const NodeId id : nodes_.ids()) {
      Member* const member = nodes_.find(id);
      if (member == nullptr || member->node() == nullptr || member->has_clients) continue;
      member->has_clients = true;
      nodes_.act(id, [&](Member& up) {
        for (int i = 0; i < 2; ++i) up.run(client_(up, notes_, ++clients_));
      });
    }
    notes_.run.world().run_for(100ms);
    if (!notes_.broken.empty()) notes_.run.fail("txn.isolated", notes_.broken);
  }
}

Task<void> open_bank(Member& member, bool& is_open) {
  while (!is_open) {
    auto begun = co_await Transaction::begin(member.node()->service());
    if (!begun.has_value()) continue;
    for (std::uint64_t i = 0; i < 8; ++i) begun.value().put(key_of(i), "100");
    const TransactionOutcome outcome = co_await begun.value().commit();
    is_open = outcome.kind != TransactionOutcome::Kind::conflict;
  }
}

Task<void> transfer_once(Member& member, Notes& notes, patina::base::Random& random) {
  auto begun = co_await Transaction::begin(member.node()->service());
  if (!begun.has_value()) co_return;
  Transaction& transaction = begun.value();
  const auto accounts = co_await transaction.scan(patina::mvcc::Range());
  if (!accounts.has_value()) co_return;
  std::int64_t sum = 0;
  std::vector<std::int64_t> held;
  for (const patina::mvcc::Pair& each : accounts.value())
    sum += held.emplace_back(std::stoll(each.value));
  if (sum != money || held.size() != 8) {
    notes.broken = "a transaction sees " + std::to_string(sum) + " in all accounts";
    co_return;
  }
  const std::uint64_t from = random.below(8), to = (from + 1 + random.below(7)) % 8;
  transaction.put(key_of(from), std::to_string(held[from] - 1));
  transaction.put(key_of(to), std::to_string(held[to] + 1));
  const TransactionOutcome outcome = co_await transaction.commit();
  if (outcome.kind == TransactionOutcome::Kind::committed) ++notes.committed;
}

Task<void> transfer_client(Member& member, Notes& notes, std::uint32_t client) {
  patina::base::Random random = notes.run.world().stream("bank/" + std::to_string(client));
  while (!notes.is_over) {
    co_await transfer_once(member, notes, random);
    co_await patina::sleep_for(std::chrono::milliseconds(random.between(1, 50)));
  }
}

void judge(Notes& notes) {
  const auto violation =
      isolation::check_isolation(notes.history, isolation::Level::strict_snapshot);
  if (violation) {
    std::vector<std::uint64_t> events;
    for (const std::uint32_t number : violation->transactions) {
      const auto& record = notes.history.transactions()[number - 1];
      events.push_back(record.begins);
      if (record.ends != isolation::TransactionRecord::never) events.push_back(record.ends);
    }
    notes.run.fail(violation->rule(), isolation::text_of(*violation), events);
  }
  testkit::check(true, "the history is one of snapshot isolation");
}

}  // namespace testkit::cluster
