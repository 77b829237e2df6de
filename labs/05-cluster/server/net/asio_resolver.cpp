// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/net/asio_resolver.hpp>

#include <asio/executor_work_guard.hpp>
#include <asio/post.hpp>

#include <map>
#include <mutex>
#include <system_error>
#include <thread>

namespace patina::access {

struct ThreadResolver::Shared : std::enable_shared_from_this<Shared> {
  void finish(std::uint64_t id, Resolved found) {
    const std::lock_guard lock(mutex);
    if (io == nullptr) return;
    asio::post(*io, [self = shared_from_this(), id, found = std::move(found)] {
      if (const auto entry = self->waiting.extract(id)) entry.mapped()(found);
    });
  }

  std::mutex mutex;
  asio::io_context* io = nullptr;  // null once the resolver has been destroyed
  // Only the io_context's thread uses the members below.
  std::map<std::uint64_t, std::function<void(Resolved)>> waiting;
  std::uint64_t lookups = 0;
};

ThreadResolver::ThreadResolver(asio::io_context& io, Lookup lookup)
    : shared_(std::make_shared<Shared>()), lookup_(std::move(lookup)) {
  shared_->io = &io;
}

ThreadResolver::~ThreadResolver() {
  const std::lock_guard lock(shared_->mutex);
  shared_->io = nullptr;
  shared_->waiting.clear();
}

void ThreadResolver::resolve(const Address& address, std::function<void(Resolved)> done) {
  const std::uint64_t id = ++shared_->lookups;
  shared_->waiting[id] = [done = std::move(done), work = asio::make_work_guard(*shared_->io)](
                             Resolved found) { done(std::move(found)); };
  try {
    std::thread([shared = shared_, lookup = lookup_, id, address] {
      shared->finish(id, lookup(address));
    }).detach();
  } catch (const std::system_error& error) {
    shared_->finish(
        id, unexpected("cannot start a thread to resolve " + address.host + ": " + error.what()));
  }
}

}  // namespace patina::access
