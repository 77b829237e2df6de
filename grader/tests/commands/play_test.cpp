// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/tools/play.hpp>

#include <catch2/catch.hpp>
#include <unistd.h>

#include <algorithm>

namespace fs = std::filesystem;

TEST_CASE("A scratch program includes the lab's headers, and is written once") {
  grader::load_catalogue(PATINA_ROOT);
  grader::Course course;
  course.root = fs::temp_directory_path() / ("patina-play-" + std::to_string(::getpid()));
  grader::Lab lab;
  lab.id = "01";
  lab.tasks.resize(2);
  lab.tasks[0].files = {"src/patina/box.hpp"};
  lab.tasks[1].files = {"src/patina/rc.hpp", "src/patina/rc.cpp", "src/patina/box.hpp"};

  const fs::path file = make_scratch(course, lab);
  const std::string text = grader::read_text(file);
  CHECK(text.starts_with("// "));
  CHECK(text.find("#include <patina/box.hpp>\n#include <patina/rc.hpp>\n") != std::string::npos);
  CHECK(text.find("rc.cpp") == std::string::npos);
  CHECK(text.find("./grade play 01") != std::string::npos);

  grader::write_text(file, "mine");
  CHECK(make_scratch(course, lab) == file);
  CHECK(grader::read_text(file) == "mine");
  fs::remove_all(course.root);
}

TEST_CASE("play: a program that needs a task which is still to do is not worth a build") {
  using namespace grader;
  Course course;
  course.root = fs::temp_directory_path() / ("patina-undone-" + std::to_string(::getpid()));
  for (const char* const id : {"01", "02"}) {
    Lab& lab = course.labs.emplace_back();
    lab.id = id;
    lab.folder = std::string(id) + "-lab";
    for (const char* const letter : {"a", "b"}) {
      Task& task = lab.tasks.emplace_back();
      task.id = id[1] + std::string(letter);
      task.files = {"src/" + task.id + ".hpp"};
      const std::string stub = "  not_implemented(\"" + task.id + "\", \"go\");\n";
      write_text(course.root / "labs" / lab.folder / task.files[0], task.id == "2b" ? "" : stub);
    }
  }
  Lab& lab = course.labs.back();
  lab.programs = {{"city", {"1a", "2a", "2b"}}};
  const auto undone = [&](Code code, const char* app) {
    std::string ids;
    for (const Task* const task : undone_tasks(course, lab, code, app)) ids += task->id + " ";
    return ids;
  };
  CHECK(undone(Code::labs_on_labs, "city") == "1a 2a ");
  CHECK(undone(Code::labs_on_auto, "city") == "1a 2a ");  // without solutions there is no other 1a
  CHECK(undone(Code::labs_on_labs, "village") == "");
  write_text(course.root / "solutions" / "01-lab" / "src" / "1a.hpp", "");
  CHECK(undone(Code::labs_on_auto, "city") == "2a ");
  fs::remove_all(course.root);
}

TEST_CASE("play: the manifest names programs that exist") {
  using namespace grader;
  const Course course = load_course(PATINA_ROOT);
  for (const Lab& lab : course.labs) {
    const std::vector<std::string> apps = apps_of(course, lab);
    for (const LabProgram& program : lab.programs)
      CHECK(std::find(apps.begin(), apps.end(), program.name) != apps.end());
  }
}

TEST_CASE("play: a lab's programs are the folders under its apps, each with a target a tree") {
  using namespace grader;
  const Course course = load_course(PATINA_ROOT);
  const Lab& raft = *std::find_if(course.labs.begin(), course.labs.end(),
                                  [](const Lab& lab) { return lab.id == "03"; });
  CHECK(apps_of(course, raft) ==
        std::vector<std::string>{"live", "raft-demo", "room-node", "script", "step", "zones"});
  CHECK(apps_of(course, course.labs.front()) == std::vector<std::string>{"cats"});
  CHECK(app_target(raft, Code::labs_on_auto, "demo") == "patina_03_labs_on_auto_app_demo");
}
