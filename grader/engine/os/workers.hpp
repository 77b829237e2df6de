// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The grader's worker pool.
//
// Interface: run_on_workers(workers, count, job) calls job(0) to job(count - 1) on at most
// `workers` threads. It starts the jobs in this order, and returns when all have ended. Once a job
// has thrown, no more are started, and the caller gets the first exception after the running jobs
// have ended.
// Thread rule: any; a job may run a pool of its own.
#pragma once

#include <cstddef>
#include <functional>

namespace grader::os {

void run_on_workers(int workers, std::size_t count, const std::function<void(std::size_t)>& job);

}  // namespace grader::os
