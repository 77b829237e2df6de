// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reentrant is a Tracked value that runs a callback when it is moved or destroyed. A test uses the
// callback to call into the container that holds the value, in the middle of another operation.
//
// Interface:
//   Callbacks callbacks;                          outlives the values
//   callbacks.on_move = [&] { ... };              runs after each move of a value
//   callbacks.on_drop = [&] { ... };              runs when a value is destroyed or overwritten
//   Reentrant a("a", 7, callbacks);
//
// Invariants: a moved-from value calls nothing, and no callback runs inside another one. Set a
// callback only if the contract of the container under test explicitly allows that reentrant call.
// Thread rule: one thread at a time, as under the explorer.
#pragma once

#include <testkit/life.hpp>

#include <functional>
#include <string_view>

namespace testkit {

struct Callbacks {
  std::function<void()> on_move;
  std::function<void()> on_drop;
  bool is_running = false;
};

class Reentrant : public Tracked {
 public:
  Reentrant(std::string_view name, int value, Callbacks& callbacks);
  Reentrant(Reentrant&& other) noexcept;
  Reentrant& operator=(Reentrant&& other) noexcept;
  ~Reentrant();

 private:
  Callbacks* callbacks_;
};

}  // namespace testkit
