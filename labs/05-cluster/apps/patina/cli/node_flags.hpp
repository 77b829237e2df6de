// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The flags of `patina node`. Each of them may also come from the environment, or from a file
// (--config).
//
// Interface:
//   add_node(app, options)               adds the verb, whose flags fill `options`
//   add_guards(verb, options, password)  the flags against strangers, which clients have, too;
//                                        `password` says what the password's file is for
// Thread rule: one thread.
#pragma once

#include "node/drill.hpp"
#include "options.hpp"

#include <server/common/zoning.hpp>

#include <CLI/CLI.hpp>

#include <cstddef>
#include <string>

namespace patina::app {

inline void add_guards(CLI::App& verb, GuardOptions& options, const std::string& password) {
  verb.add_option("--cert", options.tls.certificate, "own certificate, for TLS (patina certify)")
      ->envname("PATINA_CERT");
  verb.add_option("--key", options.tls.key, "the key of that certificate")->envname("PATINA_KEY");
  verb.add_option("--authority", options.tls.authority,
                  "the CA certificate that has signed those of all nodes and clients")
      ->envname("PATINA_AUTHORITY");
  verb.add_option("--password-file", options.password_file, password)
      ->envname("PATINA_PASSWORD_FILE");
}

inline void add_limits(CLI::App& node, NodeOptions& options) {
  node.add_option("--keep-versions", options.keep_versions_s,
                   "garbage collection keeps old versions for so many seconds")
      ->check(CLI::Range(1, 1'000'000'000))
      ->capture_default_str()
      ->envname("PATINA_KEEP_VERSIONS");
  node.add_option("--memory", options.memory_mib, "the node's memory budget in MiB")
      ->check(CLI::Range(256, 1 << 20))
      ->capture_default_str()
      ->envname("PATINA_MEMORY");
}

inline void add_placement(CLI::App& node, NodeOptions& options) {
  const auto check_zone = [](const std::string& name) -> std::string {
    if (cluster::is_zone_name(name)) return {};
    return "a zone's name is 1 to 63 letters, digits, dots, dashes and underscores";
  };
  node.add_option("--replicas", options.replicas,
                  "replication factor; turns on replica scheduling. Without it or --zone, every "
                  "node holds every region")
      ->check(CLI::Range(1, 7))
      ->envname("PATINA_REPLICAS");
  CLI::Option* const zone =
      node.add_option("--zone", options.zone,
                      "this node's failure domain. Replicas are spread over the zones: 3 of each "
                      "region, or --replicas")
          ->check(check_zone)
          ->envname("PATINA_ZONE");
  node.add_option("--prefer-zone", options.preferred_zone, "the zone where leaders belong")
      ->check(check_zone)
      ->needs(zone)
      ->envname("PATINA_PREFER_ZONE");
  const CLI::Option* const dead_after =
      node.add_option("--dead-after", options.dead_after_s,
                      "with --replicas or --zone: seconds of silence before a node's replicas are "
                      "replaced")
          ->check(CLI::Range(5, 1'000'000))
          ->capture_default_str()
          ->envname("PATINA_DEAD_AFTER");
  node.add_option("--delay", options.delays,
                  "to try out distances: delay what is sent to these nodes, in ms: 2=5,3=15")
      ->delimiter(',')
      ->envname("PATINA_DELAY");
  node.callback([&options, dead_after] {
    if (dead_after->count() > 0 && options.replicas == 0 && options.zone.empty())
      throw CLI::RequiresError("--dead-after", "--replicas or --zone");
  });
}

inline void add_node(CLI::App& app, NodeOptions& options) {
  CLI::App* const node = app.add_subcommand("node", "Run one node of a cluster, until SIGTERM");
  node->add_option("--id", options.id, "this node's number, from 1")
      ->required()
      ->envname("PATINA_ID");
  node->add_option("--peers", options.peers, "all nodes, this one too: 1=127.0.0.1:7101 2=...")
      ->required()
      ->delimiter(',')
      ->envname("PATINA_PEERS");
  node->add_option("--data", options.data, "folder for this node's data, made if need be")
      ->required()
      ->envname("PATINA_DATA");
  node->add_flag("--join", options.joins,
                 "join a running cluster, with an empty folder and an id that it has never had")
      ->envname("PATINA_JOIN");
  add_limits(*node, options);
  node->add_option("--listen", options.listen, "where other nodes reach it; default: as in --peers")
      ->envname("PATINA_LISTEN");
  node->add_option("--redis", options.redis, "where clients reach it")
      ->default_str("127.0.0.1:6381")
      ->envname("PATINA_REDIS");
  node->add_option("--http", options.http,
                   "where browsers and Prometheus reach it, on loopback only; port 0: a free one, "
                   "which the log names")
      ->capture_default_str()
      ->envname("PATINA_HTTP");
  node->add_option("--slow", options.slow_ms, "log requests with at least this latency in ms")
      ->capture_default_str()
      ->envname("PATINA_SLOW");
  node->add_flag("--log-json", options.is_log_json, "write the log as JSON, an event a line")
      ->envname("PATINA_LOG_JSON");
  node->add_flag("--leases", options.has_leases,
                 "lease reads, without a round trip to the followers; needs bounded clock drift")
      ->envname("PATINA_LEASES");
  node->add_option("--reads", options.reads,
                   "leader reads, or follower reads from the replica on this node")
      ->check(CLI::IsMember({"leader", "here"}))
      ->capture_default_str()
      ->envname("PATINA_READS");
  add_placement(*node, options);
  node->add_option("--drill", options.drill, "be slow on purpose, for the demo's command slow")
      ->check(CLI::Range(std::size_t{0}, Drill::names.size()))
      ->group("");  // not in the help: it would give the answer away
  node->add_option("--cluster", options.cluster,
                   "the cluster's name: nodes of another one are refused")
      ->capture_default_str()
      ->envname("PATINA_CLUSTER");
  add_guards(*node, options.guards, "clients have to say the password in this file's first line");
  node->footer(
      "Example: patina node --id 1 --data data1 --redis 127.0.0.1:6381 "
      "--peers 1=127.0.0.1:7101,2=127.0.0.1:7102,3=127.0.0.1:7103");
}

}  // namespace patina::app
