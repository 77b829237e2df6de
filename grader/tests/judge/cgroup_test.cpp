// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The grader and the start scripts each compute from a container's cgroup limits how many compilers
// may run at once. Both have to get the same number.
#include <grader/engine/os/cgroup.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/tests/support/temp_folder.hpp>

#include <catch2/catch.hpp>

#include <map>

using namespace grader;

namespace {

// Expects `jobs` compilers on a machine with 64 processors and plenty of memory. `own` is the text
// of /proc/self/cgroup, and the paths in `files` are relative to /sys/fs/cgroup.
void check_jobs(int jobs, const std::string& own, const std::map<std::string, std::string>& files) {
  const TempFolder root;
  root.write("proc/self/cgroup", own);
  root.write("proc/meminfo", "MemAvailable: 512000000 kB\n");
  for (const auto& [file, text] : files) root.write("sys/fs/cgroup/" + file, text + "\n");
  CHECK(os::jobs_within(os::cgroup_limits(root.path()), 64) == jobs);
  const os::Completed script =
      os::run_process({{"sh", "-euc", ". grader/cmake/build.sh; nproc() { echo 64; }; patina_jobs"},
                       PATINA_ROOT,
                       {"PATINA_SYSTEM_ROOT=" + root.path().string()},
                       {}});
  CHECK(script.output == std::to_string(jobs) + "\n");
}

}  // namespace

TEST_CASE("cgroup: without a limit every processor has a compiler") {
  check_jobs(64, "", {});
  check_jobs(64, "0::/\n", {{"cpu.max", "max 100000"}, {"memory.max", "max"}});
  check_jobs(64, "2:memory:/\n1:cpu:/\n",
             {{"cpu/cpu.cfs_quota_us", "-1"},
              {"cpu/cpu.cfs_period_us", "100000"},
              {"memory/memory.limit_in_bytes", "9223372036854771712"}});
}

TEST_CASE("cgroup: the tightest limit of v2 counts, also of a cgroup above ours") {
  check_jobs(2, "0::/\n", {{"cpu.max", "150000 100000"}});
  check_jobs(3, "0::/a/b\n", {{"a/cpu.max", "300000 100000"}, {"a/b/cpu.max", "800000 100000"}});
  check_jobs(4, "0::/a\n", {{"a/memory.max", "6442450944"}, {"b/memory.max", "1"}});
  check_jobs(1, "0::/\n", {{"cpu.max", "25000 100000"}, {"memory.max", "402653184"}});
}

TEST_CASE("cgroup: v1 counts, also where the container has mounted its cgroup as the top") {
  const std::string own = "5:cpuset:/x\n4:memory:/docker/7\n3:cpu,cpuacct:/docker/7\n";
  check_jobs(2, own, {{"cpu/cpu.cfs_quota_us", "100000"}, {"cpu/cpu.cfs_period_us", "50000"}});
  check_jobs(2, own, {{"memory/docker/7/memory.limit_in_bytes", "3221225472"}});
}
