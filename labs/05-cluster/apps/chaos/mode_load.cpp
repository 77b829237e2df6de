// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "mode_load.hpp"

#include "load.hpp"

#include <server/resp/client_transaction.hpp>

#include <algorithm>
#include <cstdlib>
#include <deque>
#include <future>

namespace patina::chaos {
namespace {

using testkit::isolation::ModeWorkload;

constexpr std::chrono::seconds mode_patience(5);
constexpr std::uint32_t mode_clients = 5;

// Returns three key prefixes, which divide_lists() has placed in three different regions.
ModeWorkload::Prefixes prefixes_of(int page) {
  return {list_name(page, 1) + "/", list_name(page, 4) + "/", list_name(page, 10) + "/"};
}

void add_to_workload_reply(const resp::Reply& reply, ModeWorkload::Reply& told) {
  using Kind = resp::Reply::Kind;
  if (reply.is_error()) told.error = reply.text;
  if (reply.kind == Kind::number) told.numbers.push_back(reply.number);
  if (reply.kind == Kind::text || reply.kind == Kind::nothing)
    told.numbers.push_back(std::strtoll(reply.text.c_str(), nullptr, 10));
  for (const resp::Reply& each : reply.list) add_to_workload_reply(each, told);
}

// Runs the commands in order. Returns the first error, or "OK" if there is none.
std::string run_until_error(resp::ClientTransaction& transaction,
                            const std::vector<resp::Words>& commands) {
  for (const resp::Words& words : commands) {
    const std::optional<resp::Reply> reply = transaction.run(words);
    if (!reply) return "no reply to " + words.front();
    if (reply->is_error()) return reply->text;
  }
  return "OK";
}

}  // namespace

ModeLoad::ModeLoad(const ClientPorts& ports, int page, std::uint64_t seed)
    : ports_(ports), workload_(prefixes_of(page)) {
  for (std::uint32_t client = 1; client <= mode_clients; ++client) {
    const std::string name = "modes/" + std::to_string(page) + "/" + std::to_string(client);
    threads_.emplace_back(&ModeLoad::work, this, client, base::Random::stream(seed, name));
  }
}

void ModeLoad::work(std::uint32_t client, base::Random random) {
  Connection node(ports_, client, mode_patience);
  while (!is_over_) {
    resp::Client& connection = node.client();
    if (!connection.is_open()) continue;
    std::unique_lock lock(mutex_);
    Workload::Job& job =
        random.chance(1, 3) ? workload_.draw_multi(client, random) : workload_.draw(client, random);
    lock.unlock();
    run(connection, job);
    std::this_thread::sleep_for(std::chrono::milliseconds(random.between(0, 30)));
  }
}

// Returns true iff the job has run to its end.
bool ModeLoad::run(resp::Client& connection, Workload::Job& job) {
  if (job.is_pipeline() && !connection.submit(job.commands)) return false;
  resp::ClientTransaction transaction(connection);
  const bool has_id = job.commands.front().front() == "BEGIN";
  const auto reply_to = [&](const resp::Words& words) {
    if (job.is_pipeline()) return connection.receive();
    return has_id ? transaction.run(words) : connection.run(words);
  };
  for (const resp::Words& words : job.commands) {
    const std::optional<resp::Reply> reply = reply_to(words);
    if (!reply) return false;
    Workload::Reply told;
    add_to_workload_reply(*reply, told);
    std::unique_lock lock(mutex_);
    if (workload_.on_reply(job, std::move(told))) continue;
    lock.unlock();
    static_cast<void>(reply_to({has_id ? "ROLLBACK" : "DISCARD"}));
    return false;
  }
  return true;
}

void ModeLoad::stop() {
  is_over_ = true;
  for (std::thread& thread : threads_) thread.join();
  threads_.clear();
}

std::string ModeLoad::finish() {
  stop();
  Connection node(ports_, 0, mode_patience);
  const auto end = std::chrono::steady_clock::now() + std::chrono::minutes(1);
  while (!run(node.client(), workload_.last_reads())) {
    if (std::chrono::steady_clock::now() > end)
      return "For a minute nobody could read the registers and counters, though all nodes run.";
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
  }
  return workload_.objection();
}

std::string check_deadlock(const ClientPorts& ports) {
  const ModeWorkload::Prefixes keys = prefixes_of(0);
  std::deque<Connection> nodes;
  std::deque<resp::ClientTransaction> transactions;
  for (const std::string& key : keys) {
    resp::Client& client = nodes.emplace_back(ports, nodes.size(), 4 * mode_patience).client();
    const std::string reply = run_until_error(transactions.emplace_back(client),
                                              {{"BEGIN", "PESSIMISTIC"}, {"INCR", key}});
    if (reply != "OK") return "The faults have ended, and a client cannot lock a key: " + reply;
  }
  std::vector<std::future<std::string>> ends;
  for (std::size_t i = 0; i < keys.size(); ++i)
    ends.push_back(std::async(std::launch::async, [&, i] {
      return run_until_error(transactions[i],
                             {{"INCR", keys.at((i + 1) % keys.size())}, {"COMMIT"}});
    }));
  std::vector<std::string> replies;
  replies.reserve(ends.size());
  for (std::future<std::string>& end : ends) replies.push_back(end.get());
  std::sort(replies.begin(), replies.end());
  if (replies[0].starts_with("DEADLOCK") && replies[1] == "OK" && replies[2] == "OK") return "";
  return "Of three clients in a deadlock one has to be told, and two to commit. Their replies: " +
         replies[0] + "; " + replies[1] + "; " + replies[2];
}

}  // namespace patina::chaos
