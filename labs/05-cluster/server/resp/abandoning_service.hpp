// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// AbandoningService: the Service through which a server's sessions send their requests. It reports
// the result of each request to the connection's Abandonment, and fails further requests once the
// Abandonment has given up.
//
// Interface:
//   AbandoningService service(cluster)
//   co_await service.attend(abandonment, command)   the command's reply
//
// A request is attributed to the command that is being polled when it is made. Tasks that outlive a
// connection, such as the cleanup after a commit, are not polled as part of a command. So they can
// use the same service, and it never fails their requests.
// Invariant: the service fails only timestamp requests, reads, lock requests and prewrites, and
// only before they are sent. A Transaction (4e) still reports the correct outcome, no matter which
// of its requests fail.
// Lifetime: it outlives the executor's tasks, unless those tasks never run again.
// Thread rule: the executor's thread.
#pragma once

#include <patina/async/context.hpp>
#include <patina/mvcc/service.hpp>
#include <server/resp/abandonment.hpp>

#include <memory>
#include <string>

namespace patina::resp {

class AbandoningService final : public mvcc::Service {
 public:
  using Stamped = Result<mvcc::Timestamp, mvcc::Unreachable>;
  using Answered = Result<mvcc::Answer, mvcc::Unreachable>;

  struct Attended {
    Poll<std::string> poll(Context& context);

    AbandoningService* service;
    std::shared_ptr<Abandonment> abandonment;
    Task<std::string> command;
  };

  explicit AbandoningService(mvcc::Service& cluster) : cluster_(cluster) {}

  Attended attend(std::shared_ptr<Abandonment> abandonment, Task<std::string> command);
  Task<Stamped> timestamp() override;
  Task<Answered> call(mvcc::Request request) override;

 private:
  Task<Stamped> timestamp_for(std::shared_ptr<Abandonment> abandonment);
  Task<Answered> read_for(std::shared_ptr<Abandonment> abandonment, mvcc::Request request);
  Task<Answered> write_for(std::shared_ptr<Abandonment> abandonment, mvcc::Request request);

  mvcc::Service& cluster_;
  std::shared_ptr<Abandonment> current_;  // belongs to the command being polled, if any
};

}  // namespace patina::resp
