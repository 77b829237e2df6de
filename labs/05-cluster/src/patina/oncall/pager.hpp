// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 5k: you are on call for a ticket shop that runs on a cluster of three nodes.
//
// The last release added the five layers in this folder to each node:
//
//   customers > Transaction > CommitRetry > ReadCache > HedgedReads > the cluster
//   the node's storage > SyncFilter > DiskRetry > the disk
//
// Each layer has delivered the improvement that it was added for (its "gain"), but there have been
// three incidents since the release. Their causes are in these layers. Change whatever you like in
// the layers, except the classes' names and constructors.
//
// Contract: each layer keeps the contract of the interface that it implements. It also keeps its
// gain, which is stated at the top of its file. A layer knows nothing about the shop's keys and
// values.
// Thread rule: one thread.
#pragma once

#include <patina/base/not_implemented.hpp>

namespace patina::oncall {

// Each test calls this first. It does not need to do anything.
inline void take_the_pager() {
  not_implemented("5k", "delete this line, and the first complaint comes in");
}

}  // namespace patina::oncall
