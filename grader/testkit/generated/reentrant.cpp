// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/reentrant.hpp>

#include <utility>

namespace testkit {
namespace {

void call_back(Callbacks* callbacks, std::function<void()> Callbacks::*which) {
  if (callbacks == nullptr || callbacks->is_running || !(callbacks->*which)) return;
  callbacks->is_running = true;
  (callbacks->*which)();
  callbacks->is_running = false;
}

}  // namespace

Reentrant::Reentrant(std::string_view name, int value, Callbacks& callbacks)
    : Tracked(name, value), callbacks_(&callbacks) {}

Reentrant::Reentrant(Reentrant&& other) noexcept
    : Tracked(static_cast<Tracked&&>(other)), callbacks_(std::exchange(other.callbacks_, nullptr)) {
  call_back(callbacks_, &Callbacks::on_move);
}

Reentrant& Reentrant::operator=(Reentrant&& other) noexcept {
  if (this == &other) return *this;
  Callbacks* const overwritten =
      std::exchange(callbacks_, std::exchange(other.callbacks_, nullptr));
  Tracked::operator=(static_cast<Tracked&&>(other));
  call_back(overwritten, &Callbacks::on_drop);
  call_back(callbacks_, &Callbacks::on_move);
  return *this;
}

Reentrant::~Reentrant() { call_back(callbacks_, &Callbacks::on_drop); }

}  // namespace testkit
