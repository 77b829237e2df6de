// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ScriptedService: a Service for the tests of settle() (4e). It gives the answers that the test has
// set, and records the requests. Its clock always shows 5000 ms.
//
// This header is compiled only into test programs. Thread rule: one thread.
#pragma once

#include <testkit/mvcc/spoken.hpp>
#include <testkit/notes.hpp>

#include <patina/executor.hpp>
#include <patina/mvcc/settle.hpp>

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace testkit {

struct ScriptedService final : patina::mvcc::Service {
  using Answer = patina::mvcc::Answer;
  using Blocker = patina::mvcc::Blocker;
  using CheckStatus = patina::mvcc::CheckStatus;
  using Request = patina::mvcc::Request;
  using Timestamp = patina::mvcc::Timestamp;
  using Unreachable = patina::mvcc::Unreachable;
  template <class T>
  using Served = patina::Result<T, Unreachable>;

  patina::Task<Served<Timestamp>> timestamp() override {
    if (silent == "timestamp") co_return patina::unexpected(silence);
    co_return patina::mvcc::make_timestamp(5000);
  }
  patina::Task<Served<Answer>> call(Request request) override {
    Served<Answer> served = answer(request);
    note_event("the client sends " + mvcc::details_of(request) + ": " +
               (served.has_value() ? mvcc::details_of(*served) : "no answer"));
    co_return served;
  }

  Served<Answer> answer(const Request& request) {
    if (const auto* const question = std::get_if<CheckStatus>(&request)) {
      if (silent == "CheckStatus") return patina::unexpected(silence);
      questions.push_back(*question);
      return Answer(statuses[patina::mvcc::milliseconds_of(question->start)]);
    }
    if (silent == "Resolve") return patina::unexpected(silence);
    const auto& resolve = std::get<patina::mvcc::Resolve>(request);
    for (const std::string& key : resolve.keys)
      resolved[key] =
          std::to_string(patina::mvcc::milliseconds_of(resolve.start)) +
          (resolve.commit ? " committed " + mvcc::in_full(*resolve.commit) : " rolled back");
    return Answer(patina::mvcc::Resolve::Answer{});
  }

  Served<patina::mvcc::Settled> settles(std::vector<Blocker> blockers, Timestamp reader = {}) {
    for (const Blocker& each : blockers) note_event(mvcc::in_full(each));
    return executor.block_on(patina::mvcc::settle(*this, std::move(blockers), reader));
  }

  std::map<std::uint64_t, CheckStatus::Answer> statuses;  // keyed by the start time in ms
  std::string silent;                                     // the kind of request that gets no answer
  std::vector<CheckStatus> questions;
  std::map<std::string, std::string> resolved;  // by key
  const Unreachable silence{"no answer came"};
  patina::VirtualTime time;
  patina::Executor executor{time};
};

}  // namespace testkit
