// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What `patina node` says about its flags before it opens anything. Nothing listens or connects
// here.
#include "guards.hpp"

#include <server/net/tests/authorities.hpp>

#include <catch2/catch.hpp>

#include <fstream>
#include <string>

using namespace patina;
using app::NodeOptions;

namespace {

// Node 1 of three, on one machine.
NodeOptions on_loopback() {
  NodeOptions options;
  options.id = 1;
  options.redis = "127.0.0.1:6381";
  options.http = "127.0.0.1:0";
  options.peers = {"1=127.0.0.1:7101", "2=127.0.0.1:7102", "3=127.0.0.1:7103"};
  return options;
}

// Why the node does not start; empty: it does.
std::string complaint(const NodeOptions& options) {
  cluster::NodeConfig config;
  config.id = cluster::NodeId{options.id};
  config.cluster = options.cluster;
  const auto guards = app::guards_of(options, config, app::read_peers(options.peers).value());
  return guards.has_value() ? "" : guards.error();
}

}  // namespace

TEST_CASE("A node that other machines could reach starts only with certificates and a password") {
  const Authority authority;
  NodeOptions options = on_loopback();
  CHECK(complaint(options) == "");
  SECTION("for its own port") { options.listen = "0.0.0.0:7101"; }
  SECTION("for another node") { options.peers[1] = "2=10.0.0.2:7102"; }
  SECTION("for clients") { options.redis = "10.0.0.1:6381"; }
  CHECK(complaint(options).find("need certificates: give --cert") != std::string::npos);
  options.guards.tls = authority.files("node 1 of patina");
  options.guards.password_file = authority.folder + "/password";
  std::ofstream(options.guards.password_file) << "sesame\n";
  CHECK(complaint(options) == "");
}

TEST_CASE("A node keeps its pages on loopback, whatever it has against strangers") {
  const Authority authority;
  NodeOptions options = on_loopback();
  options.http = "10.0.0.1:8181";
  options.guards.tls = authority.files("node 1 of patina");
  CHECK(complaint(options).find("it is on loopback only") != std::string::npos);
}

TEST_CASE("A node does not start with another node's certificate") {
  const Authority authority;
  NodeOptions options = on_loopback();
  options.guards.tls = authority.files("node 2 of patina");
  CHECK(complaint(options).find("this node needs a certificate for \"node 1 of patina\"") !=
        std::string::npos);
}
