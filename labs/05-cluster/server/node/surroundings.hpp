// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Surroundings: everything that a node of the cluster knows about its machine. In a real program,
// asio, POSIX files and threads implement it, and in a test the simulator does. The node is the
// same.
//
//   id          which node of the cluster this is
//   driver      time that passes, and waiting for it (patina/async/driver.hpp)
//   clock       the time of day, for timestamps and for the age of locks. It may jump
//   transport   frames to other nodes
//   files       the folder of this node's data
//   offload     syncs of the log, done elsewhere
//   background  long work, done elsewhere, that must not delay these syncs: flushes
// Thread rule: the executor's thread.
#pragma once

#include <patina/async/driver.hpp>
#include <patina/async/offload.hpp>
#include <patina/cluster/transport.hpp>
#include <patina/mvcc/time_of_day.hpp>
#include <patina/storage/file.hpp>

namespace patina::cluster {

struct Surroundings {
  NodeId id;
  Driver& driver;
  mvcc::TimeOfDay& clock;
  Transport& transport;
  storage::Directory& files;
  Offload& offload;
  Offload& background;
};

}  // namespace patina::cluster
