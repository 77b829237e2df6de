// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What clients do in a campaign, each kind of transaction with a rule of its own.
//
//   append_to_lists    reads two lists, and appends to one or both (Elle's list-append)
//   move_money         the sum of all accounts is the same in every transaction (bank)
//   take_seat          of all who find a seat free, one has it in the end (unique insert)
//   count_on           nobody counts to a number to which another one has counted (monotonic)
//   write_or_read_two  writers of one register each, and readers of both (long fork)
//   live(ledger)       a client's life: one of them after the other, drawn from the seed
//
// Interface: the functions are Tasks of a Client, which note in the Ledger what they were told.
// Which transaction a client makes as its nth follows from n alone. So a shrunk run may leave out
// any of them.
// Is compiled only into test programs. Thread rule: one thread.
#pragma once

#include <testkit/mvcc/client_world.hpp>
#include <testkit/mvcc/ledger.hpp>
#include <testkit/mvcc/subject.hpp>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

namespace testkit::mvcc {

// Few keys, so that clients are in each other's way.
inline constexpr std::uint64_t lists = 3, accounts = 3;
inline constexpr std::int64_t money = 100 * accounts;

std::string key_of(const char* kind, std::uint64_t number);

std::vector<std::int64_t> numbers_of(const std::optional<std::string>& text);

patina::Task<> append_to_lists(Client& client, Ledger& ledger, patina::base::Random& draw);

patina::Task<> write_or_read_two(Client& client, Ledger& ledger, patina::base::Random& draw);

// What a transaction reads in all accounts; none: it could not.
using Held = std::optional<std::vector<std::int64_t>>;

patina::Task<Held> read_accounts(Client& client, Ledger& ledger, subject::Transaction& transaction);

patina::Task<> move_money(Client& client, Ledger& ledger, patina::base::Random& draw);

patina::Task<> open_bank(Client& client, Ledger& ledger);

patina::Task<> take_seat(Client& client, Ledger& ledger, patina::base::Random& draw);

patina::Task<> count_on(Client& client, Ledger& ledger, patina::base::Random&);

// A client begins anew after each crash, and goes on with its next transaction.
class Lives {
 public:
  Lives(sim::Run& run, Ledger& ledger) : run_(run), ledger_(ledger) {}

  Life life();

 private:
  patina::Task<> live(Client& client);

  sim::Run& run_;
  Ledger& ledger_;
  std::map<sim::ActorId, std::uint64_t> begun_;  // transactions of each client, over all its lives
};

}  // namespace testkit::mvcc
