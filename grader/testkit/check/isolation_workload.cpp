// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/check/isolation_workload.hpp>

#include <algorithm>
#include <tuple>

namespace testkit::isolation {

namespace {

using ModeJob = ModeWorkload::Job;

constexpr std::uint64_t workload_registers = 4;
constexpr std::uint64_t workload_counters = 2;
constexpr std::uint64_t workload_lane_keys = 3;

std::string lane_of(std::uint32_t client) { return "lane" + std::to_string(client) + "/"; }

// Adds the job's transaction to `history`. A pessimistic transaction does not read from a single
// snapshot. Its reads count as made at its commit, when it still holds their locks, so they are
// recorded only if it has committed.
void replay_job(const ModeJob& job, IsolationHistory& history) {
  const bool is_pessimistic = job.commands.front().back() == "PESSIMISTIC";
  const std::size_t commit = job.commands.size() - 1;
  if (is_pessimistic && job.replies.size() < commit) return;
  Transaction told = history.begin(job.client, job.begins);
  if (!is_pessimistic && job.has_succeeded(0)) told.began(job.replies.front().at);
  for (std::size_t i = 1; i < commit && job.has_succeeded(i); ++i) {
    const ModeWorkload::Words& words = job.commands[i];
    if (words[0] == "SET") {
      told.put(words[1], std::stoll(words[2]));
    } else if (!is_pessimistic || job.has_succeeded(commit)) {
      const Value value = job.replies[i].numbers.at(0);
      told.get(words[1], value == 0 ? std::nullopt : std::optional(value));
    }
  }
  if (job.replies.empty()) return told.abort(job.begins);
  const std::uint64_t last = job.replies.back().at;
  if (!job.has_succeeded(commit - 1) || job.has_failed(commit)) return told.abort(last);
  told.committing(job.replies[commit - 1].at);
  if (job.has_succeeded(commit)) told.commit(last);
}

// Adds a MULTI to `history`. What it has read is known only from the reply to EXEC.
void replay_multi(const ModeJob& job, IsolationHistory& history) {
  const std::size_t exec = job.commands.size() - 1;
  if (!job.has_succeeded(exec - 1)) return;  // EXEC was never sent
  Transaction told = history.begin(job.client, job.begins);
  std::size_t reads = 0;
  for (const ModeWorkload::Words& words : job.commands) {
    if (words[0] == "SET") told.put(words[1], std::stoll(words[2]));
    if (words[0] != "GET" || !job.has_succeeded(exec)) continue;
    const Value value = job.replies[exec].numbers.at(reads++);
    told.get(words[1], value == 0 ? std::nullopt : std::optional(value));
  }
  if (job.has_failed(exec)) told.abort(job.replies[exec].at);
  if (job.has_succeeded(exec)) told.commit(job.replies[exec].at);
}

}  // namespace

bool ModeWorkload::Job::has_failed(std::size_t i) const {
  return i < replies.size() &&
         (replies[i].error.starts_with("CONFLICT") || replies[i].error.starts_with("UNREACHABLE"));
}

ModeJob& ModeWorkload::add(Job::Kind kind, std::uint32_t client) {
  return jobs_.emplace_back(Job{kind, client, ++ticks_, {}, {}});
}

std::string ModeWorkload::key(const std::string& name, std::uint64_t number) const {
  return prefixes_.at(number % prefixes_.size()) + name + std::to_string(number);
}

ModeJob& ModeWorkload::draw(std::uint32_t client, patina::base::Random& random) {
  using enum Job::Kind;
  static constexpr std::array kinds = {mixed,        mixed,    mixed,   serializable,
                                       serializable, pipeline, snapshot};
  Job& job = add(kinds.at(random.below(kinds.size())), client);
  if (job.kind == pipeline) {
    fill_pipeline(job, random);
  } else if (job.kind == snapshot) {
    // Read the keys of the latest pipeline, which may still be running.
    const auto latest = std::find_if(jobs_.rbegin(), jobs_.rend(),
                                     [](const Job& each) { return each.is_pipeline(); });
    Words read = {"MGET"};
    for (std::uint64_t i = 0; i < workload_lane_keys; ++i)
      read.push_back(key(lane_of(latest != jobs_.rend() ? latest->client : client), i));
    job.commands.assign(3, read);
  } else {
    fill_transaction(job, random);
  }
  return job;
}

ModeJob& ModeWorkload::draw_multi(std::uint32_t client, patina::base::Random& random) {
  Job& job = add(Job::Kind::serializable, client);
  fill_transaction(job, random);
  job.commands.front() = {"MULTI"};
  job.commands.back() = {"EXEC"};
  return job;
}

// The transaction reads two or three registers and overwrites some of them. This pattern provokes
// write skew.
void ModeWorkload::fill_transaction(Job& job, patina::base::Random& random) {
  const bool is_mixed = job.kind == Job::Kind::mixed;
  const std::uint64_t mode = is_mixed ? random.below(5) : 1;
  job.commands.push_back({"BEGIN"});
  if (mode > 0) job.commands.back().emplace_back(mode == 1 ? "SERIALIZABLE" : "PESSIMISTIC");
  std::uint64_t number = random.below(workload_registers);
  const std::uint64_t step = random.chance(1, 2) ? 1 : workload_registers - 1;
  for (std::uint64_t left = random.between(2, 3); left > 0; --left, number += step) {
    const std::string name = key(is_mixed ? "mixed" : "serial", number % workload_registers);
    job.commands.push_back({"GET", name});
    if (mode > 1) job.commands.back().insert(job.commands.back().end(), {"FOR", "UPDATE"});
    if (left == 1 || random.chance(1, is_mixed ? 2 : 6))
      job.commands.push_back({"SET", name, std::to_string(++values_)});
  }
  job.commands.push_back({"COMMIT"});
}

void ModeWorkload::fill_pipeline(Job& job, patina::base::Random& random) {
  for (std::uint64_t left = random.between(2, 12); left > 0; --left) {
    if (random.chance(1, 3))
      job.commands.push_back({"INCR", key("counter", random.below(workload_counters))});
    else
      job.commands.push_back({"SET", key(lane_of(job.client), random.below(workload_lane_keys)),
                              std::to_string(++values_)});
  }
}

ModeJob& ModeWorkload::last_reads() {
  Job& job = add(Job::Kind::last_reads, 0);
  job.commands.push_back({"BEGIN"});
  for (std::uint64_t i = 0; i < workload_registers; ++i)
    for (const char* const name : {"mixed", "serial"})
      job.commands.push_back({"GET", key(name, i)});
  for (std::uint64_t i = 0; i < workload_counters; ++i)
    job.commands.push_back({"GET", key("counter", i)});
  job.commands.push_back({"COMMIT"});
  return job;
}

bool ModeWorkload::on_reply(Job& job, Reply reply) {
  reply.at = ++ticks_;
  job.replies.push_back(std::move(reply));
  return job.is_pipeline() || job.replies.back().error.empty();
}

std::string ModeWorkload::objection() const {
  std::string found = check_transactions(Job::Kind::mixed, Level::strict_snapshot);
  if (found.empty())
    found = check_transactions(Job::Kind::serializable, Level::strict_serializable);
  for (std::uint64_t i = 0; i < workload_counters && found.empty(); ++i)
    found = check_counter(key("counter", i));
  if (found.empty()) found = check_order();
  for (const Job& job : jobs_)
    if (found.empty() && !job.replies.empty() && job.commands.front().back() == "PESSIMISTIC" &&
        job.replies.back().error.find("stays locked") != std::string::npos)
      found = "A wait for a lock has ended only by its timeout: " + job.replies.back().error;
  return found;
}

std::string ModeWorkload::check_transactions(Job::Kind kind, Level level) const {
  IsolationHistory history;
  const std::string name = kind == Job::Kind::mixed ? "mixed" : "serial";
  for (Job job : jobs_) {
    if (job.kind == Job::Kind::last_reads && job.has_succeeded(job.commands.size() - 1)) {
      for (std::size_t i = job.commands.size() - 2; i > 0; --i) {
        if (job.commands[i][1].find(name) != std::string::npos) continue;
        job.commands.erase(job.commands.begin() + static_cast<std::ptrdiff_t>(i));
        job.replies.erase(job.replies.begin() + static_cast<std::ptrdiff_t>(i));
      }
      job.kind = kind;
    }
    if (job.kind != kind) continue;
    if (job.commands.front().front() == "MULTI")
      replay_multi(job, history);
    else
      replay_job(job, history);
  }
  const std::optional<Violation> violation = check_isolation(history, level);
  return violation ? text_of(*violation) : "";
}

std::string ModeWorkload::check_counter(const std::string& counter) const {
  // For each value that an INCR returned: when the INCR was sent, and when it was answered.
  std::map<Value, std::pair<std::uint64_t, std::uint64_t>> given;
  Value undetermined = 0;
  Value last = 0;
  std::uint64_t last_sent = 0;
  for (const Job& job : jobs_) {
    Value before = 0;
    for (std::size_t i = 0; i < job.commands.size(); ++i) {
      if (job.commands[i].back() != counter) continue;
      const bool is_increment = job.commands[i].front() == "INCR";
      if (is_increment && !job.has_succeeded(i) && !job.has_failed(i)) ++undetermined;
      if (!job.has_succeeded(i)) continue;
      const Value value = job.replies[i].numbers.at(0);
      if (!is_increment)
        std::tie(last, last_sent) = std::pair(value, job.begins);
      else if (!given.emplace(value, std::pair(job.begins, job.replies[i].at)).second)
        return "Two INCRs of " + counter + " have got " + std::to_string(value) + ".";
      else if (std::exchange(before, value) > value)
        return "In a pipeline, an INCR of " + counter + " has overtaken an earlier one.";
    }
  }
  std::uint64_t sent = 0;
  for (const auto& [value, times] : given) {
    sent = std::max(sent, times.first);
    if (times.second < sent)
      return "An INCR of " + counter + " has got " + std::to_string(value) +
             ", and one that was sent later has got less.";
  }
  // The last read need not reflect an INCR that was still in flight when the read was sent.
  Value least = 0;
  for (const auto& [value, times] : given)
    if (times.second < last_sent) least = value;
  const auto acknowledged = static_cast<Value>(given.size());
  const Value highest = std::max(last, given.empty() ? 0 : given.rbegin()->first);
  if (last >= least && highest <= acknowledged + undetermined) return "";
  return counter + " ends at " + std::to_string(last) + " after " + std::to_string(acknowledged) +
         " acknowledged INCRs, up to " + std::to_string(highest) + ", and " +
         std::to_string(undetermined) + " undetermined ones.";
}

// Checks that a snapshot which shows a pipelined SET also shows the same client's earlier SETs. The
// values tell the order, because they grow in the order in which they are sent. A SET that was not
// acknowledged may take effect at any time and overwrite any other, so a key that shows such a
// value is skipped.
std::string ModeWorkload::check_order() const {
  std::map<std::string, std::vector<Value>> acknowledged;  // ascending
  for (const Job& job : jobs_)
    for (std::size_t i = 0; job.is_pipeline() && i < job.commands.size(); ++i)
      if (job.commands[i].front() == "SET" && job.has_succeeded(i))
        acknowledged[job.commands[i][1]].push_back(std::stoll(job.commands[i][2]));
  for (const Job& job : jobs_)
    for (std::size_t i = 0; job.kind == Job::Kind::snapshot && job.has_succeeded(i); ++i) {
      const std::vector<Value>& seen = job.replies[i].numbers;
      const Value latest = *std::max_element(seen.begin(), seen.end());
      for (std::size_t k = 0; k < seen.size(); ++k) {
        const std::string& name = job.commands[i].at(k + 1);
        const std::vector<Value>& sets = acknowledged[name];
        const auto next = std::upper_bound(sets.begin(), sets.end(), seen[k]);
        const bool is_known = seen[k] == 0 || (next != sets.begin() && next[-1] == seen[k]);
        if (is_known && next != sets.end() && *next < latest)
          return "A snapshot shows the SET of " + std::to_string(latest) +
                 " without the same client's earlier SET " + name + " " + std::to_string(*next) +
                 ".";
      }
    }
  return "";
}

std::map<std::string, int> ModeWorkload::counts() const {
  std::map<std::string, int> counts;
  for (const Job& job : jobs_)
    for (std::size_t i = 0; i < job.replies.size(); ++i) {
      const std::string& name = job.commands[i].front();
      if (job.replies[i].error.starts_with("DEADLOCK")) ++counts["deadlocks told"];
      if (!job.has_succeeded(i)) continue;
      if (name == "COMMIT" || name == "EXEC") ++counts["commits of " + job.commands.front().back()];
      if (job.is_pipeline()) ++counts["pipelined " + name + "s"];
      if (name == "MGET") ++counts["snapshots of pipelines"];
    }
  return counts;
}

}  // namespace testkit::isolation
