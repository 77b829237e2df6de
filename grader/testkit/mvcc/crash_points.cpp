// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/crash_points.hpp>

namespace testkit::mvcc {

CrashPoint::CrashPoint(sim::Run& run, const OpenStore& open, Victim victim)
    : victim_(victim),
      ledger_(run),
      world_(run, open, options_for(victim)),
      clients_{world_.add_client(), world_.add_client()} {
  const sim::ActorId owner = world_.add_client();
  world_.does(owner, [&](Client& client) { return open_bank(client, ledger_); });
}

bool CrashPoint::play(CrashAt at, std::uint64_t nth) {
  const bool is_store = victim_ >= Victim::store;
  const sim::ActorId id = is_store ? world_.store() : clients_[static_cast<std::size_t>(victim_)];
  sim::World& world = world_.world();
  if (at == CrashAt::write) world.crash_at_write(id, nth);
  if (at == CrashAt::sync) world.crash_at_sync(id, nth);
  const auto first = std::make_shared<bool>(false), second = std::make_shared<bool>(false);
  begin(clients_[0], 1, first);
  begin(clients_[1], 2, second);
  const auto is_over = [&] { return (*first && *second) || !world.is_up(id); };
  // The wait has a time limit, because a stuck client writes nothing and so would never reach the
  // crash point.
  std::uint64_t events = 0;
  const auto is_due = [&] { return is_over() || (at == CrashAt::event && ++events >= nth); };
  testkit::check(world.run_until(is_due, 60s), "client.progress",
                 "the transactions of two clients end within a minute if nothing fails");
  world.crash_at_write(id, 0);  // cancels the planned crash, if it has not happened yet
  world.crash_at_sync(id, 0);
  if (*first && *second) return false;
  testkit::step(std::string(name_of(victim_)) + " crashes");
  world.crash(id);
  if (victim_ == Victim::lonely_store) {
    for (const sim::ActorId client : clients_) world.cut(id, client);
    world.run_for(130ms);
    world.heal();
  }
  if (is_store) world.restart(id);
  world.run_for(15s);
  return true;
}

void CrashPoint::judge() {
  const sim::ActorId auditor = world_.add_client();
  testkit::check(world_.does(auditor, [&](Client& client) { return audit(client, ledger_); }),
                 "client.progress", "no lock is left that nobody can resolve");
  ledger_.judge();
  testkit::check(world_.locks() == 0, "client.progress", "no lock is left");
}

ClientWorldOptions CrashPoint::options_for(Victim victim) {
  ClientWorldOptions options;
  if (victim == Victim::lonely_store) options.patience = options.answer = 50ms;
  return options;
}

void CrashPoint::begin(sim::ActorId id, std::uint64_t seed,
                       const std::shared_ptr<bool>& has_ended) {
  const auto work = [this, seed](Client& client) { return work_as(client, seed); };
  world_.begins(id, work, has_ended);
}

patina::Task<> CrashPoint::work_as(Client& client, std::uint64_t seed) {
  patina::base::Random draw(seed);
  co_await append_to_lists(client, ledger_, draw);
  co_await move_money(client, ledger_, draw);
}

std::uint64_t crash_everywhere(const OpenStore& open, Victim victim, CrashAt at) {
  std::uint64_t points = 0;
  for (bool has_crashed = true; has_crashed && points < 1000; points += has_crashed ? 1 : 0) {
    const auto result = sim::simulate([&, nth = points + 1](sim::Run& run) {
      run.tell("crash at", std::to_string(nth));
      CrashPoint point(run, open, victim);
      has_crashed = point.play(at, nth);
      point.judge();
    });
    if (result.has_failed) break;
  }
  return points;
}

}  // namespace testkit::mvcc
