// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/client/send_window.hpp>

#include <utility>

namespace patina::cluster {

// Wakes all waiters, in order of arrival. If only the first were woken and it had been cancelled,
// the others would stay blocked.
void SendWindow::Leave::operator()(SendWindow* window) const {
  window->in_flight_ -= bytes;
  for (auto& sender : std::exchange(window->waiting_, {}))
    static_cast<void>(std::move(sender).send(true));
}

Task<SendWindow::Slot> SendWindow::enter(std::size_t bytes, std::size_t bytes_max) {
  while (in_flight_ >= bytes_max) {
    auto [sender, receiver] = oneshot<bool>();
    waiting_.push_back(std::move(sender));
    static_cast<void>(co_await receiver);
  }
  in_flight_ += bytes;
  co_return Slot(this, Leave{bytes});
}

}  // namespace patina::cluster
