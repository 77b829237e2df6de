// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/build/machine_trouble.hpp>
#include <grader/engine/os/bubblewrap.hpp>
#include <grader/engine/run/sandbox.hpp>

#include <fmt/format.h>
#include <sys/random.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <fstream>
#include <iterator>
#include <mutex>
#include <set>
#include <vector>

namespace grader {
namespace fs = std::filesystem;
namespace {

std::atomic<int> next_place{1};

constexpr std::size_t mebibyte = std::size_t{1} << 20;

std::vector<std::string> environment(const Place& place) {
  // In quotes, because a blank or colon would end the path.
  const std::string path = (place.logs() / "log").string();
  const char quote = path.find('\'') == std::string::npos ? '\'' : '"';
  const std::string log = quote + path + quote;
  return {
      "PATH=/usr/bin:/bin",
      "LANG=C.UTF-8",
      "HOME=" + place.work().string(),
      "TMPDIR=" + place.work().string(),
      // halt at the first finding, say where, and leave a mark that no exit code can undo
      "ASAN_OPTIONS=log_path=" + log +
          ":exitcode=66:detect_leaks=1:detect_stack_use_after_return=1:"
          "allocator_may_return_null=0:color=never",
      "LSAN_OPTIONS=exitcode=66:report_objects=0",
      "UBSAN_OPTIONS=log_path=" + log + ":print_stacktrace=1:color=never",
      "TSAN_OPTIONS=log_path=" + log + ":exitcode=66:halt_on_error=1:color=never",
  };
}

bool is_first_use(const fs::path& scratch) {
  static std::mutex mutex;
  static std::set<fs::path> used;
  const std::scoped_lock lock(mutex);
  return used.insert(scratch).second;
}

// What a grader that was stopped could not remove: the folders of processes that are no more.
void remove_left_places(const fs::path& scratch) {
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(scratch, ignored)) {
    const int owner = std::atoi(entry.path().filename().c_str());
    const bool is_gone = owner > 0 && ::kill(owner, 0) != 0 && errno == ESRCH;
    if (is_gone) fs::remove_all(entry.path(), ignored);
  }
}

}  // namespace

fs::path scratch_folder(const fs::path& root) {
  static const bool is_usable = trouble_with(root / ".grader" / "run").empty();
  return root / (is_usable ? ".grader" : "build") / "run";
}

// All names have the same length, so that a test's environment has the same layout in every run.
Place::Place(const fs::path& scratch)
    : folder_(scratch / fmt::format("{:07}-{:07}", ::getpid(), next_place++)) {
  if (is_first_use(scratch)) remove_left_places(scratch);
  std::error_code ignored;
  fs::remove_all(folder_, ignored);  // of one that had our number
  fs::create_directories(work());
  fs::create_directories(logs());
}

Place::~Place() {
  std::error_code ignored;
  fs::remove_all(folder_, ignored);
}

std::string Place::sanitizer_log() const {
  std::vector<fs::path> files;
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(logs(), ignored)) files.push_back(entry.path());
  std::sort(files.begin(), files.end());
  std::string all;
  for (const fs::path& file : files) {
    std::ifstream stream(file);
    all.append(std::istreambuf_iterator<char>(stream), {});
  }
  return all;
}

Proof make_proof() {
  std::uint64_t words[2] = {};
  if (::getrandom(words, sizeof words, 0) != sizeof words) words[0] = 1;
  return {fmt::format("{:016x}{:016x}", words[0], words[1]),
          80 + static_cast<int>((words[0] ^ words[1]) % 40)};
}

os::Job make_job(const fs::path& program, const Test& test, const Place& place, const Proof& proof,
                 Sanitize sanitize, std::uint64_t seed, int timeout_s) {
  const bool is_plain = sanitize == Sanitize::none;
  os::Job job;
  job.program = program;
  job.folder = place.work();
  job.environment = environment(place);
  if (const char* const file = std::getenv("PATINA_REACH"))
    job.environment.push_back("PATINA_REACH=" + fs::absolute(file).string());
  job.assignment =
      fmt::format("PATINA1 {} {} {} {}\n", proof.nonce, proof.exit_code, test.id, seed);
  job.limits.cpu_ms = timeout_s * 1000 * (is_plain ? 1 : 4);
  job.limits.asleep_wall_ms = timeout_s * 1000;
  job.limits.wall_ms = job.limits.cpu_ms * 2;
  job.limits.memory_bytes = (is_plain ? 1024 : 4096) * mebibyte;
  return job;
}

void ask_for_event_log(os::Job& job) {
  constexpr int extra_ms = 10'000;
  job.environment.emplace_back("PATINA_ALL_EVENTS=1");
  job.limits.records_bytes = 256 * mebibyte;
  job.limits.output_bytes = 64 * mebibyte;
  job.limits.cpu_ms += extra_ms;
  job.limits.wall_ms += 2 * extra_ms;
}

void enclose(os::Job& job, const Place& place) {
  constexpr int threads_max = 512;  // the course's own tests start a tenth of that
  os::View view;
  view.readable = {job.program.parent_path()};  // with its attachments
  view.writable = {place.logs()};
  view.work = place.work();
  job.sandbox = os::sandbox_words(view);
  job.watched = place.logs();
  job.limits.threads = threads_max;
}

}  // namespace grader
