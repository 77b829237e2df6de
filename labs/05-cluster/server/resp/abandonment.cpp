// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/abandonment.hpp>

#include <server/resp/reply.hpp>

namespace patina::resp {

std::string abandoned_reply() {
  return error(
      "ABANDONED this command has had no effect: the client ended its input, and a command had "
      "waited for over a second");
}

void Abandonment::on_wait(Time::duration time) {
  if (time > wait_max) step_.is_overdue = true;
}

// An outage is a moment at which a Raft group was waiting for unreachable voters. The time from
// `since` to the latest outage counts as waiting. An outage is recorded only after a second of
// silence, so a command that began before the outage has waited all that time.
void Abandonment::on_pending(Time since) {
  if (health_ != nullptr) on_wait(health_->last_outage() - since);
}

void Abandonment::on_progress(Progress progress, Time asked) {
  switch (progress) {
    case Progress::read:
      if (!step_.is_retrying) step_.waiting_since.reset();
      return;
    case Progress::lost:
      step_.has_locks = false;
      return;
    case Progress::locked_out:
      step_.is_retrying = true;
      step_.has_locks = false;
      [[fallthrough]];
    case Progress::blocked:
      if (!step_.waiting_since) step_.waiting_since = asked;
      return;
    case Progress::prewriting:
      step_.has_sent_write = true;
      return;
    case Progress::prewritten:
      step_.has_locks = true;
      return;
    case Progress::committed:
      step_.has_committed = true;
      return;
  }
}

bool Abandonment::gives_up(Time now) {
  if (step_.has_locks || step_.has_committed) return false;
  if (step_.waiting_since) on_wait(now - *step_.waiting_since);
  if (!is_abandoned_ && step_.is_overdue && has_input_ended_) is_abandoned_ = has_input_ended_();
  return is_abandoned_;
}

// A prewrite that was already sent may have committed. In that case the command's own reply is
// kept, unless it reports a definite failure.
std::string Abandonment::final_reply(std::string reply) const {
  if (!is_abandoned_ || step_.has_committed) return reply;
  const bool has_failed = reply.starts_with('-') && !reply.starts_with("-UNDETERMINED");
  if (step_.has_sent_write && !has_failed) return reply;
  return abandoned_reply();
}

}  // namespace patina::resp
