// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Under what conditions a judged program runs, on whichever kernel.
#include <grader/course/catalogue.hpp>
#include <grader/engine/judge/judge.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/engine/os/waiting.hpp>
#include <grader/tests/support/course_fixture.hpp>
#include <grader/tests/main/skip.hpp>

#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <catch2/catch.hpp>

#include <array>
#include <cerrno>
#include <csignal>

using namespace grader;

namespace {

os::Job shell(const TempFolder& folder, const std::string& script) {
  os::Job job;
  job.program = "/bin/sh";
  job.folder = folder.path();
  job.environment = {"PATH=/usr/bin:/bin"};
  job.arguments = {"-c", script};
  return job;
}

// What a kernel before 5.9 says to close_range().
void forget_close_range() {
  std::array<sock_filter, 4> filter = {{
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, nr)),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_close_range, 0, 1),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
  }};
  const sock_fprog program{filter.size(), filter.data()};
  ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  ::prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program);
}

// Does the process that watches over a test hold a pipe that another test of ours has open?
bool is_pipe_kept(const TempFolder& folder) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return true;
  struct stat about {};
  ::fstat(ends[0], &about);
  const std::string name = "pipe:[" + std::to_string(about.st_ino) + "]";
  const os::Ended ended = os::supervise(shell(folder, "ls -l /proc/$PPID/fd"));
  return ended.output.find("pipe:") == std::string::npos ||
         ended.output.find(name) != std::string::npos;
}

Verdict verdict_of(const os::Ended& ended, const std::string& log) {
  const CourseFixture fixture;
  const Course course = fixture.load();
  const Proof proof{"nonce", 80};
  TestResult result;
  judge_evidence({course, *course.test("1a.01"), ended, proof, {}, log}, result);
  return result.verdict;
}

}  // namespace

TEST_CASE("A limit on CPU time sends its own signal before the one that says nothing") {
  const TempFolder folder;
  os::Job job = shell(folder, "ulimit -S -t; ulimit -H -t");
  job.limits.cpu_ms = 3000;
  CHECK(os::supervise(job).output == "5\n7\n");
}

TEST_CASE("Parallel tests do not keep each other's pipes open, on kernels before 5.9 either") {
  const TempFolder folder;
  const pid_t child = ::fork();
  if (child == 0) {
    for (const int signal : {SIGINT, SIGTERM}) ::signal(signal, SIG_DFL);  // Catch2 has its own
    forget_close_range();
    ::_exit(is_pipe_kept(folder) ? 1 : 0);
  }
  int status = 0;
  ::waitpid(child, &status, 0);
  CHECK(status == 0);
}

TEST_CASE("A judged program runs without address randomisation") {
  if (os::run_process({{"setarch", "-R", "true"}, {}, {}, {}}).status != 0)
    return tests::skip("this machine forbids fixed addresses");
  const TempFolder folder;
  CHECK(os::supervise(shell(folder, "cat /proc/self/personality")).output == "00040000\n");
}

TEST_CASE("A sanitizer finds its log in a folder whose name holds blanks and colons") {
  const TempFolder folder;
  const auto program = (folder / "program").string();
  folder.write("program.cpp", "int main(int n, char**) { return (n + 2147483647) == 0; }\n");
  const std::vector<std::string> compile = {"c++", "-fsanitize=undefined", "-o", program,
                                            program + ".cpp"};
  REQUIRE(os::run_process({compile, {}, {}, {}}).status == 0);
  const CourseFixture fixture;
  const Course course = fixture.load();
  const Place place(folder / "my course: 'one' (1)");
  os::supervise(
      make_job(program, *course.test("1a.01"), place, make_proof(), Sanitize::asan, 1, 5));
  CHECK(place.sanitizer_log().find("signed integer overflow") != std::string::npos);
}

TEST_CASE("A sanitizer that cannot work on this machine is no fault of the learner's") {
  load_catalogue(PATINA_ROOT);
  os::Ended ended;
  ended.exit_code = 66;
  ended.output = "FATAL: ThreadSanitizer: unexpected memory mapping 0x5f0-0x5f1\n";
  CHECK(verdict_of(ended, "") == Verdict::grader_error);
  CHECK(verdict_of(ended, ended.output) == Verdict::grader_error);
  ended.output.clear();
  CHECK(verdict_of(ended, "==7==LeakSanitizer has encountered a fatal error.\n") ==
        Verdict::grader_error);
  CHECK(verdict_of(ended, "WARNING: ThreadSanitizer: data race (pid=7)\n") == Verdict::race);
}

TEST_CASE("The time that a busy machine lets a test wait is told from that in which it runs") {
  const auto use = [](std::int64_t cpu_ms, bool is_runnable) {
    os::TreeUse now;
    now.cpu_ms = cpu_ms;
    now.is_runnable = is_runnable;
    return now;
  };
  os::Waiting waiting;
  waiting.note(1000, use(1000, true));  // it ran
  CHECK(waiting.ms() == 0);
  waiting.note(2000, use(1100, true));  // and then others did
  CHECK(waiting.ms() == 900);
  waiting.note(5000, use(1100, false));  // asleep
  CHECK(waiting.ms() == 900);
}
