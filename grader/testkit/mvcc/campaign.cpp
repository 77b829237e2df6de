// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/campaign.hpp>

namespace testkit::mvcc {

patina::Task<> audit(Client& client, Ledger& ledger) {
  client.options.patience = 10s;
  isolation::Transaction told = ledger.history.begin(client.number(), ledger.now());
  auto begun = co_await subject::Transaction::begin(client.service, client.options);
  const patina::mvcc::Range everything;
  const auto rows = co_await begun->scan(everything);
  std::map<std::string, std::string> values;
  if (!rows.has_value())
    co_return ledger.broken("client.progress",
                            "a client that was alone could not read: " + rows.error().why);
  for (const patina::mvcc::Pair& row : *rows) values[row.key] = row.value;
  for (std::uint64_t i = 0; i < lists; ++i) {
    const std::string key = key_of("list", i);
    told.read(key, numbers_of(values[key]));
  }
  for (const auto& [seat, owner] : ledger.owners())
    ledger.expect(values[seat] == std::to_string(owner), "client.no-lost-update",
                  "client " + std::to_string(owner) + " was told that " + seat +
                      " is its own, and it is of \"" + values[seat] + "\"");
  const std::int64_t count = values["counter"].empty() ? 0 : std::stoll(values["counter"]);
  ledger.expect(count >= ledger.highest_count(), "client.no-lost-update",
                "somebody was told that they have counted to " +
                    std::to_string(ledger.highest_count()) + ", and the counter stands at " +
                    std::to_string(count));
  static_cast<void>(co_await read_accounts(client, ledger, *begun));
  told.start_timestamp(begun->start().value());
  told.commit(ledger.now());
  for (const auto& [key, value] : values) begun->put(key, value);
  const auto outcome = co_await begun->commit();
  ledger.expect(outcome.kind == Ledger::Outcome::committed, "client.progress",
                "a client that was alone could not write every key");
}

ClientWorldOptions draw_clients(sim::Run& run, ClientWorldOptions options) {
  patina::base::Random random = patina::base::Random::stream(run.seed(), "clients");
  if (random.chance(2, 3)) options.ttl = 60ms;
  if (random.chance(1, 2)) options.patience = options.answer = 30ms;
  options.repeats = random.chance(1, 2);
  run.tell("time to live", std::to_string(options.ttl.count()) + "ms");
  run.tell("patience", std::to_string(options.patience.count()) + "ms");
  run.tell("repeated requests", options.repeats ? "yes" : "no");
  return options;
}

void campaign(sim::Run& run, OpenStore open, const CampaignOptions& options) {
  Ledger ledger(run);
  Lives lives(run, ledger);
  ClientWorld world(run, std::move(open), draw_clients(run, options.world));
  const sim::ActorId auditor = world.add_client();
  testkit::step("one client opens the bank");
  testkit::check(world.does(auditor, [&](Client& client) { return open_bank(client, ledger); }),
                 "client.progress", "the first transaction comes to its end");
  sim::Actors actors{world.store()};
  for (int i = 0; i < options.clients; ++i) actors.push_back(world.add_client(lives.life()));

  sim::SwarmLimits limits;
  limits.safety = options.safety;
  limits.pace = 25ms;
  sim::Swarm swarm = sim::draw_swarm(run.seed(), limits);
  for (const auto& [name, value] : swarm.drawn) run.tell(name, value);
  // In half of the runs, some messages are slow, so that one key of a transaction is locked long
  // before the other.
  if (patina::base::Random::stream(run.seed(), "slowness").chance(1, 2)) {
    swarm.network.slow_per_million = 150'000;
    swarm.network.slow_delay = 40ms;
    run.tell("slow messages", "15%");
    run.tell("slow by", "40ms");
  }
  sim::Nemesis nemesis(run.world(), swarm, actors);
  testkit::step("clients run transactions while faults happen");
  nemesis.begin();
  run.world().run_for(options.safety);
  testkit::step("the faults end; the clients go on, and the bank is audited");
  nemesis.heal();

  const std::uint64_t before = ledger.committed;
  const std::uint64_t since = run.world().events();
  run.world().run_for(options.calm);
  if (ledger.committed == before)
    run.fail_in_vain("client.progress",
                     "expected: clients finish transactions again once there are no more faults",
                     since);
  ledger.is_over = true;
  run.world().run_for(10s);
  testkit::check(world.does(auditor, [&](Client& client) { return audit(client, ledger); }),
                 "client.progress", "no lock is left that nobody can resolve");
  ledger.judge();
  testkit::check(world.locks() == 0, "client.progress", "no lock is left");
}

}  // namespace testkit::mvcc
