// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Finds out how many processors and how much memory a container, or any other cgroup, lets this
// process use. The usual system calls are no help, because they report the whole machine.
//
// Interface:
//   cgroup_limits(root)               the tightest limits of our cgroup and of those above it, in
//                                     cgroup v1 and v2. `root` holds proc/ and sys/
//   jobs_within(limits, processors)   how many compilers may run at once; at least one
//
// The shell function patina_jobs in grader/cmake/build.sh computes the number of jobs in the same
// way.
// Thread rule: any thread. Files are only read, never written.
#pragma once

#include <cstdint>
#include <filesystem>
#include <limits>

namespace grader::os {

struct CgroupLimits {
  std::int64_t processors = std::numeric_limits<std::int64_t>::max();  // the quota, rounded up
  std::int64_t memory_bytes = std::numeric_limits<std::int64_t>::max();
};

CgroupLimits cgroup_limits(const std::filesystem::path& root);
int jobs_within(const CgroupLimits& limits, int processors);

}  // namespace grader::os
