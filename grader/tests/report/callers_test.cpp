// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A program that dies, or is ended, names the learner's line that it was in, without a debugger.
#include <grader/engine/os/os.hpp>
#include <grader/engine/run/callers.hpp>
#include <grader/report/diagnostics/stacks.hpp>
#include <grader/report/told.hpp>
#include <grader/tests/support/temp_folder.hpp>

#include <catch2/catch.hpp>

#include <algorithm>
#include <csignal>

using namespace grader;

namespace {

const std::string box = "labs/01-ownership/src/box.hpp";

// The learner's file is called by a program that has greeted.
class Dying {
 public:
  explicit Dying(const std::string& body) {
    folder_.write(box, "#include <vector>\n" + body);
    folder_.write(
        "main.cpp",
        "#include <testkit/channel.hpp>\n#include <testkit/stack.hpp>\n#include \"" + box + R"("
int main(int, char** words) {
  testkit::Assignment assignment;
  if (!testkit::connect(words[1], assignment)) return 2;
  testkit::answer_signals();
  testkit::send(testkit::Record("hello").add("nonce", assignment.nonce));
  return box(1);
}
)");
    const std::string testkit = std::string(PATINA_ROOT) + "/grader/testkit/";
    const std::string base = std::string(PATINA_ROOT) + "/labs/01-ownership/include";
    const os::Completed built = os::run_process(
        {{"c++", "-std=c++20", "-g", "-I" + testkit + "include", "-I" + base, "-o",
          program().string(), (folder_ / "main.cpp").string(), testkit + "stack.cpp",
          testkit + "channel.cpp"},
         {},
         {},
         {}});
    INFO(built.output);
    REQUIRE(built.status == 0);
    os::Job job;
    job.program = program();
    job.folder = folder_.path();
    job.assignment = "PATINA1 nonce 80 1a.01 1\n";
    job.limits.memory_bytes = std::size_t{64} << 20;
    ended = os::supervise(job);
    story = parse_records(ended.records, "1a.01", folder_.path());
    name_callers(story, program(), folder_.path());
  }

  // An event of the explorer in `file`, with these callers, after name_callers has seen it.
  ThreadEvent named_event(const std::string& file, const std::string& callers) const {
    Story explored;
    explored.threads.emplace_back();
    explored.threads[0].file = file;
    explored.threads[0].callers = callers;
    name_callers(explored, program(), folder_.path());
    return explored.threads[0];
  }

  os::Ended ended;
  Story story;

 private:
  std::filesystem::path program() const { return folder_ / "program"; }
  TempFolder folder_;
};

}  // namespace

TEST_CASE("callers: an endless recursion names its line once, though the stack is full") {
  const Dying program(
      "int box(int n) {\n  volatile int room[99];\n  room[0] = n;\n  return box(n + 1) + "
      "room[0];\n}\n");
  CHECK(program.ended.signal == SIGSEGV);
  const auto place = own_place(program.story.stack);
  REQUIRE(place);
  CHECK(place->file == box);
  CHECK(place->line >= 2);
  CHECK(std::count(program.story.stack.begin(), program.story.stack.end(), '\n') <= 3);
  CHECK(program.story.stack.find("testkit") == std::string::npos);
}

TEST_CASE("callers: a loop that takes more memory than it may names its line") {
  const Dying program(
      "int box(int n) {\n  std::vector<int> all;\n  for (;;) all.push_back(n);\n}\n");
  CHECK(program.ended.cut == os::Cut::memory);
  const auto place = own_place(program.story.stack);
  REQUIRE(place);
  CHECK(place->line == 4);
}

TEST_CASE("callers: what the explorer tells of a given file moves to the learner's call") {
  const Dying program("int box(int) {\n  return *static_cast<volatile int*>(nullptr);\n}\n");
  REQUIRE(program.story.stacks.size() == 1);
  const std::string given = "solutions/02-concurrency/src/patina/mutex.hpp";
  const ThreadEvent moved = program.named_event(given, program.story.stacks[0]);
  CHECK(moved.file == box);
  CHECK(moved.line == 3);
  CHECK(program.named_event(given, "10 20").file == given);  // no line has these addresses
}
