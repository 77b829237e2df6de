// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/child.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/manifest.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/engine/os/process_tree.hpp>
#include <grader/engine/os/waiting.hpp>

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <system_error>
#include <utility>

namespace grader::workshop {
namespace {

// Prepares the forked child to run a test program. Descriptors 3 and up must be closed, so that the
// next ones opened are 3 and 4. Descriptor 3 becomes a pipe with the assignment (the text that
// tells the program which test to run), and descriptor 4 becomes /dev/null. The child's memory is
// limited too. The write cannot block, because a pipe holds far more than an assignment.
void become_assigned(const std::string& assignment) {
  constexpr rlim_t data_bytes_max = rlim_t{1} << 30;
  const rlimit data{data_bytes_max, data_bytes_max};
  std::array<int, 2> ends{};
  if (::pipe(ends.data()) != 0 || ::write(ends[1], assignment.data(), assignment.size()) < 0)
    ::_exit(127);
  ::close(ends[1]);
  ::open("/dev/null", O_WRONLY);
  ::setrlimit(RLIMIT_DATA, &data);
}

// Returns true iff the socket becomes readable within five seconds. Time in which a busy machine
// keeps our child processes waiting for a processor does not count.
bool becomes_readable(int socket) {
  constexpr int silence_ms_max = 5000;
  constexpr int sample_ms = 100;
  os::Waiting waiting;
  for (std::int64_t passed_ms = 0; passed_ms - waiting.ms() < silence_ms_max;) {
    pollfd waited{socket, POLLIN, 0};
    const int ready = ::poll(&waited, 1, sample_ms);
    if (ready < 0 && errno == EINTR) continue;
    if (ready != 0) return true;
    passed_ms += sample_ms;
    waiting.note(passed_ms, os::measure(::getpid()));
  }
  return false;
}

}  // namespace

Child::Child(std::vector<std::string> command, const std::string& assignment) {
  std::array<int, 2> ends{};
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0)
    throw std::system_error(errno, std::generic_category());
  std::vector<char*> words;
  for (std::string& word : command) words.push_back(word.data());
  words.push_back(nullptr);
  process_ = ::fork();
  if (process_ == 0) {
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    // The child's stdin is a socket, and the child writes its answers to that socket too. So
    // anything that a learner prints to stdout cannot corrupt an answer.
    ::dup2(ends[1], STDIN_FILENO);
    ::closefrom(STDERR_FILENO + 1);
    if (!assignment.empty()) become_assigned(assignment);
    ::execv(words[0], words.data());
    ::_exit(127);
  }
  ::close(ends[1]);
  socket_ = ends[0];
}

std::optional<std::string> Child::ask(const std::string& line) {
  if (!fate_.empty()) return std::nullopt;
  const std::string sent = line + "\n";
  ::send(socket_, sent.data(), sent.size(), MSG_NOSIGNAL);
  std::array<char, 4096> piece{};
  while (input_.find('\n') == std::string::npos) {
    const bool is_readable = becomes_readable(socket_);
    const ssize_t size = is_readable ? ::read(socket_, piece.data(), piece.size()) : -1;
    if (size <= 0) {
      const int status = stop();
      if (!is_readable)
        fate_ = say("workshop.child-hangs");
      else if (WIFSIGNALED(status))
        fate_ = say("workshop.child-crashed", ::strsignal(WTERMSIG(status)));
      else
        fate_ = say("workshop.child-ended", WEXITSTATUS(status));
      return std::nullopt;
    }
    input_.append(piece.data(), static_cast<std::size_t>(size));
  }
  std::string answer = input_.substr(0, input_.find('\n'));
  input_.erase(0, answer.size() + 1);
  return answer;
}

int Child::stop() {
  int status = 0;
  if (process_ > 0) {
    ::kill(process_, SIGKILL);
    ::waitpid(std::exchange(process_, -1), &status, 0);
  }
  if (socket_ >= 0) ::close(std::exchange(socket_, -1));
  return status;
}

std::string built_app(const std::filesystem::path& root, const std::string& name,
                      const std::string& tree) {
  os::Command command;
  command.arguments = {
      "sh", (root / "grade").string(), "play", "03", name, "--tree", tree, "--", "--where"};
  const os::Completed built = os::run_process(command);
  const std::vector<std::string> lines = lines_of(built.output);
  if (built.status != 0 || lines.empty()) throw UsageError(built.output);
  return lines.back();
}

}  // namespace grader::workshop
