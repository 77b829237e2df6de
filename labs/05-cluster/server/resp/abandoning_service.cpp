// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/abandoning_service.hpp>

#include <patina/async/patience.hpp>
#include <patina/mvcc/client.hpp>

#include <utility>
#include <variant>

namespace patina::resp {

namespace {

template <class... Kinds>
bool is_request_of(const mvcc::Request& request) {
  return (std::holds_alternative<Kinds>(request) || ...);
}

unexpected<mvcc::Unreachable> abandoned_request() {
  return unexpected(mvcc::Unreachable{"the client has ended its input", true});
}

bool is_blocked_read(const mvcc::Answer& answer) {
  if (const auto* const got = std::get_if<mvcc::Get::Answer>(&answer))
    return got->blocker.has_value();
  if (const auto* const page = std::get_if<mvcc::Scan::Answer>(&answer))
    return !mvcc::blockers_of(*page).empty();
  return std::get<mvcc::Hold::Answer>(answer).outcome != mvcc::Hold::Outcome::held;
}

Abandonment::Progress progress_of_write(const mvcc::Answer& answer) {
  using enum Abandonment::Progress;
  if (const auto* const told = std::get_if<mvcc::Prewrite::Answer>(&answer)) {
    if (told->committed) return committed;
    if (!told->blockers.empty()) return locked_out;
    return told->conflict ? lost : prewritten;
  }
  if (const auto* const told = std::get_if<mvcc::Rollback::Answer>(&answer))
    return told->committed ? committed : lost;
  const mvcc::Commit::Outcome outcome = std::get<mvcc::Commit::Answer>(answer).outcome;
  if (outcome == mvcc::Commit::Outcome::too_early) return prewritten;
  return outcome == mvcc::Commit::Outcome::committed ? committed : lost;
}

}  // namespace

Poll<std::string> AbandoningService::Attended::poll(Context& context) {
  service->current_ = abandonment;
  Poll<std::string> reply = command.poll(context);
  service->current_.reset();
  return reply;
}

AbandoningService::Attended AbandoningService::attend(std::shared_ptr<Abandonment> abandonment,
                                                      Task<std::string> command) {
  return {this, std::move(abandonment), std::move(command)};
}

Task<AbandoningService::Stamped> AbandoningService::timestamp() {
  return current_ ? timestamp_for(current_) : cluster_.timestamp();
}

Task<AbandoningService::Answered> AbandoningService::call(mvcc::Request request) {
  if (current_ && is_request_of<mvcc::Get, mvcc::Scan, mvcc::Hold>(request))
    return read_for(current_, std::move(request));
  if (current_ && is_request_of<mvcc::Prewrite, mvcc::Commit, mvcc::Rollback>(request))
    return write_for(current_, std::move(request));
  return cluster_.call(std::move(request));
}

// Fetches a timestamp, unless the command is given up. It calls gives_up() again after the answer,
// so that a long wait marks the command as abandoned even if the command sends no more requests.
Task<AbandoningService::Stamped> AbandoningService::timestamp_for(
    std::shared_ptr<Abandonment> abandonment) {
  const Time asked = co_await time_now();
  if (abandonment->gives_up(asked)) co_return abandoned_request();
  Stamped stamped = co_await cluster_.timestamp();
  const Time now = co_await time_now();
  abandonment->on_pending(asked);
  abandonment->gives_up(now);
  co_return stamped;
}

Task<AbandoningService::Answered> AbandoningService::read_for(
    std::shared_ptr<Abandonment> abandonment, mvcc::Request request) {
  const Time asked = co_await time_now();
  if (abandonment->gives_up(asked)) co_return abandoned_request();
  Answered answered = co_await cluster_.call(std::move(request));
  const Time now = co_await time_now();
  abandonment->on_pending(asked);
  abandonment->gives_up(now);
  if (!answered.has_value()) co_return answered;
  const bool is_blocked = is_blocked_read(answered.value());
  abandonment->on_progress(
      is_blocked ? Abandonment::Progress::blocked : Abandonment::Progress::read, asked);
  co_return answered;
}

Task<AbandoningService::Answered> AbandoningService::write_for(
    std::shared_ptr<Abandonment> abandonment, mvcc::Request request) {
  const Time asked = co_await time_now();
  if (is_request_of<mvcc::Prewrite>(request)) {
    if (abandonment->gives_up(asked)) co_return abandoned_request();
    abandonment->on_progress(Abandonment::Progress::prewriting, asked);
  }
  Answered answered = co_await cluster_.call(std::move(request));
  abandonment->on_pending(asked);
  if (answered.has_value()) abandonment->on_progress(progress_of_write(answered.value()), asked);
  co_return answered;
}

}  // namespace patina::resp
