// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The clients of task 3k. They retry as its contract says, and record what they see.
// Thread rule: one thread.
#pragma once

#include <testkit/check/kv_history.hpp>
#include <testkit/sim/run.hpp>

#include <map>
#include <set>

namespace testkit::store {

struct Workload {
  bool has_cas = false;
  std::uint32_t clients = 4;
  std::uint32_t keys = 2;   // how many keys are in use at a time
  std::uint32_t nodes = 0;  // 0: the seed chooses 3 or 5
  // Keys and values may be empty or hard to encode, values repeat, and ids have large gaps.
  bool is_unusual = false;
};

inline constexpr Workload get_and_put{.has_cas = false};
inline constexpr Workload with_cas{.has_cas = true};
inline constexpr Workload unusual_get_and_put{.has_cas = false, .is_unusual = true};
inline constexpr Workload unusual_with_cas{.has_cas = true, .is_unusual = true};

// What the clients of a run share.
struct Clients {
  Workload workload;
  bool is_busy = false;  // clients neither pause between requests nor switch nodes voluntarily
  // How many requests each client still has to complete. Shrinking never removes these requests.
  std::map<std::uint64_t, std::uint32_t> owed = {};
  std::set<std::uint64_t> written_keys = {};
  std::vector<std::uint64_t> keys_to_audit = {};  // the clients read each of them once
  linearizable::KvHistory history = {};
  // The last value seen for each key. A compare-and-swap (cas) uses it as the expected value.
  std::map<std::string, std::string> last_seen = {};
  // The node that replied to a client last. If the store has a leader, this is taken to be it.
  sim::ActorId last_replier = 1;
  std::vector<sim::Duration> latencies = {};              // time until each reply or timeout
  std::map<std::uint64_t, std::uint64_t> completed = {};  // the number of requests, for each client
};

std::unique_ptr<sim::Actor> make_store_client(sim::Process& process, sim::Run& run, Clients& all);

}  // namespace testkit::store
