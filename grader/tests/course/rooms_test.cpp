// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// course-check verifies that the grader's includes obey the column "May know" of the table in
// docs/architecture.md. A "room" is a module: one row of that table.
#include <grader/course/checks/check.hpp>
#include <grader/tests/support/course_fixture.hpp>

#include <catch2/catch.hpp>

using namespace grader;
using Catch::Contains;
using Catch::StartsWith;

namespace {

const std::string rooms_page = "docs/architecture.md";

// A course with four modules, whose includes obey the table. Their rows are lines 5 to 8 of the
// page.
struct Rooms : CourseFixture {
  Rooms() {
    folder.write(rooms_page,
                 "# Rooms\n\n| Room | What it does | May know |\n|---|---|---|\n"
                 "| `engine/os/` | calls | |\n| `course/` | reads | os |\n"
                 "| `engine/run/` | runs | course |\n| `cli/` | asks | all rooms |\n\n"
                 "| Folder | What it holds |\n|---|---|\n| `tests/` | tests |\n");
    folder.write("grader/engine/os/os.hpp", "#include <string>\n#include <sys/wait.h>\n");
    folder.write("grader/course/text.hpp", "#include <grader/engine/os/os.hpp>\n");
    folder.write("grader/engine/run/run.hpp", "#include <grader/course/text.hpp>\n");
    folder.write("grader/cli/main.cpp", "#include <grader/engine/run/run.hpp>\n");
    folder.write("grader/tests/all.cpp", "#include <grader/cli/main.cpp>\n");
  }

  std::string findings() const {
    CheckReport report;
    check_rooms(load(), report);
    std::string text;
    for (const Finding& finding : report.findings)
      text += finding.place + ": " + finding.sentence + "\n";
    return text;
  }
};

std::string with_source(const std::string& path, const std::string& text) {
  const Rooms rooms;
  rooms.folder.write("grader/" + path, text);
  return rooms.findings();
}

std::string with_table(const std::string& from, const std::string& to) {
  const Rooms rooms;
  rooms.replace(rooms_page, from, to);
  return rooms.findings();
}

}  // namespace

TEST_CASE("A file may include its own room, and the rooms that its row names") {
  CHECK(Rooms().findings().empty());
  CHECK(with_source("engine/run/deep/x.cpp", "#include <grader/engine/run/run.hpp>\n").empty());
  CHECK(with_source("engine/os/x.cpp", "// #include <grader/course/text.hpp>\n").empty());
}

TEST_CASE("An include against the table is a finding with file, line and advice") {
  CHECK_THAT(with_source("engine/run/x.cpp", "\n#include <grader/engine/os/os.hpp>  // why\r\n"),
             StartsWith("grader/engine/run/x.cpp:2: ") && Contains("add os to its row"));
  CHECK_THAT(with_source("engine/run/x.cpp", "#  include \"../os/os.hpp\"\n"),
             Contains("includes grader/engine/os/os.hpp, but run may not know os"));
}

TEST_CASE("Where a new permission would close a cycle, the advice is to move code") {
  CHECK_THAT(with_source("engine/os/x.hpp", "#include <grader/engine/run/run.hpp>\n"),
             Contains("(run -> course -> os)") && !Contains("to its row"));
}

TEST_CASE("The grader includes no code of the labs or the testkit") {
  for (const std::string header : {"patina/box.hpp", "testkit/sim.hpp", "grader/tests/all.cpp"})
    CHECK_THAT(with_source("cli/x.cpp", "#include <" + header + ">\n"),
               StartsWith("grader/cli/x.cpp:1: includes " + header));
}

TEST_CASE("A new folder needs a row, and a row needs a folder") {
  CHECK_THAT(with_source("engine/new/x.cpp", ""), StartsWith("grader/engine/new/x.cpp: is in no"));
  CHECK_THAT(with_table("| `cli/`", "| `gone/` | was | |\n| `cli/`"),
             StartsWith(rooms_page + ":8: there is no folder grader/gone/"));
}

TEST_CASE("A table with a cycle, an unknown name or a malformed row is a finding") {
  CHECK_THAT(with_table("| calls | |", "| calls | run |"),
             StartsWith(rooms_page + ":5: ") && Contains("os -> run -> course -> os"));
  CHECK_THAT(with_table("| reads | os |", "| reads | os, report |"),
             StartsWith(rooms_page + ":6: no row has a module named \"report\""));
  CHECK_THAT(with_table("`cli/`", "`cli/`, `more/`"), StartsWith(rooms_page + ":8: write one"));
  CHECK_THAT(with_table("`cli/`", "`cli/os/`"), StartsWith(rooms_page + ":8: an earlier row"));
  CHECK_THAT(with_table("May know", "Knows"), StartsWith(rooms_page + ": has no table"));
}

TEST_CASE("The server keeps to a table of its own, which does not bind its tests") {
  const std::string server = "labs/05-cluster/server/";
  const auto with_include = [&](const std::string& file, const std::string& header) {
    const Rooms rooms;
    rooms.folder.write("docs/database.md",
                       "| Folder | Its job | May know |\n|---|---|---|\n"
                       "| [`node/`](../node/) | starts | pd |\n| `pd/` | places | |\n");
    rooms.folder.write(server + "node/node.hpp", "#include <server/pd/map.hpp>\n");
    rooms.folder.write(server + "pd/map.hpp", "#include <patina/box.hpp>\n");
    rooms.folder.write(server + file, "#include " + header + "\n");
    return rooms.findings();
  };
  CHECK(with_include("pd/tests/x.cpp", "<server/node/node.hpp>").empty());
  CHECK_THAT(with_include("new/x.cpp", "<string>"), StartsWith(server + "new/x.cpp: is in no"));
  for (const std::string header : {"<server/node/node.hpp>", "\"../node/node.hpp\"",
                                   "<testkit/sim.hpp>", "<patina/fleet/fleet.hpp>"})
    CHECK_THAT(with_include("pd/x.cpp", header), StartsWith(server + "pd/x.cpp:1: includes "));
  CHECK(with_include("../given/fleet/x.cpp", "<patina/fleet/fleet.hpp>").empty());
  CHECK(with_include("../bench/x.cpp", "<server/pd/map.hpp>").empty());
  for (const std::string file : {"../given/fleet/x.cpp", "../include/patina/x.hpp"})
    CHECK_THAT(with_include(file, "<server/pd/map.hpp>"), Contains("cycle (pd -> given)"));
}

TEST_CASE("A module of the testkit has its sources, its public headers and those that it names") {
  const auto with_include = [](const std::string& file, const std::string& header) {
    const Rooms rooms;
    rooms.folder.write("grader/testkit/README.md",
                       "| Module | Its job | May know |\n|---|---|---|\n"
                       "| `sim/` | with `<testkit/sim.hpp>` | |\n| `raft/` | judges | sim |\n");
    rooms.folder.write("grader/testkit/sim/kernel.hpp", "#include <testkit/check.hpp>\n");
    rooms.folder.write("grader/testkit/include/testkit/raft/a.hpp", "#include <testkit/sim.hpp>\n");
    rooms.folder.write("grader/testkit/" + file, "#include " + header + "\n");
    return rooms.findings();
  };
  CHECK(with_include("include/testkit/sim.hpp", "<testkit/sim/run.hpp>").empty());
  CHECK(with_include("tests/x.cpp", "<testkit/raft/a.hpp>").empty());
  CHECK_THAT(with_include("include/testkit/new/x.hpp", "<string>"), Contains("is in no module"));
  for (const std::string file :
       {"sim/x.cpp", "include/testkit/sim/x.hpp", "include/testkit/sim.hpp"})
    CHECK_THAT(with_include(file, "<testkit/raft/a.hpp>"), Contains("cycle (raft -> sim)"));
  for (const std::string file : {"check.cpp", "include/testkit/check.hpp"})
    CHECK_THAT(with_include(file, "<testkit/sim.hpp>"), Contains("cycle (sim -> core)"));
  CHECK_THAT(with_include("check.cpp", "\"sim/kernel.hpp\""), Contains("cycle (sim -> core)"));
}

TEST_CASE("This course's grader, testkit and server keep to their tables") {
  const CourseFixture loads_the_catalogue;
  CheckReport report;
  check_rooms(load_course(PATINA_ROOT), report);
  for (const Finding& finding : report.findings)
    FAIL_CHECK(finding.place << ": " << finding.sentence);
  CHECK(report.notes.empty());
}
