// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Site: what a node shows over HTTP.
//
//   /                               a page with the regions, rates and slow requests, live
//   /metrics                        for Prometheus
//   /status, /regions               JSON
//   /slow                           the last slow requests, as the log tells them, newest first
//   /debug/txn/START_TS             what a transaction has left in this node's rows
//   /debug/audit                    do the rows and regions of this node keep their rules?
//   /debug/profile?seconds=5        a flame graph of this process; with &as=lines as text
//
// Every local user can read these pages. So on a node that has a password or TLS, no page shows a
// key, and /debug/ writes its findings to the log and shows only their number.
// Long answers look at some thousand rows at a time, and let others work in between.
// Lifetime: node, server, measures and offload outlive the tasks of answer().
// Thread rule: the executor's thread.
#pragma once

#include "node/measures.hpp"
#include "profiler.hpp"
#include "status_json.hpp"

#include <server/http/reply.hpp>
#include <server/http/request.hpp>
#include <server/net/guards.hpp>
#include <server/node/node.hpp>
#include <server/observability/rows_audit.hpp>
#include <server/resp/server.hpp>

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace patina::app {

class Site {
 public:
  Site(cluster::Node& node, const resp::Server& clients, const Measures& measures, Offload& offload,
       std::string data_folder)
      : node_(node),
        clients_(clients),
        measures_(measures),
        profiler_(offload),
        data_folder_(std::move(data_folder)) {}

  void guard(const access::Guards& guards, const Log& log);  // `log` must outlive the site
  Task<http::Reply> answer(http::Request request);

 private:
  using Look = std::function<seeing::RowsPage(const storage::View& view, const std::string& from)>;

  KeyDisplay key_display() const;
  http::Reply findings_reply(const std::string& head, const std::vector<std::string>& found) const;
  Task<http::Reply> all_regions();
  Task<std::vector<std::string>> look_through(Look look);
  Task<http::Reply> transaction(std::string number);
  Task<http::Reply> audit();
  Task<http::Reply> profile(http::Query query);

  cluster::Node& node_;
  const resp::Server& clients_;
  const Measures& measures_;
  Profiler profiler_;
  std::string data_folder_;
  const Log* private_log_ = nullptr;  // takes what names keys; null: the pages show keys
};

// Breaches of the rule that each key is in one region. has_all: and keys that are in none.
std::vector<std::string> audit_regions(std::vector<cluster::Region> regions, bool has_all);

}  // namespace patina::app
