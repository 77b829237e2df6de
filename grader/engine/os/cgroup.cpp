// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/os/cgroup.hpp>

#include <algorithm>
#include <fstream>
#include <string>

namespace grader::os {
namespace fs = std::filesystem;
namespace {

constexpr std::int64_t compiler_bytes = 1'500'000'000;

// Lowers `limits` to those of this cgroup's folder. "max", -1 and a missing file mean no limit.
void tighten(CgroupLimits& limits, const fs::path& folder) {
  for (const char* file : {"memory.max", "memory.limit_in_bytes"})
    if (std::int64_t bytes = 0; std::ifstream(folder / file) >> bytes && bytes > 0)
      limits.memory_bytes = std::min(limits.memory_bytes, bytes);
  std::int64_t quota = 0;
  std::int64_t period = 0;
  if (!(std::ifstream(folder / "cpu.max") >> quota >> period)) {
    std::ifstream(folder / "cpu.cfs_quota_us") >> quota;
    std::ifstream(folder / "cpu.cfs_period_us") >> period;
  }
  if (quota > 0 && period > 0)
    limits.processors = std::min(limits.processors, (quota - 1) / period + 1);
}

}  // namespace

// A line of /proc/self/cgroup is "0::/path" in v2, and "3:cpu,cpuacct:/path" in v1. Many containers
// mount their own cgroup directly at /sys/fs/cgroup, so no folder for that path exists. The limits
// in the top folder are therefore read too.
CgroupLimits cgroup_limits(const fs::path& root) {
  CgroupLimits limits;
  std::ifstream stream(root / "proc/self/cgroup");
  for (std::string line; std::getline(stream, line);) {
    const std::size_t first = line.find(':');
    const std::size_t second = line.find(':', first + 1);
    if (second == std::string::npos) continue;
    const std::string controllers = line.substr(first + 1, second - first - 1);
    for (const std::string mount : {"", "cpu", "memory"}) {
      if (("," + controllers + ",").find("," + mount + ",") == std::string::npos) continue;
      fs::path folder = root / "sys/fs/cgroup" / mount;
      tighten(limits, folder);
      for (const fs::path& part : fs::path(line.substr(second + 1)).relative_path())
        tighten(limits, folder /= part);
    }
  }
  return limits;
}

int jobs_within(const CgroupLimits& limits, int processors) {
  const auto jobs =
      std::min<std::int64_t>({processors, limits.processors, limits.memory_bytes / compiler_bytes});
  return static_cast<int>(std::max<std::int64_t>(jobs, 1));
}

}  // namespace grader::os
