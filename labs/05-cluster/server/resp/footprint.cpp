// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/footprint.hpp>

#include <server/client/size_limits.hpp>

#include <algorithm>

namespace patina::resp {

void Footprint::begin_command(std::size_t bytes) {
  earlier_write_bytes_ = write_bytes();
  command_bytes_ = bytes;
  clear_reply();
}

Footprint::Refusal Footprint::keep_commands() const {
  return share_.fits(bytes()) ? Refusal() : share_.refusal(bytes());
}

Footprint::Refusal Footprint::add_writes(const Writes& writes) {
  if (writes.empty()) return std::nullopt;
  std::size_t count = value_bytes_.size();
  std::size_t payload = payload_bytes_;
  for (const auto& [key, bytes] : writes) {
    const auto old = value_bytes_.find(key);
    if (old == value_bytes_.end()) ++count;
    payload = old == value_bytes_.end() ? payload + key.size() : payload - old->second;
    payload += bytes;
  }
  std::string_view primary = writes.begin()->first;
  if (!value_bytes_.empty())
    primary = std::min<std::string_view>(primary, value_bytes_.begin()->first);
  if (payload + count * cluster::write_cost(0, 0, primary.size()) > cluster::transaction_bytes_max)
    return "ERR a transaction writes at most " + std::to_string(cluster::transaction_bytes_max) +
           " bytes, where each write also counts the smallest key and " +
           std::to_string(cluster::write_cost(0, 0, 0)) + " bytes: use several transactions";

  // A command that has already been granted memory may run even if the budget is full, as long as
  // its writes take only a little more memory than its arguments did.
  const std::size_t after = payload + count * write_overhead_bytes;
  const bool is_covered =
      after <= write_bytes() ||
      (earlier_write_bytes_ == 0 && after <= command_bytes_ + MemoryBudget::tiny_bytes);
  const std::size_t needed = total(after, reply_bytes_);
  if (!is_covered && !share_.fits(needed)) return share_.refusal(needed);
  share_.resize(needed);
  payload_bytes_ = payload;
  for (const auto& [key, bytes] : writes) value_bytes_.insert_or_assign(std::string(key), bytes);
  return std::nullopt;
}

Footprint::Refusal Footprint::add_reply(std::size_t bytes) {
  const std::size_t reply = reply_bytes_ + bytes;
  if (reply > reply_bytes_max)
    return "ERR a reply has at most " + std::to_string(reply_bytes_max) +
           " bytes: ask for fewer keys at a time";
  const std::size_t needed = total(write_bytes(), reply);
  if (reply <= MemoryBudget::tiny_bytes) share_.resize(needed);
  if (!share_.try_resize(needed)) return share_.refusal(needed);
  reply_bytes_ = reply;
  return std::nullopt;
}

Task<bool> Footprint::wait_for_reply(std::size_t bytes) {
  return share_.wait_for(total(write_bytes(), reply_bytes_ + bytes));
}

void Footprint::end_command(std::size_t queued_bytes) { begin_command(queued_bytes); }

void Footprint::clear_writes() {
  value_bytes_.clear();
  payload_bytes_ = earlier_write_bytes_ = 0;
  share_.resize(total(0, reply_bytes_));
}

void Footprint::clear_reply() {
  reply_bytes_ = 0;
  share_.resize(total(write_bytes(), 0));
}

std::size_t Footprint::total(std::size_t write_bytes, std::size_t reply_bytes) const {
  return std::max(earlier_write_bytes_ + command_bytes_, write_bytes) + reply_bytes;
}

std::size_t Footprint::write_bytes() const {
  return payload_bytes_ + value_bytes_.size() * write_overhead_bytes;
}

}  // namespace patina::resp
