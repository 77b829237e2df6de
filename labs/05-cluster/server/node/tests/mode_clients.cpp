// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/node/tests/mode_clients.hpp>

#include <server/resp/pipeline.hpp>
#include <server/resp/tests/kept_id.hpp>

#include <sstream>

namespace testkit::cluster {

namespace {

using isolation::ModeWorkload;

// All values of the workload are numbers.
ModeWorkload::Reply parse_workload_reply(const std::string& bytes) {
  ModeWorkload::Reply reply;
  std::istringstream lines(bytes);
  for (std::string line; std::getline(lines, line);) {
    line.pop_back();
    if (line.front() == '-') reply.error = line.substr(1);
    if (line.front() == ':') reply.numbers.push_back(std::stoll(line.substr(1)));
    if (line == "$-1") reply.numbers.push_back(0);
    if (line.front() >= '0' && line.front() <= '9') reply.numbers.push_back(std::stoll(line));
  }
  return reply;
}

// Returns true iff the job has run to its end.
Task<bool> run_mode_job(Host& host, ModeWorkload& workload, ModeWorkload::Job& job) {
  patina::resp::Pipeline pipeline(host.front().session(static_cast<int>(job.client)),
                                  host.front().batcher());
  patina::KeptId kept;
  for (std::size_t sent = 0; job.replies.size() < job.commands.size();) {
    const std::size_t end = job.is_pipeline() ? job.commands.size() : job.replies.size() + 1;
    while (sent < end && pipeline.wants_more()) pipeline.push(kept.command(job.commands[sent++]));
    const patina::resp::Pipeline::Replies replies = co_await pipeline.step();
    pipeline.release();
    for (const std::string& reply : replies) {
      if (workload.on_reply(job, parse_workload_reply(kept.reply(reply)))) continue;
      pipeline.push(kept.command({"ROLLBACK"}));
      static_cast<void>(co_await pipeline.step());
      pipeline.release();
      co_return false;
    }
  }
  co_return true;
}

Task<void> read_modes_last(Host& host, ModeWorkload& workload) {
  for (bool has_read = false; !has_read; co_await patina::sleep_for(100ms))
    has_read = co_await run_mode_job(host, workload, workload.last_reads());
}

}  // namespace

ModeWorkload mode_workload() { return ModeWorkload({"a/", "d/", "k/"}); }

Task<void> mode_client(FaultyCluster& cluster, Host& host, ModeWorkload& workload) {
  if (host.node() == nullptr) co_return;
  const auto client = static_cast<std::uint32_t>(host.node()->config().id.value());
  patina::base::Random random =
      cluster.world().stream("modes/" + std::to_string(cluster.notes.now()));
  while (!cluster.notes.is_over && host.node() != nullptr) {
    co_await run_mode_job(host, workload, workload.draw(client, random));
    co_await patina::sleep_for(std::chrono::milliseconds(random.between(1, 30)));
  }
}

void check_modes(FaultyCluster& cluster, ModeWorkload& workload) {
  cluster.finish(cluster.members().front(),
                 [&](Host& host) { return read_modes_last(host, workload); });
  const std::string objection = workload.objection();
  if (!objection.empty()) cluster.notes.run.fail("cluster.modes", objection);
}

}  // namespace testkit::cluster
