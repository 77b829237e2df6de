// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/git.hpp>
#include <grader/course/starters/starter_files.hpp>
#include <grader/course/text.hpp>

#include <fmt/chrono.h>

#include <ctime>

namespace grader {

namespace fs = std::filesystem;

namespace {

fs::path record_of(const fs::path& root, const std::string& path) {
  return root / ".grader/starter" / path;
}

// Is the committed text a starter? Learners commit their work, too.
bool is_committed_starter(const fs::path& root, const Starter& starter, const std::string& text) {
  if (committed_text(root, starter.path) != text) return false;
  const auto solution = committed_text(root, starter.solution);
  try {
    return solution && strip(*solution, starter.solution).text == text;
  } catch (const CourseError&) {  // markers that were faulty then
    return false;
  }
}

bool is_ours(const fs::path& root, const Starter& starter, const std::string& text) {
  const fs::path record = record_of(root, starter.path);
  return (fs::exists(record) && read_text(record) == text) ||
         is_committed_starter(root, starter, text);
}

// What an editor, a file manager or `patch` leaves behind is no part of the course.
std::vector<fs::path> sources_of_starters(const fs::path& folder) {
  std::vector<fs::path> files = files_under(folder);
  std::erase_if(files, [](const fs::path& file) {
    const std::string name = file.filename().string();
    for (const char* const ending : {"~", ".bak", ".orig", ".rej", ".save", ".swp", ".tmp"})
      if (name.ends_with(ending)) return true;
    return name.starts_with('.') || name.starts_with('#');
  });
  return files;
}

// A handout has no solutions to derive them from, and brings them as they are.
std::vector<Starter> handed_starters(const fs::path& root, const Lab& lab) {
  const fs::path folder = root / starters_of_handouts / lab.folder / "src";
  std::vector<Starter> starters;
  for (const fs::path& file : sources_of_starters(folder)) {
    const std::string inside = file.lexically_relative(folder).generic_string();
    starters.push_back({"labs/" + lab.folder + "/src/" + inside, "", read_text(file), {}});
  }
  return starters;
}

}  // namespace

std::vector<Starter> derive_starters(const fs::path& root, const Lab& lab) {
  const fs::path folder = root / "solutions" / lab.folder / "src";
  if (!fs::exists(folder)) return handed_starters(root, lab);
  std::vector<Starter> starters;
  for (const fs::path& file : sources_of_starters(folder)) {
    Starter starter;
    const std::string inside = file.lexically_relative(folder).generic_string();
    starter.solution = "solutions/" + lab.folder + "/src/" + inside;
    starter.path = "labs/" + lab.folder + "/src/" + inside;
    Stripped stripped = strip(read_text(file), starter.solution);
    starter.text = std::move(stripped.text);
    starter.regions = std::move(stripped.regions);
    starters.push_back(std::move(starter));
  }
  return starters;
}

int first_difference(std::string_view text, std::string_view other) {
  if (text == other) return 0;
  const auto lines = lines_of(text);
  const auto others = lines_of(other);
  std::size_t at = 0;
  while (at < lines.size() && at < others.size() && lines[at] == others[at]) ++at;
  return static_cast<int>(at) + 1;
}

Written write_starter(const fs::path& root, const Starter& starter, const fs::path& backup) {
  const fs::path file = root / starter.path;
  if (fs::exists(file)) {
    const std::string text = read_text(file);
    if (text == starter.text) return Written::same;
    if (!is_ours(root, starter, text)) return Written::kept;
  }
  restore_starter(root, starter, backup);
  return Written::written;
}

void restore_starter(const fs::path& root, const Starter& starter, const fs::path& backup) {
  const fs::path file = root / starter.path;
  if (fs::exists(file)) write_synced(backup / starter.path, read_text(file));
  write_synced(file, starter.text);
  write_text(record_of(root, starter.path), starter.text);
}

fs::path new_backup_folder(const fs::path& root) {
  const fs::path parent = root / ".grader/backup";
  const std::time_t now = std::time(nullptr);
  std::tm local{};
  ::localtime_r(&now, &local);
  const std::string stamp = fmt::format("{:%Y%m%d-%H%M%S}", local);
  fs::path folder = parent / stamp;
  for (int number = 2; fs::exists(folder); ++number)
    folder = parent / (stamp + "-" + std::to_string(number));
  return folder;
}

}  // namespace grader
