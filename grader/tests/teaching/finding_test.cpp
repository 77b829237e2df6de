// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests with submissions as learners make them and as platforms export them. The grader has to find
// the work in each, and to report every ambiguity. Nothing is compiled here.
#include <grader/course/catalogue.hpp>
#include <grader/course/starters/starter_files.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/packages.hpp>
#include <grader/engine/os/bubblewrap.hpp>
#include <grader/engine/submission/pristine.hpp>
#include <grader/engine/submission/submission.hpp>
#include <grader/tests/main/skip.hpp>
#include <grader/tests/support/archive_files.hpp>
#include <grader/tests/support/temp_folder.hpp>

#include <catch2/catch.hpp>

using namespace grader;
using namespace grader::tests;

namespace {

namespace fs = std::filesystem;
using Files = std::vector<std::pair<std::string, std::string>>;
using Names = std::vector<std::string>;

const std::string lab_src = "labs/01-ownership/src/";
const std::string ours = lab_src + "patina/";
const std::string box_place = ours + "box.hpp";

const Course& real_course() {
  load_catalogue(PATINA_ROOT);
  static const Course course = load_course(PATINA_ROOT);
  return course;
}

std::string solved(const std::string& place) {
  return read_text(fs::path(PATINA_ROOT) / ("solutions" + place.substr(place.find('/'))));
}

std::string starter_of(const std::string& place) {
  return over_starters(real_course(), {}).at(place);
}

Submission found_in(const Files& files, const std::string& what = "1a") {
  std::vector<Entry> entries;
  for (const auto& [name, text] : files) entries.push_back({name, Entry::Kind::file, text});
  return submission_of(real_course(), select(real_course(), {what}, false), entries);
}

Submission uploaded(const std::vector<Upload>& uploads) {
  return take_submission(real_course(), select(real_course(), {"1a"}, false), uploads);
}

bool is_clean(const Submission& submission) {
  const auto box = submission.files.find(box_place);
  return box != submission.files.end() && box->second == solved(box_place) &&
         submission.receipt.problem.empty() && submission.receipt.missing.empty();
}

bool has_note(const Submission& submission, const std::string& part) {
  const Names& notes = submission.receipt.notes;
  return std::any_of(notes.begin(), notes.end(), [&](auto& note) { return has(note, part); });
}

std::string with_line_ends(const std::string& text, const std::string& end) {
  std::string saved;
  for (const std::string& line : lines_of(text)) saved += line + end;
  return saved;
}

std::string in_utf16(const std::string& ascii, bool is_little_endian) {
  std::string bytes;
  for (const char c : ascii) bytes += is_little_endian ? std::string{c, 0} : std::string{0, c};
  return bytes;
}

bool has_bsdtar() {
  load_catalogue(PATINA_ROOT);
  return is_in_path("bsdtar") && os::sandbox_trouble().empty();
}

}  // namespace

TEST_CASE("finding: a task's file is found in any folder") {
  for (const std::string& name :
       {box_place, "week 3/course-main/" + box_place, std::string("box.hpp"),
        std::string("mine/box.hpp"), std::string("solutions/box.hpp"), std::string("tests/box.hpp"),
        std::string(R"(work\src\patina\box.hpp)"), lab_src + "box.hpp",
        std::string("labs/01-ownership/box.hpp"), "\xd7\xf7/" + box_place}) {
    INFO(name);
    const Submission submission = found_in({{name, solved(box_place)}, {"notes.txt", "hello"}});
    CHECK(is_clean(submission));
    CHECK(submission.receipt.taken.at(box_place) == name);
  }
}

TEST_CASE("finding: a renamed file is found by its name, even if its text is all new") {
  for (const char* name :
       {"box (2).hpp", "box-3.hpp", "box 2.hpp", "Box.HPP", "box.hpp.txt", "box.h", "box.hpp.1",
        "Copy of box.hpp", "box - Kopie.hpp", "box_final_v2.hpp", "box - 副本.hpp",
        "name_17_4711_box-1.hpp", "Lab 1_id_attempt_2026-01-02-03-04-05_box.hpp"}) {
    INFO(name);
    const Submission submission = found_in({{name, "int mine;\n"}, {"rc.hpp", "int rc;\n"}});
    CHECK(submission.receipt.taken.at(box_place) == name);
  }
  const Submission two =
      found_in({{"x_1_ref_cell.hpp", "int a;"}, {"x_2_cell.hpp", "int b;"}}, "1c");
  CHECK(two.files == Texts{{ours + "ref_cell.hpp", "int a;"}, {ours + "cell.hpp", "int b;"}});
}

TEST_CASE("finding: every file of the reference is recognized by its text alone") {
  for (const Lab& lab : real_course().labs) {
    Files files;
    for (const Starter& starter : derive_starters(PATINA_ROOT, lab))
      files.emplace_back("part" + std::to_string(files.size()) + ".txt", solved(starter.path));
    const Submission submission = found_in(files, lab.id);
    CHECK(submission.receipt.missing.empty());
    for (const auto& [place, text] : submission.files) CHECK(text == solved(place));
  }
}

TEST_CASE("finding: a file of another task is not taken for the missing one") {
  const Submission submission = found_in({{"rc.hpp", "int rc;\n"}, {"box_tools.hpp", "int x;\n"}});
  CHECK(submission.receipt.missing == Names{box_place});
  CHECK(submission.receipt.left_out == Names{"box_tools.hpp"});
  CHECK(submission.receipt.doubted == Names{"1a"});
  CHECK(found_in({{"whatever.hpp", "int x;\n"}}).receipt.taken.at(box_place) == "whatever.hpp");
}

TEST_CASE("finding: two labs' files of one name are told apart by their texts") {
  const std::string second = "labs/02-concurrency/src/patina/timer.hpp";
  const std::string third = "labs/03-raft/src/patina/raft/timer.hpp";
  const Submission submission =
      found_in({{"a/timer.hpp", solved(second)}, {"b/timer.hpp", solved(third)}}, "3a");
  CHECK(submission.files == Texts{{second, solved(second)}, {third, solved(third)}});
}

TEST_CASE("finding: the text is the same, however an editor has saved it") {
  const std::string right = "// Mine.\n#pragma once\nint mine;\n";
  for (const std::string& saved :
       {"\xef\xbb\xbf" + right, with_line_ends(right, "\r\n"), with_line_ends(right, "\r"),
        "\xff\xfe" + in_utf16(with_line_ends(right, "\r\n"), true),
        "\xfe\xff" + in_utf16(right, false), right + "\x1a", right + std::string(9, '\0')})
    CHECK(found_in({{"box.hpp", saved}}).files.at(box_place) == right);
}

TEST_CASE("finding: the whole course folder counts as the learner's files in it") {
  const std::string old = solved(box_place) + "int old;\n";
  Files files = {{"c/" + box_place, solved(box_place)}};
  for (const std::string& name :
       {"c/.grader/backup/2/" + box_place, "c/build/judge/" + box_place, "c/.history/" + box_place,
        "__MACOSX/c/" + ours + "._box.hpp", "c/" + ours + "._box.hpp",
        std::string("c/solutions/01-ownership/src/patina/box.hpp"),
        std::string("c/grader/starters/01-ownership/src/patina/box.hpp"),
        std::string("c/grader/alternates/01-ownership/1a-x/src/patina/box.hpp"),
        std::string("c/labs/01-ownership/tests/1a/box.hpp")})
    files.emplace_back(name, old);
  const Submission submission = found_in(files);
  CHECK(is_clean(submission));
  CHECK(submission.receipt.left_out.empty());
  for (const Lab& lab : real_course().labs) {
    const Submission of_lab = take_submission(real_course(), select(real_course(), {lab.id}, false),
                                              {{"", fs::path(PATINA_ROOT) / "labs" / lab.folder}});
    CHECK(of_lab.refused_tasks.empty());
    CHECK(of_lab.receipt.missing.empty());
  }
}

TEST_CASE("finding: a copy that nothing includes is left out, and named if it holds other work") {
  const std::string old = solved(box_place) + "int old;\n";
  for (const char* copy : {"box - Copy.hpp", "box_old.hpp", "old/box.hpp"}) {
    const Submission submission = found_in({{box_place, solved(box_place)}, {ours + copy, old}});
    CHECK(is_clean(submission));
    CHECK(submission.files.size() == 1);
    CHECK(has_note(submission, copy));
  }
  for (const char* litter : {"box.hpp~", ".box.hpp.swp", "#box.hpp#", "box.hpp.orig", "$x.hpp"}) {
    const Submission submission = found_in({{box_place, solved(box_place)}, {ours + litter, "x"}});
    CHECK(is_clean(submission));
    CHECK(submission.receipt.notes.empty());
  }
}

TEST_CASE("finding: work beats a starter, and equal versions are one") {
  const std::string right = solved(box_place);
  for (const std::string& name : {std::string("done/box.hpp"), ours + "box (1).hpp"})
    CHECK(is_clean(found_in({{box_place, starter_of(box_place)}, {name, right}})));
  CHECK(is_clean(found_in({{"box.hpp", right}, {box_place, with_line_ends(right, "\r\n")}})));
  const Submission blank = found_in({{box_place, starter_of(box_place)}});
  CHECK(blank.receipt.unchanged == Names{box_place});
  CHECK(blank.receipt.problem == "nothing-found");
}

TEST_CASE("finding: two versions refuse their task by both names, and no other task") {
  for (const auto& [one, other] : Files{{"a/" + box_place, "b/" + box_place},
                                        {box_place, "last/box.hpp"},
                                        {"box-1.hpp", "box-2.hpp"}}) {
    const Files files = {{one, "int a;"}, {other, "int b;"}, {"rc.hpp", "int rc;"}};
    const Submission submission = found_in(files, "01");
    CHECK(submission.receipt.problem == "ambiguous");
    REQUIRE(submission.refused_tasks.size() == 1);
    CHECK(has(submission.refused_tasks.at("1a"), " " + one));
    CHECK(has(submission.refused_tasks.at("1a"), " " + other));
    CHECK(found_in(files, "1b").receipt.problem.empty());
  }
}

TEST_CASE("finding: the files of another lab are refused, and named") {
  const Submission submission = found_in({{"x/mutex.hpp", "int x;\n"}});
  CHECK(submission.receipt.problem == "nothing-found");
  CHECK(has(submission.refusal, "x/mutex.hpp (a file of lab 02)"));
}

TEST_CASE("finding: an included file is taken under any name, also from a flat upload") {
  struct Added {
    std::string included;
    std::string name;
    std::string place;
  };
  for (const auto& [included, name, place] :
       std::vector<Added>{{R"("my own.inl")", ours + "my own.inl", ours + "my own.inl"},
                          {R"("detail/box.hpp")", ours + "detail/box.hpp", ours + "detail/box.hpp"},
                          {R"("../up")", lab_src + "up", lab_src + "up"},
                          {"<mine/tools.h>", lab_src + "mine/tools.h", lab_src + "mine/tools.h"},
                          {"<patina/tools.hpp>", "tools-1.hpp", ours + "tools.hpp"},
                          {R"("detail/tools.tpp")", "tools.tpp", ours + "detail/tools.tpp"}}) {
    INFO(included);
    const std::string text = "#include <vector>\n#include " + included + "\n";
    CHECK(found_in({{box_place, text}, {name, "int x;\n"}, {"vector.hpp", "int y;\n"}}).files ==
          Texts{{box_place, text}, {place, "int x;\n"}});
  }
}

TEST_CASE("finding: an added file may not hide a header, nor speak to CMake or the compiler") {
  for (const char* name : {"vector", "string.h", "testkit/catch.hpp", "patina/base/assert.hpp",
                           "a${b}.hpp", "patina/box.hpp.gch", "patina", "patina/rc.hpp/x"}) {
    INFO(name);
    const std::string text = std::string("#include <") + name + ">\n";
    CHECK(has(found_in({{box_place, text}, {lab_src + name, "int x;\n"}}).refusal, lab_src + name));
  }
}

TEST_CASE("finding: a .cpp file stands by for the linker, unless it is a program") {
  const Submission submission = found_in({{"box.hpp", solved(box_place)},
                                          {"more.cpp", "#include \"more.hpp\"\n"},
                                          {"more.hpp", "int f();\n"},
                                          {"try.cpp", "int main() {}\n"}});
  CHECK(submission.for_linking == std::set{ours + "more.cpp", ours + "more.hpp"});
  CHECK(submission.receipt.left_out == Names{"try.cpp"});
}

TEST_CASE("finding: archives are read in folders and in archives, down to a depth") {
  if (!has_bsdtar()) return skip("this needs bsdtar, and bubblewrap that starts");
  const TempFolder desk;
  std::string bytes = tar_of({{box_place, solved(box_place)}});
  for (int depth = 1; depth <= archive_depth_max; ++depth) {
    desk.write("folder/lab.tar-1.gz", bytes);
    CHECK(is_clean(uploaded({{"", desk / "folder"}})));
    CHECK(is_clean(uploaded({{"no ending", desk / "folder/lab.tar-1.gz"}})));
    bytes = tar_of({{"inner.tar", bytes}});
  }
  desk.write("deep.tar", bytes);
  CHECK(has(uploaded({{"deep.tar", desk / "deep.tar"}}).refusal, "nested more than"));
  desk.write("empty.zip", "");
  desk.write("1.hpp", solved(box_place));
  CHECK(has(uploaded({{"e.zip", desk / "empty.zip"}}).refusal, "e.zip: This file is empty"));
  const Submission both = uploaded({{"e.zip", desk / "empty.zip"}, {"box.hpp", desk / "1.hpp"}});
  CHECK(is_clean(both));
  CHECK(has_note(both, "e.zip"));
}

TEST_CASE("finding: all archives share one limit in bytes, to which a build does not count") {
  if (!has_bsdtar()) return skip("this needs bsdtar, and bubblewrap that starts");
  const TempFolder desk;
  const std::string half(archive_bytes_max / 2, 'x');
  desk.write("built.tar", tar_of({{"c/build/plain/a", half}, {box_place, solved(box_place)}}));
  desk.write("film.tar", tar_of({{"film.mp4", half}}));
  const Upload built{"built.tar", desk / "built.tar"};
  const Upload film{"film.tar", desk / "film.tar"};
  CHECK(is_clean(uploaded({built, film})));
  CHECK(has(uploaded({built, film, film}).refusal, "larger than 64 MB"));
}
