// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Makes the server use the channel of task 2c. A build that cannot use that task's code includes
// the header of the same name in adapters/aliases/ instead (decision 63).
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
