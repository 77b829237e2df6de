// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// TLS without a socket: bytes go in and bytes come out, and whoever has the connection carries
// them. So the same code serves callbacks (cluster/asio_link.hpp), tasks (resp/server.hpp) and a
// program that waits (resp/client.hpp), and a connection without TLS has a null pointer and no
// cost.
//
// Interface:
//   credentials.begin(side)       a session for one new connection
//   session->hear(wire, plain)    takes what has arrived, and appends what the peer has said.
//                                 Returns false iff the connection must end: trouble() is why
//   session->say(plain)           REQUIRES: is_up()
//   session->take_wire()          what has to be sent now. Ask after each of the calls above, also
//                                 when hear() has failed: the peer learns why
//   sealed(*session, plain)       say() and take_wire() in one
//   session->is_up()              both sides have proved who they are
//   session->has_peer_closed()    its close_notify has come, so it says nothing more
//   session->close()              owes the peer a close_notify, unless the session has failed
//   session->peer()               REQUIRES: is_up(). The name in the peer's certificate
//
// Contract: TLS 1.2 or newer. Each side has a certificate of the same authority, and proves that it
// has the key, too. Nothing is said or heard before that.
// asio's ssl::stream is not used here because its handlers refer to the stream: it must outlive
// them, and a dropped future (patina/async/asio.hpp) cannot promise this. Thread rule: a session is
// for one thread at a time; credentials are for all threads.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace patina::access {

class TlsSession {
 public:
  virtual ~TlsSession() = default;
  virtual bool hear(std::string_view wire, std::string& plain) = 0;
  virtual void say(std::string_view plain) = 0;
  virtual std::string take_wire() = 0;
  virtual bool is_up() const = 0;
  virtual const std::string& peer() const = 0;
  virtual const std::string& trouble() const = 0;  // a sentence about the peer: "it has no ..."
  virtual bool has_peer_closed() const { return false; }
  virtual void close() {}
};

inline std::string sealed(TlsSession& session, std::string_view plain) {
  session.say(plain);
  return session.take_wire();
}

enum class Side : std::uint8_t { caller, called };

class Credentials {
 public:
  virtual ~Credentials() = default;
  virtual std::unique_ptr<TlsSession> begin(Side side) const = 0;
  virtual const std::string& name() const = 0;  // in the own certificate
  virtual bool is_valid_for(Side) const { return true; }  // by its key usage
};

struct CredentialFiles {  // PEM
  std::string certificate;
  std::string key;
  std::string authority;

  bool has_any() const { return !certificate.empty() || !key.empty() || !authority.empty(); }
};

// The name in a node's certificate. One with another name, of the same authority, is a client's.
inline std::string name_of_node(const std::string& number, const std::string& cluster) {
  return "node " + number + " of " + cluster;
}

}  // namespace patina::access
