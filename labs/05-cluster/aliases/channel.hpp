// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The server's channel is that of task 2c, unless adapters/ replaces this header (decision 63).
#pragma once

#include <patina/channel.hpp>
#include <patina/channel_locked.hpp>

#include <memory>

namespace patina::aliases {

using patina::Channel;
using patina::Receiver;
using patina::Sender;

// Returns an unbounded channel whose receiver blocks without spinning. The implementation that
// unbounded() uses may spin first, which wastes a core if a thread gets only one message per sync.
template <class T>
Channel<T> locked_channel() {
  return ChannelAccess<T>::over(std::make_unique<LockedFlavour<T>>());
}

}  // namespace patina::aliases
