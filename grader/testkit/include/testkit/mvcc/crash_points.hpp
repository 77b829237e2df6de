// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Two clients that are in each other's way, and a crash at every point in turn.
//
// Interface:
//   crash_everywhere(open_store, victim, at)   returns how many points there were
//   CrashAt::event       after each event: a message, a timer
//   CrashAt::write       in the middle of each write of the store's disk: a part of it may stay
//   CrashAt::sync        just before each sync
// The store comes back. A client does not: others find what it has left. Victim::lonely_store takes
// its last answers with it, and comes back when its clients have lost their patience: they do not
// learn what became of their transactions, and must not decide it themselves.
// Is compiled only into test programs. Thread rule: one thread.
#pragma once

#include <testkit/mvcc/campaign.hpp>

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace testkit::mvcc {

enum class Victim : std::uint8_t { first_client, second_client, store, lonely_store };
enum class CrashAt : std::uint8_t { event, write, sync };

inline std::string_view name_of(Victim victim) {
  static constexpr std::string_view names[] = {"the first client", "the second client", "the store",
                                               "the store, with its last answers,"};
  return names[static_cast<int>(victim)];
}

class CrashPoint {
 public:
  CrashPoint(sim::Run& run, const OpenStore& open, Victim victim);

  // returns false iff all was over before the nth point.
  bool play(CrashAt at, std::uint64_t nth);
  void judge();

 private:
  static ClientWorldOptions options_for(Victim victim);

  // Appends to two lists, and then moves money.
  void begin(sim::ActorId id, std::uint64_t seed, const std::shared_ptr<bool>& has_ended);
  patina::Task<> work_as(Client& client, std::uint64_t seed);

  const Victim victim_;
  Ledger ledger_;
  ClientWorld world_;
  sim::ActorId clients_[2];
};

std::uint64_t crash_everywhere(const OpenStore& open, Victim victim, CrashAt at);

}  // namespace testkit::mvcc
