// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/mvcc_world.hpp>

#include <testkit/check.hpp>
#include <testkit/mvcc/row_events.hpp>
#include <testkit/mvcc/spoken.hpp>
#include <testkit/mvcc/words.hpp>
#include <testkit/notes.hpp>
#include <testkit/rule.hpp>

#include <optional>

namespace testkit {

Wire::Wire(patina::mvcc::DirectStore& store) : store_(store) {}
Wire::~Wire() = default;

patina::Task<Wire::Served<patina::mvcc::Timestamp>> Wire::timestamp() {
  ++timestamps_;
  if (is_cut) co_return patina::unexpected(Unreachable{"no answer came"});
  co_return store_.timestamp_now();
}

patina::Task<Wire::Served<Wire::Answer>> Wire::call(Request request) {
  const Fate fate = on_request ? on_request(request, static_cast<int>(requests_.size())) : arrives;
  if (fate == die) throw Died();
  requests_.push_back(request);
  if (fate == hold_back || fate == arrive_in_part) held_back_.push_back(request);
  std::optional<mvcc::DelayedRowEvents> delayed;
  if (is_traced) delayed.emplace();
  if (fate == arrive_in_part) static_cast<void>(arrive(request, 1));
  if (fate == arrive_twice) static_cast<void>(arrive(request));
  Served<Answer> answer = silence();
  if (fate == arrives || fate == lose_answer || fate == arrive_twice) answer = arrive(request);
  if (is_traced) trace(request, fate, answer);
  delayed.reset();
  if (!is_traced && keeps_notes()) note_event(exchange_text(request, fate, answer));
  if (delay.count() > 0) co_await patina::sleep_for(delay);
  if (fate == lose_answer) co_return silence();
  co_return answer;
}

void Wire::deliver_late() {
  for (const Request& request : std::exchange(held_back_, {})) static_cast<void>(arrive(request));
}

Wire::Served<Wire::Answer> Wire::silence() {
  return patina::unexpected(Unreachable{"no answer came"});
}

std::string Wire::exchange_text(const Request& request, Fate fate, const Served<Answer>& answer) {
  static constexpr std::size_t request_bytes_max = 120;
  static constexpr const char* fates[] = {"",
                                          "the request is lost",
                                          ", but the answer is lost",
                                          "the request is delayed",
                                          " (it arrived twice)",
                                          "only its first key arrives"};
  std::string text = mvcc::printable(mvcc::details_of(request));
  if (text.size() > request_bytes_max) text = text.substr(0, request_bytes_max) + " ...";
  text = "the client sends " + text + ": ";
  if (answer.has_value()) text += mvcc::details_of(*answer);
  return text + (fate == arrives && !answer.has_value() ? answer.error().why : fates[fate]);
}

void Wire::trace(const Request& request, Fate fate, const Served<Answer>& answer) {
  static constexpr std::size_t lines_max = 14;
  if (current_step() != traced_step_) traced_.clear();
  const std::string text = exchange_text(request, fate, answer);
  const bool is_repeated = std::find(traced_.begin(), traced_.end(), text) != traced_.end();
  if (is_repeated || traced_.size() > lines_max) {
    note_event(text);
    return;
  }
  traced_.push_back(text);
  step_about(detail::named_rules().of_step,
             traced_.size() > lines_max ? "the client sends more requests" : text);
  traced_step_ = current_step();
}

Wire::Served<Wire::Answer> Wire::execute(const Request& request) {
  Served<Answer> answer = store_.execute_now(request);
  if (on_arrival && answer.has_value()) on_arrival(request, *answer);
  return answer;
}

Wire::Served<Wire::Answer> Wire::arrive(const Request& request, std::size_t keys_max) {
  const auto* const prewrite = std::get_if<patina::mvcc::Prewrite>(&request);
  if (prewrite == nullptr || !is_divided) return execute(request);
  patina::mvcc::Prewrite::Answer all;
  all.min_commit = patina::mvcc::Timestamp();
  for (const patina::mvcc::Mutation& mutation : prewrite->mutations) {
    if (keys_max-- == 0) return silence();
    patina::mvcc::Prewrite part = *prewrite;
    part.is_whole = false;
    part.mutations = {mutation};
    const Served<Answer> served = execute(Request(std::move(part)));
    const auto& answer = std::get<patina::mvcc::Prewrite::Answer>(*served);
    all.blockers.insert(all.blockers.end(), answer.blockers.begin(), answer.blockers.end());
    if (answer.conflict) all.conflict = answer.conflict;
    if (answer.committed) all.committed = answer.committed;
    if (all.min_commit) all.min_commit = std::max(all.min_commit, answer.min_commit);
    if (!answer.min_commit) all.min_commit.reset();
  }
  return Answer(std::move(all));
}

MvccWorld::MvccWorld() = default;
MvccWorld::~MvccWorld() = default;

std::chrono::milliseconds MvccWorld::now() {
  return std::chrono::floor<std::chrono::milliseconds>(time.now().time_since_epoch());
}

int MvccWorld::rows(patina::storage::Family family) const {
  const auto view = engine.view();
  const auto cursor = view->cursor(family);
  int count = 0;
  for (cursor->seek(""); cursor->is_valid(); cursor->next()) ++count;
  return count;
}

}  // namespace testkit
