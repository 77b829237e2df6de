// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/schedule.hpp>

#include <testkit/rule.hpp>

namespace testkit::mvcc {

Schedule::Schedule(sim::Run& run, OpenStore open, Interruption interruption)
    : ledger_(run), world_(run, std::move(open)), interruption_(interruption) {
  const std::vector<Step> first = {{9, "put x 10"}, {9, "put y 20"}, {9, "commit", "committed"}};
  for (const Step& step : first) take(step);
}

void Schedule::play(const std::vector<Step>& steps) {
  for (const Step& step : steps) note_key(step.does);
  for (std::size_t i = 0; i < steps.size(); ++i) {
    if (i == interruption_.before) interrupt();
    const Step& step = steps[i];
    testkit::step("transaction " + std::to_string(step.transaction) + ": " + step.does);
    const std::string told = take(step);
    const bool is_exact = interruption_.who <= Interruption::store && !step.told.empty();
    if (!is_exact) continue;
    const RuleScope scope(step.told == "committed"  ? "client.progress"
                          : step.told == "conflict" ? "client.no-lost-update"
                                                    : "client.snapshot");
    CHECK(told == step.told);
  }
}

void Schedule::judge() {
  take({8, "scan"});
  take({8, "commit"});
  ledger_.judge();
}

void Schedule::interrupt() {
  if (interruption_.who == Interruption::nobody) return;
  const bool is_store = interruption_.who == Interruption::store;
  testkit::step(is_store ? "the store crashes and comes back" : "a client crashes");
  if (is_store) {
    world_.world().crash(world_.store());
    return world_.world().restart(world_.store());
  }
  Session& session = sessions_[interruption_.who];
  if (session.client != 0) world_.world().crash(session.client);
  session.is_dead = true;
}

std::string Schedule::take(const Step& step) {
  Session& session = sessions_[step.transaction];
  if (session.is_dead) return "";
  if (session.client == 0) session.client = world_.add_client();
  std::string told;
  const bool has_ended = world_.does(
      session.client, [&](Client& client) { return take_in(client, session, step.does, told); });
  testkit::check(has_ended, "client.progress", "a step of a transaction comes to its end");
  return told;
}

patina::Task<> Schedule::take_in(Client& client, Session& session, std::string does,
                                 std::string& told) {
  if (!session.transaction) {
    auto begun = co_await subject::Transaction::begin(client.service, client.options);
    session.transaction.emplace(std::move(*begun));
    session.noted = ledger_.history.begin(client.number(), ledger_.now());
  }
  std::istringstream words(does);
  std::string verb, key, value;
  words >> verb >> key >> value;
  if (verb == "get") co_await get(session, key, told);
  if (verb == "put") put(session, key, value);
  if (verb == "scan") co_await scan(session, told);
  if (verb == "turn") co_await turn(session, key, value);
  if (verb == "rollback") session.transaction->rollback(), session.noted->abort(ledger_.now());
  if (verb == "commit") co_await commit(session, told);
}

patina::Task<> Schedule::get(Session& session, std::string key, std::string& told) {
  const auto value = co_await session.transaction->get(key);
  if (!value.has_value()) {
    told = "unreachable";
    co_return;
  }
  told = value->value_or("none");
  note_read(session, key, *value);
}

void Schedule::note_key(const std::string& does) {
  std::istringstream words(does);
  std::string verb, key;
  words >> verb >> key;
  if (verb == "put") keys_.insert(key);
}

void Schedule::put(Session& session, const std::string& key, const std::string& value) {
  session.transaction->put(key, value);
  session.noted->put(key, std::stoll(value));
}

patina::Task<> Schedule::scan(Session& session, std::string& told) {
  const patina::mvcc::Range everything;
  const auto rows = co_await session.transaction->scan(everything);
  if (!rows.has_value()) {
    told = "unreachable";
    co_return;
  }
  std::map<std::string, std::string> values;
  for (const patina::mvcc::Pair& row : *rows) {
    values.emplace(row.key, row.value);
    told += (told.empty() ? "" : " ") + row.key + "=" + row.value;
  }
  for (const std::string& key : keys_) {
    const auto found = values.find(key);
    const bool is_there = found != values.end();
    note_read(session, key, is_there ? std::optional(found->second) : std::nullopt);
  }
}

patina::Task<> Schedule::turn(Session& session, std::string from, std::string to) {
  std::string told;
  co_await scan(session, told);
  std::istringstream rows(told);
  for (std::string row; rows >> row;)
    if (row.substr(row.find('=') + 1) == from) put(session, row.substr(0, row.find('=')), to);
}

void Schedule::note_read(Session& session, const std::string& key,
                         const std::optional<std::string>& value) {
  session.noted->get(key, value ? std::optional<std::int64_t>(std::stoll(*value)) : std::nullopt);
}

patina::Task<> Schedule::commit(Session& session, std::string& told) {
  const auto outcome = co_await session.transaction->commit();
  static constexpr const char* words[] = {"committed", "conflict", "undetermined"};
  told = words[outcome.kind];
  ledger_.end(*session.noted, *session.transaction, outcome);
}

void play_everywhere(const OpenStore& open, const std::vector<Step>& steps) {
  std::set<int> who = {Interruption::store};
  for (const Step& step : steps) who.insert(step.transaction);
  const auto play = [&](const Interruption& interruption) {
    return !sim::simulate([&](sim::Run& run) {
              Schedule schedule(run, open, interruption);
              schedule.play(steps);
              schedule.judge();
            }).has_failed;
  };
  if (!play({})) return;
  for (const int each : who)
    for (std::size_t i = 0; i < steps.size(); ++i)
      if (!play({each, i})) return;
}

}  // namespace testkit::mvcc
