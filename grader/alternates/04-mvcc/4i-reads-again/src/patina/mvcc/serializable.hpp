// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// An alternate of task 4i: reads again instead of asking what has changed.
#pragma once

#include <patina/async/patience.hpp>
#include <patina/base/unexpected.hpp>
#include <patina/mvcc/client.hpp>
#include <patina/mvcc/service.hpp>
#include <patina/mvcc/settle.hpp>

#include <chrono>
#include <utility>
#include <variant>
#include <vector>

namespace patina::mvcc {

class Serializable final : public Service {
 public:
  explicit Serializable(Service& service) : service_(service) {}

  Task<Result<Timestamp, Unreachable>> timestamp() override { return service_.timestamp(); }

  Task<Result<Answer, Unreachable>> call(Request request) override {
    if (Prewrite* const prewrite = std::get_if<Prewrite>(&request))
      if (prewrite->start == start_) prewrite->is_whole = false;
    const Commit* const commit = std::get_if<Commit>(&request);
    if (commit != nullptr && commit->start == start_) {
      const auto is_same = co_await reads_the_same(commit->commit);
      if (!is_same.has_value()) co_return unexpected(is_same.error());
      if (!*is_same) co_return co_await end(*commit);
    }
    auto answer = co_await service_.call(request);
    if (answer.has_value()) remember(request, *answer);
    co_return answer;
  }

 private:
  struct Reading {
    Request question;
    Answer answer;
  };

  static std::vector<Blocker> blockers_in(const Answer& answer) {
    if (const auto* const value = std::get_if<Get::Answer>(&answer)) return blockers_of(*value);
    return blockers_of(std::get<Scan::Answer>(answer));
  }

  void remember(const Request& request, const Answer& answer) {
    Timestamp at;
    if (const Get* const get = std::get_if<Get>(&request)) at = get->at;
    if (const Scan* const scan = std::get_if<Scan>(&request)) at = scan->at;
    if (at == Timestamp{} || !blockers_in(answer).empty()) return;
    if (start_ != at) readings_.clear();
    start_ = at;
    readings_.push_back({request, answer});
    // A last page has also shown that no row follows, so ask for one more when reading again.
    Scan* const page = std::get_if<Scan>(&readings_.back().question);
    if (page != nullptr && !std::get<Scan::Answer>(answer).has_more)
      page->limit = std::get<Scan::Answer>(answer).rows.size() + 1;
  }

  static bool shows_the_same(const Answer& one, const Answer& other) {
    const auto* const rows = std::get_if<Scan::Answer>(&one);
    return rows == nullptr ? one == other : rows->rows == std::get<Scan::Answer>(other).rows;
  }

  Task<Result<bool, Unreachable>> reads_the_same(Timestamp commit) {
    Patience patience(std::chrono::seconds(10));
    std::vector<Timestamp> passes = {start_};
    for (std::size_t i = 0; i < readings_.size();) {
      Request question = readings_[i].question;
      if (Get* const get = std::get_if<Get>(&question)) get->at = commit, get->passes = passes;
      if (Scan* const scan = std::get_if<Scan>(&question)) scan->at = commit, scan->passes = passes;
      const auto answer = co_await service_.call(std::move(question));
      if (!answer.has_value()) co_return unexpected(answer.error());
      std::vector<Blocker> blockers = blockers_in(*answer);
      if (blockers.empty()) {
        if (!shows_the_same(*answer, readings_[i++].answer)) co_return false;
        continue;
      }
      const auto settled = co_await settle(service_, std::move(blockers), commit);
      if (!settled.has_value()) co_return unexpected(settled.error());
      passes.insert(passes.end(), settled->passes.begin(), settled->passes.end());
      if (!settled->live) continue;
      if (settled->live->lock.start < start_) co_return false;
      const bool is_patient = co_await patience.pause(settled->wait);
      if (!is_patient) co_return false;
    }
    co_return true;
  }

  Task<Result<Answer, Unreachable>> end(Commit commit) {
    Rollback rollback{commit.start, commit.keys};
    const auto answer = co_await ask(service_, std::move(rollback));
    if (!answer.has_value()) co_return unexpected(answer.error());
    Commit::Answer told;
    if (!answer->committed) told.outcome = Commit::Outcome::rolled_back;
    co_return Answer(told);
  }

  Service& service_;
  Timestamp start_;
  std::vector<Reading> readings_;
};

}  // namespace patina::mvcc
