// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Load: clients that read lists and add numbers to them, in transactions, and write down all that
// they did and were told.
//
// Interface:
//   list_name(page, number)        each page has `lists` lists, and some registers
//   divide_lists(ports)            cuts them into four regions, so that most transactions need more
//                                  than one; false: for a minute no node did so
//   Load load(ports, shape)        begins at once
//   load.turn_page()               from now on the clients use new lists. Gives the old ones'
//                                  histories, each with a last transaction that reads them all;
//                                  nothing: for a minute nobody could read them, or write them
//   load.find_loss()               reads the old pages again: what is gone since; empty: nothing
//   load.counts()                  how many transactions ended how
// Each history is short, so that it can be judged while the next one grows: the clients leave a
// full page by themselves. Thread rule: one thread. Each client has a thread of its own.
#pragma once

#include "connection.hpp"

#include <patina/base/random.hpp>
#include <server/resp/client_transaction.hpp>
#include <testkit/check/isolation_history.hpp>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

namespace patina::chaos {

inline constexpr std::uint64_t lists = 12;
std::string list_name(int page, std::uint64_t number);
bool divide_lists(const ClientPorts& ports);

struct LoadShape {
  int clients = 8;
  // Blind writes that overlap, and a history that tells when BEGIN returned and COMMIT was sent.
  bool checks_real_time = true;
  // Some transactions stay open for longer than the nodes keep old versions.
  bool has_long_readers = true;
};

struct Counts {
  std::uint64_t committed = 0;
  std::uint64_t conflicts = 0;
  std::uint64_t undetermined = 0;              // no answer came to COMMIT
  std::uint64_t given_up = 0;                  // no node answered before COMMIT
  std::uint64_t blind_writes = 0;              // that have committed
  std::uint64_t long_readers = 0;              // that have read to their end
  std::chrono::milliseconds longest_pause{0};  // between two commits, of all clients
};

class Load {
 public:
  Load(const ClientPorts& ports, const LoadShape& shape);
  Load(const Load&) = delete;
  Load& operator=(const Load&) = delete;
  ~Load();

  std::optional<std::vector<testkit::isolation::IsolationHistory>> turn_page();
  std::string find_loss() const;
  Counts counts() const;

 private:
  using Record = testkit::isolation::TransactionRecord;
  // What a key held when its page was closed. A transaction without an answer may commit later.
  struct Closed {
    testkit::isolation::Operation read;
    std::vector<testkit::isolation::Value> late;  // of a register
  };

  void work(std::uint32_t client);
  bool add_and_read(resp::ClientTransaction& transaction, int page, base::Random& random,
                    Record& record);
  bool write_blindly(resp::ClientTransaction& transaction, int page, base::Random& random,
                     Record& record);
  bool read_slowly(resp::ClientTransaction& transaction, int page, Record& record);
  void keep(int page, Record record);
  std::optional<testkit::isolation::IsolationHistory> close_page(int page);
  std::uint64_t tick() { return ++ticks_; }

  const ClientPorts& ports_;
  const LoadShape shape_;
  int first_open_page_ = 1;
  std::map<std::string, Closed> closed_;  // by key
  std::atomic<bool> is_over_{false};
  std::atomic<std::uint64_t> ticks_{0};
  std::atomic<std::int64_t> values_{0};
  mutable std::mutex mutex_;  // of what follows, up to the threads
  int page_ = 1;
  std::map<std::uint32_t, int> busy_;  // on which page each client works
  std::map<int, std::vector<Record>> records_;
  Counts counts_;
  std::chrono::steady_clock::time_point last_commit_ = std::chrono::steady_clock::now();
  std::vector<std::thread> threads_;
};

}  // namespace patina::chaos
