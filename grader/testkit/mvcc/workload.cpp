// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/workload.hpp>

namespace testkit::mvcc {

std::string key_of(const char* kind, std::uint64_t number) {
  return std::string(kind) + std::to_string(number);
}

std::vector<std::int64_t> numbers_of(const std::optional<std::string>& text) {
  std::vector<std::int64_t> numbers;
  std::istringstream words(text.value_or(""));
  for (std::int64_t number = 0; words >> number;) numbers.push_back(number);
  return numbers;
}

patina::Task<> append_to_lists(Client& client, Ledger& ledger, patina::base::Random& draw) {
  isolation::Transaction told = ledger.history.begin(client.number(), ledger.now());
  auto begun = co_await subject::Transaction::begin(client.service, client.options);
  if (!begun.has_value()) co_return told.abort(ledger.now());
  const std::uint64_t first = draw.below(lists);
  bool writes = false;
  for (const std::uint64_t each : {first, (first + 1 + draw.below(lists - 1)) % lists}) {
    const std::string key = key_of("list", each);
    const auto text = co_await begun->get(key);
    if (!text.has_value()) co_return told.abort(ledger.now());
    told.read(key, numbers_of(*text));
    if (writes && draw.chance(1, 2)) continue;
    const std::int64_t value = ledger.new_value();
    told.append(key, value);
    begun->put(key, text->value_or("") + " " + std::to_string(value));
    writes = true;
  }
  const auto outcome = co_await begun->commit();
  ledger.end(told, *begun, outcome);
}

patina::Task<> write_or_read_two(Client& client, Ledger& ledger, patina::base::Random& draw) {
  isolation::Transaction told = ledger.history.begin(client.number(), ledger.now());
  auto begun = co_await subject::Transaction::begin(client.service, client.options);
  if (!begun.has_value()) co_return told.abort(ledger.now());
  const std::uint64_t first = draw.below(2);
  if (draw.chance(1, 2)) {
    const std::int64_t value = ledger.new_value();
    told.put(key_of("fork", first), value);
    begun->put(key_of("fork", first), std::to_string(value));
  } else {
    for (const std::uint64_t each : {first, 1 - first}) {
      const std::string key = key_of("fork", each);
      const auto text = co_await begun->get(key);
      if (!text.has_value()) co_return told.abort(ledger.now());
      told.get(key, *text ? std::optional<std::int64_t>(std::stoll(**text)) : std::nullopt);
    }
  }
  const auto outcome = co_await begun->commit();
  ledger.end(told, *begun, outcome);
}

patina::Task<Held> read_accounts(Client& client, Ledger& ledger,
                                 subject::Transaction& transaction) {
  const patina::mvcc::Range range("account", "accounu");
  const auto rows = co_await transaction.scan(range);
  if (!rows.has_value()) co_return std::nullopt;
  std::vector<std::int64_t> held;
  std::string text;
  std::int64_t sum = 0;
  for (const patina::mvcc::Pair& row : *rows) {
    // A buggy client that ignores a lock may read an empty value. That value counts as 0, so that
    // the check of the sum below reports the bug.
    sum += held.emplace_back(row.value.empty() ? 0 : std::stoll(row.value));
    text += " " + row.key + "=" + row.value;
  }
  if (sum != money) ledger.suspect_writers("accounts");
  ledger.expect(sum == money && held.size() == accounts, "client.constant-sum",
                "client " + std::to_string(client.number()) + " reads " + std::to_string(sum) +
                    " in all accounts, in its transaction of " + moment_of(transaction.start()) +
                    ":" + text);
  co_return held;
}

patina::Task<> move_money(Client& client, Ledger& ledger, patina::base::Random& draw) {
  auto begun = co_await subject::Transaction::begin(client.service, client.options);
  if (!begun.has_value()) co_return;
  const auto held = co_await read_accounts(client, ledger, *begun);
  if (!held || held->size() != accounts) co_return;
  const std::uint64_t from = draw.below(accounts),
                      to = (from + 1 + draw.below(accounts - 1)) % accounts;
  begun->put(key_of("account", from), std::to_string((*held)[from] - 1));
  begun->put(key_of("account", to), std::to_string((*held)[to] + 1));
  ledger.writes("accounts", *begun);
  const auto outcome = co_await begun->commit();
  ledger.note(outcome, *begun);
}

patina::Task<> open_bank(Client& client, Ledger& ledger) {
  auto begun = co_await subject::Transaction::begin(client.service, client.options);
  for (std::uint64_t i = 0; i < accounts; ++i) begun->put(key_of("account", i), "100");
  const auto outcome = co_await begun->commit();
  ledger.expect(outcome.kind == Ledger::Outcome::committed, "client.progress",
                "the bank could not be opened");
}

patina::Task<> take_seat(Client& client, Ledger& ledger, patina::base::Random& draw) {
  auto begun = co_await subject::Transaction::begin(client.service, client.options);
  if (!begun.has_value()) co_return;
  const std::string seat = key_of("seat", ledger.owners().size() + draw.below(2));
  const auto owner = co_await begun->get(seat);
  if (!owner.has_value() || owner->has_value()) co_return;
  begun->put(seat, std::to_string(client.number()));
  ledger.writes(seat, *begun);
  const auto outcome = co_await begun->commit();
  ledger.note(outcome, *begun);
  if (outcome.kind == Ledger::Outcome::committed) ledger.claims(client.number(), seat);
}

patina::Task<> count_on(Client& client, Ledger& ledger, patina::base::Random&) {
  const std::int64_t least = ledger.highest_count();
  auto begun = co_await subject::Transaction::begin(client.service, client.options);
  if (!begun.has_value()) co_return;
  const auto text = co_await begun->get("counter");
  if (!text.has_value()) co_return;
  const std::int64_t value = std::stoll(text->value_or("0"));
  if (value < least) ledger.suspect_writers("count " + std::to_string(least));
  ledger.expect(value >= least, "client.snapshot",
                "client " + std::to_string(client.number()) + " reads " + std::to_string(value) +
                    " after somebody was told that they have counted to " + std::to_string(least));
  begun->put("counter", std::to_string(value + 1));
  ledger.writes("count " + std::to_string(value + 1), *begun);
  const auto outcome = co_await begun->commit();
  ledger.note(outcome, *begun);
  if (outcome.kind == Ledger::Outcome::committed) ledger.counts(client.number(), value + 1);
}

Life Lives::life() {
  return [this](Client& client) { return live(client); };
}

patina::Task<> Lives::live(Client& client) {
  using Kind = patina::Task<> (*)(Client&, Ledger&, patina::base::Random&);
  static constexpr Kind kinds[] = {append_to_lists, append_to_lists, write_or_read_two,
                                   move_money,      take_seat,       count_on};
  const std::string name = "client/" + std::to_string(client.id);
  while (!ledger_.is_over) {
    const std::uint64_t nth = ++begun_[client.id];
    patina::base::Random draw = run_.world().stream(name + "/" + std::to_string(nth));
    const Kind kind = kinds[draw.below(std::size(kinds))];
    if (run_.allows(name, nth)) co_await kind(client, ledger_, draw);
    co_await patina::sleep_for(std::chrono::milliseconds(draw.between(1, 10)));
  }
}

}  // namespace testkit::mvcc
