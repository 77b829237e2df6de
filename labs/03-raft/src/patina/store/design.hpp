// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 3k: design a replicated key-value store for 3 or 5 nodes. host.hpp is your interface.
//
// Safety. Get, put and compare-and-set (cas) are linearizable, whatever fails, and however long a
// message or a timer takes. Every key begins with the empty value.
//
// Faults. Messages between nodes are lost, duplicated, delayed and reordered, but never changed.
// Nodes pause. Any or all of them crash, and restart with what they have synced.
//
// Clients. Each client has one outstanding request, which it may send to any node. A client's
// messages may be lost or delayed, but are never duplicated. After 500 ms without a reply, the
// client moves on to the next node. If the request was a get or a put, the client abandons it; the
// request may still take effect, at most once. If it was a cas, the client repeats it with the same
// id until a reply arrives. The cas must take effect once, and every reply must report that
// outcome.
//
// Progress. Suppose that faults have stopped, a majority of the nodes is up and connected, and
// messages take at most 10 ms. Then every client must complete five requests within 10 s.
//
// Budgets. Three nodes serve 16 busy clients without faults, on 16 keys. A message takes 1 to 2 ms,
// and a sync 2 ms. After a warm-up, the whole cluster spends per completed request at most
// 1.8 messages between nodes, 1,200 bytes in these messages and disk writes, and 1.3 syncs.
// The p99 latency is at most 33 ms.
//
// Nodes share no memory. Use no other task's code, and no real files, clocks or threads. You may
// add headers, but no .cpp files.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/store/host.hpp>
#include <patina/store/journal.hpp>
#include <patina/store/wire.hpp>

#include <map>
#include <set>
#include <utility>
#include <vector>

namespace patina::store {

// Your design goes here.

// Called whenever a node starts or restarts. `host` outlives the Server.
inline std::unique_ptr<Server> start_server(Host& host) {
  not_implemented("3k", "return a Server of your own design");
}

}  // namespace patina::store
