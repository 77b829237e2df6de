// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// NoCluster: what is behind a session of a test whose commands are not about keys.
#pragma once

#include <server/resp/session.hpp>

#include <cstdint>
#include <string>

namespace patina {

struct NoCluster final : mvcc::Service, resp::ClusterCommands {
  Task<Result<mvcc::Timestamp, mvcc::Unreachable>> timestamp() override {
    co_return unexpected(mvcc::Unreachable{"nobody"});
  }
  Task<Result<mvcc::Answer, mvcc::Unreachable>> call(mvcc::Request) override {
    co_return unexpected(mvcc::Unreachable{"nobody"});
  }
  Task<std::string> status() override { co_return "fine"; }
  std::string info() override { return "fine"; }
  Task<std::string> split(std::string) override { co_return "+OK\r\n"; }
  std::int64_t leader(const std::string&) const override { return 0; }
  std::string missing() const override { return ""; }
};

}  // namespace patina
