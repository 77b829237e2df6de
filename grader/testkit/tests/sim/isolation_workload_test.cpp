// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests ModeWorkload against a fake store that runs one job at a time. The store is either correct,
// or has one bug that the workload must detect.
#include <testkit/catch.hpp>
#include <testkit/check/isolation_workload.hpp>

#include <algorithm>
#include <map>
#include <string>

namespace mode_workload {
namespace {

using testkit::isolation::ModeWorkload;
using testkit::isolation::Value;

enum class Bug : std::uint8_t { none, stale_lock, lost_increment, double_increment, late_set };

struct SerialStore {
  ModeWorkload::Reply run(const ModeWorkload::Words& words) {
    ModeWorkload::Reply reply;
    if (words[0] == "SET") {
      older[words[1]] = std::exchange(rows[words[1]], std::stoll(words[2]));
    } else if (words[0] == "INCR") {
      Value& counter = rows[words[1]];
      reply.numbers = {counter + 1};
      if (bug != Bug::lost_increment || counter != 5) ++counter;
      if (bug == Bug::double_increment && counter == 5) ++counter;
    } else if (words[0] == "GET") {
      reply.numbers = {(bug == Bug::stale_lock && words.size() > 2 ? older : rows)[words[1]]};
    } else if (words[0] == "MGET") {
      reply.numbers = {(bug == Bug::late_set ? older : rows)[words[1]], rows[words[2]],
                       rows[words[3]]};
    }
    return reply;
  }

  Bug bug;
  std::map<std::string, Value> rows{}, older{};
};

std::string objection_to(Bug bug) {
  ModeWorkload workload({"a/", "b/", "c/"});
  SerialStore store{bug};
  patina::base::Random random(1);
  for (std::uint32_t i = 0; i <= 200; ++i) {
    ModeWorkload::Job& job = i < 200 ? workload.draw(1 + i % 3, random) : workload.last_reads();
    for (const ModeWorkload::Words& words : job.commands) workload.on_reply(job, store.run(words));
  }
  return workload.objection();
}

TEST_CASE("The workload of all modes accepts a serial store, and finds each bug") {
  using Catch::Matchers::Contains;
  CHECK(objection_to(Bug::none).empty());
  CHECK_THAT(objection_to(Bug::stale_lock), Contains("mixed"));
  CHECK_THAT(objection_to(Bug::lost_increment), Contains("Two INCRs"));
  CHECK_THAT(objection_to(Bug::double_increment), Contains("ends at"));
  CHECK_THAT(objection_to(Bug::late_set), Contains("earlier SET"));
}

// Runs MULTIs in pairs that overlap in time. Under snapshot isolation, the second of a pair reads
// the same snapshot as the first, unless both write the same key.
std::string objection_to_multis(bool is_serial) {
  ModeWorkload workload({"a/", "b/", "c/"});
  patina::base::Random random(1);
  std::map<std::string, Value> rows;
  for (int round = 0; round < 50; ++round) {
    auto snapshot = rows;
    for (auto* job : {&workload.draw_multi(1, random), &workload.draw_multi(2, random)}) {
      const auto conflicts = [&](const ModeWorkload::Words& words) {
        return words[0] == "SET" && rows[words[1]] != snapshot[words[1]];
      };
      if (is_serial || std::ranges::any_of(job->commands, conflicts)) snapshot = rows;
      ModeWorkload::Reply all;
      for (const ModeWorkload::Words& words : job->commands) {
        if (words[0] == "GET") all.numbers.push_back(snapshot[words[1]]);
        if (words[0] == "SET") rows[words[1]] = std::stoll(words[2]);
        workload.on_reply(*job, words[0] == "EXEC" ? all : ModeWorkload::Reply{});
      }
    }
  }
  return workload.objection();
}

TEST_CASE("The workload finds write skew between two MULTIs") {
  CHECK(objection_to_multis(true).empty());
  CHECK_THAT(objection_to_multis(false), Catch::Matchers::Contains("Write skew"));
}

}  // namespace
}  // namespace mode_workload
