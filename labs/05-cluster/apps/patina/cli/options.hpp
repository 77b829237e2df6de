// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The options of the program's commands, from flags, the environment or a file, and its exit codes.
// Thread rule: value types.
#pragma once

#include <server/net/tls.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace patina::app {

enum ExitCode : int {
  exit_done = 0,
  exit_failed = 1,  // the cluster said no: a conflict, or there is no such key
  exit_usage = 2,
  exit_port = 3,         // a port is taken
  exit_data = 4,         // the data folder is in use, of another node, or damaged
  exit_disk = 5,         // the disk is full, or fails
  exit_unreachable = 6,  // no node answers, or too few
  exit_undone = 7,       // a task that the node needs is still to do
  exit_limit = 8,        // the system denies the node memory, threads or CPU time
};

struct GuardOptions {
  access::CredentialFiles tls;  // none: no TLS
  std::string password_file;    // what clients have to say; empty: nothing
};

struct CertifyOptions {
  std::string cluster = "patina";
  std::vector<std::uint64_t> nodes = {1, 2, 3};
  std::vector<std::string> clients = {"client"};
  std::string folder;
  std::vector<std::string> hosts;  // by which clients reach the nodes, besides loopback
  bool renews = false;             // signs the folder's certificates again, and makes no new one
};

struct NodeOptions {
  std::uint64_t id = 0;
  std::string listen;              // HOST:PORT for the other nodes
  std::string redis = "127.0.0.1:6381";  // HOST:PORT for clients
  std::string http = "127.0.0.1:0";      // for browsers and Prometheus; port 0: a free one
  std::vector<std::string> peers;  // ID=HOST:PORT, this node too
  std::string data;
  std::string cluster = "patina";
  GuardOptions guards;
  std::uint64_t slow_ms = 100;  // requests from so long on are told in the log
  bool is_log_json = false;
  bool has_leases = false;       // answers reads by lease (5j)
  std::string reads = "leader";  // or "here": who answers reads of clients here
  std::size_t replicas = 0;      // of each region, moved where they are needed; 0: none moves (5h)
  std::uint64_t dead_after_s = 300;  // a node that says nothing for so long is replaced
  std::size_t drill = 0;  // what makes it slow on purpose (drill.hpp); 0: nothing
  bool joins = false;     // enters a running cluster under a new id
  std::uint64_t keep_versions_s = 600;  // garbage collection keeps old versions for so long
  std::uint64_t memory_mib = 256;       // the node's memory budget
  std::string zone;                     // its failure domain (5i); empty: it has none
  std::string preferred_zone;           // where leaders belong
  std::vector<std::string> delays;      // ID=MS: frames to that node are held back for so long
};

struct TopOptions {
  std::vector<std::uint16_t> pages = {8181, 8182, 8183};  // HTTP ports of nodes on this machine
  bool why = false;                                       // take profiles, and name the function
};

struct ClientOptions {
  std::string server = "127.0.0.1:6381";
  GuardOptions guards;
  std::string cluster;  // that the node has to be in; empty: any
};

struct BackupOptions {  // also of a restore
  std::string file;
  std::vector<std::string> servers = {"127.0.0.1:6381"};
  ClientOptions client;    // but for its server
  bool is_forced = false;  // a backup may replace a file that is none
};

struct WaitOptions {
  std::vector<std::string> servers = {"127.0.0.1:6381"};
  ClientOptions client;         // but for its server
  std::uint32_t timeout_s = 0;  // 0: there is none
};

struct DemoOptions {
  std::string keep;    // a folder; empty: a temporary one
  std::string script;  // a file of commands; empty: standard input
  bool has_zones = false;  // six nodes in three zones
};

int run_node(const NodeOptions& options);  // until SIGTERM, SIGINT or SIGHUP
int run_certify(const CertifyOptions& options);
int run_demo(const DemoOptions& options);
int run_backup(const BackupOptions& options);
int run_restore(const BackupOptions& options);
int run_verify(const std::string& path);
int run_wait(const WaitOptions& options);
int run_client(const ClientOptions& options, const std::vector<std::string>& words);

}  // namespace patina::app
