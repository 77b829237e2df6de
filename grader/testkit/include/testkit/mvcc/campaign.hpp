// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A campaign: clients of a store work while they, the store, its disk and the network fail. Then
// all is healed, and everything must be in order.
//
//   simulate(sim::seeds(100), [](sim::Run& run) { campaign(run, direct_store()); });
//
// Phase one, safety: faults drawn from the seed (testkit/sim/swarm.hpp); clients do what
// workload.hpp says, and the ledger looks at what they are told. Locks live for a moment only, some
// clients are impatient, and requests come again late: so the dead are settled, outcomes stay
// unknown, and what was decided is asked for once more. Phase two, liveness: with all
// faults gone for good clients get something done again. At last one client reads and writes every
// key: what was acknowledged is there, and no lock is left that nobody can resolve.
// Is compiled only into test programs. Thread rule: one thread.
#pragma once

#include <testkit/mvcc/workload.hpp>
#include <testkit/sim/swarm.hpp>

#include <string>
#include <utility>
#include <vector>

namespace testkit::mvcc {

struct CampaignOptions {
  int clients = 6;
  ClientWorldOptions world;
  sim::Duration safety = 1s;
  sim::Duration calm = 500ms;  // the second phase
};

// Reads all that the others have left, and writes every key.
patina::Task<> audit(Client& client, Ledger& ledger);

// How clients are in this run: unlike the faults, this stays as it is in a shrunk one.
ClientWorldOptions draw_clients(sim::Run& run, ClientWorldOptions options);

void campaign(sim::Run& run, OpenStore open, const CampaignOptions& options = {});

}  // namespace testkit::mvcc
