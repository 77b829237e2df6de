// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/remote.hpp>

namespace testkit::mvcc {

std::string Question::describe() const {
  const auto* const request = std::get_if<patina::mvcc::Request>(&asked);
  return request == nullptr ? "new timestamp?" : words_of(*request);
}

std::string Reply::describe() const {
  const auto* const answer = std::get_if<patina::mvcc::Answer>(&told);
  return answer == nullptr ? moment_of(std::get<patina::mvcc::Timestamp>(told)) : words_of(*answer);
}

RemoteStore::RemoteStore(sim::World& world, sim::Process& process, std::uint64_t& numbers,
                         const RemoteOptions& options)
    : world_(world), process_(process), numbers_(numbers), options_(options) {}

patina::Task<RemoteStore::Served<patina::mvcc::Timestamp>> RemoteStore::timestamp() {
  Served<Told> told = co_await ask(Asked(NewTimestamp()));
  if (!told.has_value()) co_return patina::unexpected(std::move(told).error());
  co_return std::get<patina::mvcc::Timestamp>(*told);
}

patina::Task<RemoteStore::Served<patina::mvcc::Answer>> RemoteStore::call(
    patina::mvcc::Request request) {
  std::visit([this](const auto& asked) { note_transaction(asked); }, request);
  std::vector<patina::Task<Served<Told>>> asked;
  for (patina::mvcc::Request& part : divide(request, options_.places))
    asked.push_back(ask(Asked(std::move(part))));
  std::vector<Served<Told>> told = co_await patina::join_all(std::move(asked));
  std::vector<patina::mvcc::Answer> parts;
  for (Served<Told>& part : told) {
    if (!part.has_value()) co_return patina::unexpected(std::move(part).error());
    parts.push_back(std::get<patina::mvcc::Answer>(std::move(*part)));
  }
  co_return put_together(std::move(parts));
}

void RemoteStore::deliver(const Reply& reply) {
  const auto asked = waiting_.find(reply.number);
  if (asked == waiting_.end()) return;  // no request is waiting for this reply any more
  patina::OneshotSender<Told> sender = std::move(asked->second);
  waiting_.erase(asked);
  static_cast<void>(std::move(sender).send(reply.told));
}

sim::Lane RemoteStore::lane() const {
  if (transaction_ == patina::mvcc::Timestamp()) return {};
  return {{"transaction", moment_of(transaction_)}};
}

void RemoteStore::flush() {
  for (const sim::PayloadPtr& question : std::exchange(outgoing_, {})) {
    process_.send(options_.store, question);
    if (options_.repeats) repeat_beside(question);
  }
}

void RemoteStore::repeat_beside(const sim::PayloadPtr& question) {
  sim::PayloadPtr& old = asked_[process_.random().below(asked_.size())];
  const bool comes_again = process_.random().chance(1, 8) && old != nullptr;
  if (comes_again && world_.takes("client/again", numbers_)) process_.send(options_.store, old);
  old = question;
}

patina::Task<RemoteStore::Served<Told>> RemoteStore::ask(Asked asked) {
  const std::uint64_t number = ++numbers_;
  auto [sender, receiver] = patina::oneshot<Told>();
  waiting_.emplace(number, std::move(sender));
  outgoing_.push_back(std::make_shared<Question>(number, std::move(asked)));
  auto answer = co_await patina::timeout(options_.patience, std::move(receiver));
  waiting_.erase(number);
  if (answer.has_value() && answer->has_value()) co_return std::move(**answer);
  co_return patina::unexpected(patina::mvcc::Unreachable{"the store has not answered in time"});
}

}  // namespace testkit::mvcc
