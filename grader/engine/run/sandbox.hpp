// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Step 4, sandbox: the place and the limits that a test program is given.
//
// Interface:
//   scratch_folder(root)                   .grader/run; build/run where .grader can't be written to
//   Place place(scratch)                   a fresh folder to run in and one for sanitizer logs
//   make_job(program, test, ..)            the whole job: environment, limits, assignment
//   enclose(job, place)                    the job in a sandbox, for code that nobody trusts
//
// Learn mode makes no promise against hostile code; it bounds what an accident can do. The
// program's environment is made here from nothing: no secret leaks into it, and no setting
// but PATINA_REACH (testkit/reach.hpp).
// Thread rule: places are independent of each other.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/course/request.hpp>
#include <grader/engine/os/os.hpp>

#include <cstdint>
#include <filesystem>
#include <string>

namespace grader {

std::filesystem::path scratch_folder(const std::filesystem::path& root);

class Place {
 public:
  explicit Place(const std::filesystem::path& scratch);
  ~Place();  // removes both folders
  Place(const Place&) = delete;
  Place& operator=(const Place&) = delete;

  std::filesystem::path work() const { return folder_ / "work"; }
  std::filesystem::path logs() const { return folder_ / "logs"; }
  std::string sanitizer_log() const;  // all that sanitizers wrote, of all processes of the job

 private:
  std::filesystem::path folder_;
};

// The words by which the program proves that it ran to its end
// (docs/architecture.md, "Run").
struct Proof {
  std::string nonce;
  int exit_code = 0;
};
Proof make_proof();

os::Job make_job(const std::filesystem::path& program, const Test& test, const Place& place,
                 const Proof& proof, Sanitize sanitize, std::uint64_t seed, int timeout_s);

// The program sends all events of its simulated runs, and gets the room and the time for it.
void ask_for_event_log(os::Job& job);

// The program sees itself, the system's libraries and two folders: one in memory to work in, and
// the one for sanitizer logs.
void enclose(os::Job& job, const Place& place);

}  // namespace grader
