// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The export of a course platform is read as one submission per student, and the platform's
// gradebook gets only final scores. test_class_platforms.py judges whole exports.
#include <grader/course/catalogue.hpp>
#include <grader/engine/class/csv.hpp>
#include <grader/engine/class/grade_import.hpp>
#include <grader/engine/class/handed_in.hpp>
#include <grader/tests/support/temp_folder.hpp>

#include <catch2/catch.hpp>

using namespace grader;

namespace {

using ExportLines = std::vector<std::string>;

// Writes the entries into a folder and reads it as an export. An entry is a file's "name" or
// "name=text". Returns "name|id|late|file,file," for each submission.
ExportLines read_export(const ExportLines& entries, EntryNames names = EntryNames::unknown) {
  const TempFolder folder;
  for (const std::string& entry : entries)
    folder.write(entry.substr(0, entry.find('=')), entry.substr(entry.find('=') + 1));
  ExportLines found;
  for (const HandedIn& one : handed_in(folder.path(), "/nowhere", names)) {
    std::string line = one.name + "|" + one.id + (one.is_late ? "|late|" : "|");
    for (const Upload& upload : one.uploads) line += upload.name + ",";
    found.push_back(line);
  }
  return found;
}

// Without a score, the learner waits.
ClassRow graded_row(const std::string& platform, const std::string& name, const std::string& id,
                    const std::string& score) {
  ClassRow row;
  row.key = row.name = name;
  row.platform = platform;
  row.id = id;
  row.grade.points = hundredths_in(score);
  row.grade.upload = "upload of " + name;
  row.is_importable = row.is_in_download = true;
  return row;
}

ClassResults results_with(const std::vector<ClassRow>& rows) {
  load_catalogue(PATINA_ROOT);
  ClassResults results;
  results.term.scale.tests = Hundredths::of(100);
  results.rows = rows;
  for (const ClassRow& row : rows) {
    results.term.learners[row.key] = static_cast<const Learner&>(row);
    results.entries.rows[row.grade.upload]["score"] = {{"decisions-1.csv", 2}};
  }
  return results;
}

// A class with one ordinary score, an ordinary zero, and three rows that must not be exported to a
// gradebook: one is missing from the download, one waits, and one belongs to no student.
ClassResults graded_class(const std::string& platform) {
  ClassResults results =
      results_with({graded_row(platform, "=A, \"a\"", "1", "66.67"),
                    graded_row(platform, "B", "2", "0"), graded_row(platform, "C", "3", "80"),
                    graded_row(platform, "D", "4", ""), graded_row("", "stray.zip", "", "100")});
  results.rows[2].is_in_download = false;
  return results;
}

ImportPlan import_for(const std::string& platform) { return {platform, "01", "", "", {}, {}}; }

}  // namespace

TEST_CASE("Canvas' files are joined by the student's id", "[class]") {
  CHECK(read_export({"studenta_104_9001_box-1.hpp", "studenta_104_9002_rc.hpp",
                     "studenta_105_9003_lab1.zip", "b_van_é_LATE_106_9004_20261234_1_lab.zip",
                     "c_7_8_2026_lab.zip", "team_2_107_9005_lab1.zip", "team_3_LATE_108_text.html",
                     "LATE_anon_x7Yq2_9006_lab1.zip", "__MACOSX/._x", ".DS_Store"}) ==
        ExportLines{"anon_x7Yq2|anon_x7Yq2|late|lab1.zip,", "b_van_é|106|late|20261234_1_lab.zip,",
                    "c|7|2026_lab.zip,", "studenta|104|box-1.hpp,rc.hpp,", "studenta|105|lab1.zip,",
                    "team_2|107|lab1.zip,", "team_3|108|"});
}

TEST_CASE("Of two downloads from Canvas in one folder, the later upload counts", "[class]") {
  CHECK(read_export({"a_1_998_box.hpp", "a_1_999_rc.hpp", "a_1_1000_box-1.hpp", "b_2_5_lab.zip",
                     "b_LATE_2_6_final.zip", "c_3_7_lab.tar.gz", "c_3_8_lab.tar-1.gz"}) ==
        ExportLines{"a|1|box-1.hpp,rc.hpp,", "b|2|late|final.zip,", "c|3|lab.tar-1.gz,"});
}

TEST_CASE("A student whose name changed between two downloads from Canvas has one submission",
          "[class]") {
  CHECK(read_export({"a_1_10_box.hpp", "z_1_10_box.hpp", "z_1_11_rc.hpp"}, EntryNames::canvas) ==
        ExportLines{"z|1|box.hpp,rc.hpp,"});
  CHECK(read_export({"old_1_10_box.hpp", "new_1_11_box-1.hpp", "b_2_5_a.zip", "c_3_6_a.zip",
                     "d_4_7_a.zip"}) ==
        ExportLines{"b|2|a.zip,", "c|3|a.zip,", "d|4|a.zip,", "new|1|box-1.hpp,"});
}

TEST_CASE("After an extension, the same file in two downloads from Canvas is not late", "[class]") {
  CHECK(read_export({"a_LATE_1_10_box.hpp", "a_1_10_box.hpp"}) == ExportLines{"a|1|box.hpp,"});
  CHECK(read_export({"a_LATE_1_10_box.hpp", "a_LATE_1_11_rc.hpp", "a_1_10_box.hpp",
                     "a_1_11_rc.hpp"}) == ExportLines{"a|1|box.hpp,rc.hpp,"});
}

TEST_CASE("An upload to Canvas that is on time replaces an earlier late one", "[class]") {
  CHECK(read_export({"a_LATE_1_10_lab.zip", "a_1_11_final.zip"}) == ExportLines{"a|1|final.zip,"});
}

TEST_CASE("Names that only resemble Canvas' are not joined", "[class]") {
  CHECK(read_export({"a_2026_10_lab.zip", "b_2026_11_lab.zip"}).at(0).starts_with("a_2026_10_"));
  CHECK(read_export({"hw_1_2_a.zip", "hw_1_2_b.zip"}).size() == 2);
  CHECK(read_export({"hw_1_2_a.zip", "hw_1_3_b.zip"}, EntryNames::plain).size() == 2);
}

TEST_CASE("Moodle's folders and flat files are joined by the participant's number", "[class]") {
  CHECK(
      read_export({"É, A_11_assignsubmission_file/lab1.zip",
                   "É, A_11_assignsubmission_onlinetext/onlinetext.html",
                   "B_12_assignsubmission_file_/box.hpp", "B_13_assignsubmission_file_my_box.hpp",
                   "B_13_assignsubmission_file_rc.hpp", "C_2_14_assignsubmission_onlinetext_/x",
                   "Default group_assignsubmission_file/box.hpp"}) ==
      ExportLines{"B|12|,", "B|13|my_box.hpp,rc.hpp,", "C_2|14|", "Default group||,", "É, A|11|,"});
}

TEST_CASE("Blackboard's last attempt with a file counts, under its receipt's names", "[class]") {
  const std::string first = "Lab_1_a_b_attempt_2026-10-01-12-00-00";
  const std::string second = "Lab_1_a_b_attempt_2026-10-02-08-00-00";
  CHECK(read_export({first + ".txt=Name: A (B) C (a_b)\r\n", first + "_old.zip",
                     second + ".txt=Name: A (B) C (a_b)\n\nFiles:\n\tOriginal filename: ../box " +
                         "(1).hpp\n\tFilename: " + second + "_box%20%281%29.hpp\n",
                     second + "_box%20%281%29.hpp", second + "_notes.txt",
                     "Lab_1_a_b_attempt_2026-10-03-08-00-00.txt=Name: A (B) C (a_b)\n",
                     "Lab_1_c_1_2_d_attempt_2026-10-01-12-00-00_lab1.zip",
                     "Lab_1_Team 2_attempt_2026-10-01-12-00-00.txt=Name: Team 2\n"}) ==
        ExportLines{"A (B) C|a_b|box (1).hpp,notes.txt,", "Team 2|Team 2|",
                    "c_1_2_d|c_1_2_d|lab1.zip,"});
}

TEST_CASE("Blackboard's names are read in another language, and without receipts", "[class]") {
  CHECK(read_export({"Lab 1_u1_poging_2026-10-01-12-00-00.txt=Naam: A (u1)\n",
                     "Lab 1_u1_poging_2026-10-01-12-00-00_lab1.zip"}) ==
        ExportLines{"A|u1|lab1.zip,"});
  CHECK(read_export({"Lab_1_a_b_attempt_2026-10-01-12-00-00_x.zip",
                     "Lab_1_c_attempt_2026-10-01-12-00-00_y.zip"}) ==
        ExportLines{"a_b|a_b|x.zip,", "c|c|y.zip,"});
}

TEST_CASE("A gradebook gets the settled scores, and no line for the others", "[class]") {
  const auto text_for = [](const std::string& platform) {
    const ClassResults results = graded_class(platform);
    const GradeImport grades = grade_import(import_for(platform), results);
    CHECK(grades.left_out.size() == 1);
    return grades.text;
  };
  CHECK(text_for("canvas") ==
        "Student,ID,SIS User ID,SIS Login ID,Section,\"Patina 01\"\r\nPoints Possible,,,,,100\r\n"
        "\"'=A, \"\"a\"\"\",1,,,,66.67\r\n\"B\",2,,,,0\r\n");
  CHECK(text_for("blackboard") ==
        "\"Username\",\"Patina 01\"\r\n\"1\",\"66.67\"\r\n\"2\",\"0\"\r\n");
  CHECK(grade_import(import_for("canvas"), graded_class("moodle")).grades == 0);
}

TEST_CASE("A teacher names the gradebook's column, and a grade typed there stays", "[class]") {
  ImportPlan plan = import_for("canvas");
  plan.column = "Lab 1 (77)";
  plan.roster = {{"Student", "ID", "Lab 1 (77)"}, {"A", "1", "70.00"}, {"B", "2", "0.00"}};
  ClassResults results = graded_class("canvas");
  const CsvTable lines = read_csv(grade_import(plan, results).text);
  REQUIRE(lines.size() == 2);
  CHECK(lines[0].back() == "Lab 1 (77)");
  CHECK(lines[1] == CsvRow{"B", "2", "", "", "", "0"});
  results.log.note({Logged::grade, results.rows[0].key, "70"});
  CHECK(grade_import(plan, results).grades == 2);
  CHECK_THROWS_AS(keys_for(results.term.learners, "3,9"), UsageError);
}

TEST_CASE("Moodle's worksheet is filled in for each member of a group, in any language",
          "[class]") {
  load_catalogue(PATINA_ROOT);
  const TempFolder folder;
  folder.write("sheet.csv", std::string(utf8_mark) +
                                "ID,Name,Gruppe,Bewertung,Kommentar\n"
                                "Teilnehmer/in5,A,Team_1,,\"a \"\"b\"\",\nc\"\n"
                                "Teilnehmer/in6,B,Team_1,,\nTeilnehmer/in7,C,Team 2,,\n"
                                "Teilnehmer/in18,D,Team 3,,\n");
  ImportPlan plan = import_for("moodle");
  plan.worksheet = read_table(folder / "sheet.csv", "");
  plan.column = "Bewertung";
  const ClassResults groups = results_with(
      {graded_row("moodle", "Team 1", "7", "90"), graded_row("moodle", "Gone", "18", "50")});
  CsvTable lines = read_csv(grade_import(plan, groups).text);
  REQUIRE(lines.size() == 3);
  CHECK(lines[1] == CsvRow{"Teilnehmer/in5", "A", "Team_1", "90", "a \"b\",\nc"});
  CHECK(lines[2].at(3) == "90");
  const ClassResults alone =
      results_with({graded_row("moodle", "D", "18", "70"), graded_row("moodle", "E", "8", "50")});
  lines = read_csv(grade_import(plan, alone).text);
  REQUIRE(lines.size() == 2);
  CHECK(lines[1] == CsvRow{"Teilnehmer/in18", "D", "Team 3", "70", ""});
}
