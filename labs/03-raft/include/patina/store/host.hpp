// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 3k: the interface between your Server and its Host, which is the machine that runs it.
//
// A crash destroys the Server, its timers, and all global and static variables. If the crash
// happens during a write or a sync, that call throws an exception. Let the exception propagate.
// Thread rule: one thread. The Host calls one function of the Server at a time.
#pragma once

#include <patina/base/random.hpp>
#include <patina/storage/file.hpp>

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace patina::store {

using NodeId = std::uint64_t;  // 1 to Host::nodes()

enum class Operation : std::uint8_t { get, put, cas };

// Keys and values are any bytes. They may be empty, and two requests may write the same value.
struct Request {
  std::uint64_t client = 0;
  std::uint64_t id = 0;  // positive, and greater than the id of the client's previous request
  Operation operation = Operation::get;
  std::string key;
  std::string value;     // what a put or a cas writes
  std::string expected;  // a cas writes only if the key has this value
};

struct Reply {
  std::string value = {};   // the value that a get has read
  bool is_swapped = false;  // true if a cas has written its value
};

class Host {
 public:
  virtual ~Host() = default;

  virtual NodeId id() const = 0;
  virtual std::uint64_t nodes() const = 0;

  // A node's messages to itself arrive once and in order, unless the node crashes.
  virtual void send(NodeId to, std::string bytes) = 0;  // reports show the bytes as text

  // Any node may reply. A client ignores all but the first reply to its current request.
  virtual void reply(const Request& request, Reply reply) = 0;
  // Tells the client to send the request again, to node `to`. Call it on the node that received the
  // request.
  virtual void redirect(const Request& request, NodeId to) = 0;

  // Calls on_timer(tag) once. A timer cannot be cancelled. It may be early or late by any amount,
  // so timers may fire out of order. Rely on them for progress, but never for safety.
  virtual void set_timer(std::chrono::microseconds after, std::uint64_t tag) = 0;

  // This node's disk. It never fails or fills up. A sync blocks the node while it lasts.
  virtual storage::Directory& files() = 0;
  virtual base::Random& random() = 0;
  virtual void note(std::string text) = 0;  // adds a line to the run's report
};

class Server {
 public:
  virtual ~Server() = default;

  virtual void on_request(const Request& request) = 0;
  virtual void on_message(NodeId from, std::string_view bytes) = 0;
  virtual void on_timer(std::uint64_t tag) = 0;
};

}  // namespace patina::store
