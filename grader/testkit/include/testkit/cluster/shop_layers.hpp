// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Factory functions for the layers of task 5k. Only the tests include the layers' headers, so
// editing a layer recompiles just one translation unit.
// Thread rule: a value type.
#pragma once

#include <patina/executor.hpp>
#include <patina/mvcc/service.hpp>
#include <patina/oncall/telemetry.hpp>
#include <patina/storage/file.hpp>

#include <memory>

namespace testkit::oncall {

namespace mvcc = patina::mvcc;
using patina::Executor;
using patina::Task;
using patina::oncall::Telemetry;
using patina::storage::Directory;
using Reply = patina::Result<mvcc::Answer, mvcc::Unreachable>;
using TimestampReply = patina::Result<mvcc::Timestamp, mvcc::Unreachable>;

struct Layers {
  std::unique_ptr<mvcc::Service> (*hedged_reads)(mvcc::Service&, Executor&, Telemetry&);
  std::unique_ptr<mvcc::Service> (*commit_retry)(mvcc::Service&, Telemetry&);
  std::unique_ptr<Directory> (*disk_retry)(Directory&, Telemetry&);
  std::unique_ptr<mvcc::Service> (*read_cache)(mvcc::Service&, Telemetry&);
  std::unique_ptr<Directory> (*sync_filter)(Directory&, Telemetry&);
};

struct NoTelemetry final : Telemetry {
  void log(const std::string&) override {}
  void count(const std::string&) override {}
};

}  // namespace testkit::oncall
