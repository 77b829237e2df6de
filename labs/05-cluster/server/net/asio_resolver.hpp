// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ThreadResolver: looks up each host name on a thread of its own.
//
// asio's resolver has one thread for all lookups, and joins it at the end. One name server that
// does not answer would delay all other names, and the node's stop.
//
// Interface: resolver.resolve(address, done) calls `done` later, unless the resolver has ended.
// Lifetime: it ends before the io_context does. Thread rule: the thread that runs the io_context.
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
  std::shared_ptr<Shared> shared_;  // with the threads, which may outlive the io_context
  Lookup lookup_;
};

}  // namespace patina::access
