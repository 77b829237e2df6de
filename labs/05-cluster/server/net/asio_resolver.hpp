// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ThreadResolver: looks up each host name on a thread of its own.
//
// asio's resolver runs all lookups on one thread, and joins that thread on shutdown. A name server
// that does not answer would therefore delay all other lookups, and the node's shutdown.
//
// Interface: resolver.resolve(address, done) calls `done` later, unless the resolver has been
// destroyed by then.
// Lifetime: destroy the resolver before the io_context.
// Thread rule: the thread that runs the io_context.
#pragma once

#include <server/net/asio_address.hpp>

#include <asio/io_context.hpp>

#include <functional>
#include <memory>

namespace patina::access {

class ThreadResolver {
 public:
  using Lookup = std::function<Resolved(const Address&)>;  // blocks

  explicit ThreadResolver(asio::io_context& io, Lookup lookup = access::resolve);
  ThreadResolver(const ThreadResolver&) = delete;
  ThreadResolver& operator=(const ThreadResolver&) = delete;
  ~ThreadResolver();

  void resolve(const Address& address, std::function<void(Resolved)> done);

 private:
  struct Shared;
  // Shared with the lookup threads, which may outlive the io_context.
  std::shared_ptr<Shared> shared_;
  Lookup lookup_;
};

}  // namespace patina::access
