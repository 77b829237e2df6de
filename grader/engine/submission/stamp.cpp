// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/sha256.hpp>
#include <grader/course/syntax/lexer.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/submission/source_text.hpp>
#include <grader/engine/submission/stamp.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <map>

namespace grader {
namespace fs = std::filesystem;
namespace {

constexpr std::size_t stamp_bytes_max = 262144;
constexpr std::size_t stamp_line_bytes_max = 256;
constexpr std::size_t digest_digits = 16;

// Computes the lines of a stamp for one task. Paths in this class are relative to the course's
// root.
class TestDigests {
 public:
  explicit TestDigests(const Course& course) : course_(course) {}

  std::string lines_for(const Task& task) {
    const fs::path tests = fs::path("labs") / course_.lab_of(task).folder / "tests";
    std::set<fs::path> files;
    for (const fs::path& file : sources_under(tests))
      if (file.parent_path() == tests) add_with_includes(file, files);
    for (const fs::path& file : sources_under(tests / task.id)) add_with_includes(file, files);
    Sha256 digest;
    Sha256 code;
    std::string details;
    for (const Test* test : course_.tests_of(task)) {
      if (test->is_hidden) continue;
      const std::string limits =
          fmt::format("{} {} {}\n", test->id, test->timeout_s, fmt::join(test->modes, ","));
      digest.add(limits);
      details += without_margins("test " + limits.substr(0, limits.size() - 1)) + "\n";
    }
    for (const fs::path& file : files) {
      const std::string& checksum = scanned(file).checksum;
      digest.add(checksum);
      code.add(checksum);
      const std::string name = file.lexically_relative(tests).generic_string();
      if (name.starts_with(task.id + "/"))
        details += fmt::format("file {} {}\n", name, checksum.substr(0, digest_digits));
    }
    return fmt::format("tests {0} {1}\ncode {0} {2}\n{3}", task.id,
                       digest.hex().substr(0, digest_digits), code.hex().substr(0, digest_digits),
                       details);
  }

 private:
  struct Scanned {
    std::string checksum;
    std::vector<fs::path> needs;
  };

  // Subfolders named tests/ are skipped. A handout does not contain the testkit's own tests, and
  // its digests must still equal those of the full course.
  const std::vector<fs::path>& sources_under(const fs::path& folder) {
    const auto [known, is_new] = folders_.try_emplace(folder);
    if (!is_new) return known->second;
    for (const fs::path& file : files_under(course_.root / folder)) {
      const fs::path inside = file.lexically_relative(course_.root / folder);
      const std::string name = "/" + inside.generic_string();
      if (name.ends_with(".cpp") && !has(name, "/tests/") && !has(name, "/."))
        known->second.push_back(folder / inside);
    }
    return known->second;
  }

  // testkit/life.hpp is implemented in life.cpp, and testkit/raft/*.hpp in the folder raft/.
  void add_testkit(const fs::path& header, std::vector<fs::path>& needs) {
    const fs::path testkit = "grader/testkit";
    const fs::path module = header.begin()->stem();
    needs.push_back(testkit / "include/testkit" / header);
    needs.push_back(testkit / (module.string() + ".cpp"));
    const std::vector<fs::path>& bodies = sources_under(testkit / module);
    needs.insert(needs.end(), bodies.begin(), bodies.end());
  }

  const Scanned& scanned(const fs::path& file) {
    static const Pattern include(R"re( *include *(?:"([^"]+)"|<testkit/([^>]+)>))re");
    const auto [known, is_new] = files_.try_emplace(file);
    Scanned& source = known->second;
    if (!is_new) return source;
    const std::string text = read_text(course_.root / file);
    source.checksum = checksum_of_code(text);
    for (const std::string_view directive : directives_of(text)) {
      const auto found = include.find(std::string(directive));
      if (found && (*found)[1].empty()) add_testkit((*found)[2], source.needs);
      if (found && (*found)[2].empty())
        source.needs.push_back((file.parent_path() / (*found)[1]).lexically_normal());
    }
    return source;
  }

  void add_with_includes(const fs::path& file, std::set<fs::path>& files) {
    if (files.contains(file) || !fs::is_regular_file(course_.root / file)) return;
    files.insert(file);
    for (const fs::path& needed : scanned(file).needs) add_with_includes(needed, files);
  }

  const Course& course_;
  std::map<fs::path, Scanned> files_;
  std::map<fs::path, std::vector<fs::path>> folders_;
};

// For each line that begins with `start`, maps its second word to the rest of the line. For
// example, "test 1a.01 5 asan" maps "1a.01" to "5 asan".
std::map<std::string, std::string> stamp_lines(const std::string& stamp, const std::string& start) {
  std::map<std::string, std::string> found;
  for (const std::string& line : lines_of(stamp)) {
    const std::size_t begin = line.find(' ') + 1;
    const std::size_t end = line.find(' ', begin);
    if (line.starts_with(start)) found[line.substr(begin, end - begin)] = line.substr(end + 1);
  }
  return found;
}

// The keys (see stamp_lines) of the lines that differ between the two stamps, or that only one has.
std::set<std::string> differing_lines(const std::string& stamp, const std::string& own,
                                      const std::string& start) {
  std::vector<std::pair<std::string, std::string>> lines;
  std::ranges::set_symmetric_difference(stamp_lines(stamp, start), stamp_lines(own, start),
                                        std::back_inserter(lines));
  std::set<std::string> names;
  for (const auto& [name, rest] : lines) names.insert(name);
  return names;
}

}  // namespace

std::string stamp_for(const Course& course, const std::set<const Lab*>& labs) {
  TestDigests digests(course);
  std::string stamp = "version " PATINA_VERSION "\n";
  for (const Lab* lab : labs)
    for (const Task& task : lab->tasks) stamp += digests.lines_for(task);
  for (const Assignment& assignment : course.syllabus.assignments) {
    stamp += "assigned " + assignment.name;
    for (const AssignedTask& task : assignment.tasks) stamp += " " + task.id;
    stamp += assignment.tasks.empty() ? " -\n" : "\n";
  }
  return stamp;
}

bool is_stamp(std::string_view name) {
  std::string path = "/" + std::string(name);
  std::ranges::replace(path, '\\', '/');
  return path.ends_with(std::string("/") + stamp_file);
}

std::string stamp_among(const std::vector<Entry>& entries) {
  static const Pattern form(
      R"(version \d[\w.+-]*|(?:tests|code) \w+ \w+|(?:test|file|assigned) [\w./+-]+ [\w., -]+)");
  std::string stamp;
  for (const Entry& entry : entries) {
    if (entry.kind != Entry::Kind::file || !is_stamp(entry.name)) continue;
    for (const std::string& typed : lines_of(as_source(entry.text))) {
      const std::string line = without_margins(typed);
      const bool fits = line.size() <= stamp_line_bytes_max && stamp.size() < stamp_bytes_max;
      if (fits && form.matches(line)) stamp += line + "\n";
    }
  }
  return version_in(stamp).empty() ? "" : stamp;
}

std::string version_in(const std::string& stamp) {
  constexpr std::string_view start = "version ";
  for (const std::string& line : lines_of(stamp))
    if (line.starts_with(start)) return line.substr(start.size());
  return "";
}

bool has_other_tests(const std::string& stamp, const std::string& own, const std::string& task) {
  return std::ranges::any_of(lines_of(stamp), [&](const std::string& line) {
    return line.starts_with("tests " + task + " ") && !has(own, line + "\n");
  });
}

std::vector<std::string> other_tests(const std::string& stamp, const std::string& own,
                                     const std::string& task, const std::set<std::string>& passed) {
  if (!has_other_tests(stamp, own, task)) return {};
  if (stamp_lines(stamp, "code " + task).empty()) return {say("class.differs-unknown")};
  std::vector<std::string> found;
  if (!differing_lines(stamp, own, "code " + task).empty()) {
    for (const std::string& file : differing_lines(stamp, own, "file " + task + "/"))
      found.push_back(say("class.differs-file", file));
    if (found.empty()) found.push_back(say("class.differs-shared"));
  }
  const auto theirs = stamp_lines(stamp, "test " + task + ".");
  const auto ours = stamp_lines(own, "test " + task + ".");
  for (const std::string& test : differing_lines(stamp, own, "test " + task + ".")) {
    if (!theirs.contains(test) || !ours.contains(test)) {
      found.push_back(say(ours.contains(test) ? "class.differs-new" : "class.differs-gone", test));
    } else if (!passed.contains(test)) {
      const std::string before = theirs.at(test).substr(0, theirs.at(test).find(' '));
      const std::string now = ours.at(test).substr(0, ours.at(test).find(' '));
      found.push_back(
          say(before == now ? "class.differs-modes" : "class.differs-timeout", test, before, now));
    }
  }
  return found;
}

bool is_newly_assigned(const std::string& stamp, const std::string& own, const std::string& task) {
  const auto theirs = stamp_lines(stamp, "assigned ");
  return std::ranges::any_of(stamp_lines(own, "assigned "), [&](const auto& ours) {
    return has(ours.second, task) && theirs.contains(ours.first) &&
           !has(theirs.at(ours.first), task);
  });
}

}  // namespace grader
