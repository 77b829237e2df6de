// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/sha256.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/build_inputs.hpp>

#include <fmt/format.h>
#include <sys/stat.h>

#include <ctime>
#include <fstream>
#include <sstream>
#include <utility>

namespace grader {
namespace fs = std::filesystem;
namespace {

constexpr const char* open_record = "patina inputs 1 open";
constexpr const char* closed_record = "patina inputs 1 closed";
constexpr std::int64_t second_ns = 1'000'000'000;
constexpr std::int64_t coarsest_clock_ns = 2 * second_ns;  // of a file system (FAT)

std::int64_t nanoseconds(const timespec& time) { return time.tv_sec * second_ns + time.tv_nsec; }

std::int64_t now_ns() {
  timespec now{};
  ::clock_gettime(CLOCK_REALTIME, &now);
  return nanoseconds(now);
}

// The compiler complains about a file that cannot be read.
std::string hash_of(const std::string& file) {
  std::ifstream stream(file, std::ios::binary);
  Sha256 hash;
  char piece[65536];
  while (stream.read(piece, sizeof piece), stream.gcount() > 0)
    hash.add({piece, static_cast<std::size_t>(stream.gcount())});
  return hash.hex();
}

bool is_of_cmake(const fs::path& file) {
  return file.extension() == ".cmake" || file.filename() == "CMakeLists.txt";
}

// An editor's own copies come and go.
bool is_passing(const fs::path& file) {
  const std::string name = file.filename().string();
  return name.starts_with(".") || name.ends_with("~") || name.starts_with("#");
}

void add_files(const fs::path& folder, std::vector<fs::path>& files) {
  std::error_code error;
  for (fs::recursive_directory_iterator
           at(folder, fs::directory_options::skip_permission_denied, error),
       end;
       !error && at != end; at.increment(error)) {
    std::error_code gone;
    if (at->is_regular_file(gone) && !is_passing(at->path())) files.push_back(at->path());
  }
}

}  // namespace

BuildInputs::BuildInputs(fs::path root, fs::path folder)
    : root_(std::move(root)), folder_(std::move(folder)), record_(folder_ / "inputs") {
  read_record();
}

std::vector<fs::path> course_inputs(const fs::path& root) {
  std::vector<fs::path> files = {root / "CMakeLists.txt"};
  for (const char* part : {"labs", "solutions", "grader/testkit", "grader/hidden", "grader/cmake"})
    add_files(root / part, files);
  return files;
}

std::vector<fs::path> BuildInputs::files() const {
  std::vector<fs::path> files = course_inputs(root_);
  add_files(root_ / ".grader/play", files);
  add_files(folder_ / "overlay", files);
  return files;
}

// The program itself, behind all links: a system's upgrade puts another one there.
fs::path BuildInputs::compiler() const {
  static constexpr std::string_view mark = "CMAKE_CXX_COMPILER:";
  std::ifstream cache(folder_ / "CMakeCache.txt");
  std::error_code ignored;
  for (std::string line; std::getline(cache, line);)
    if (line.starts_with(mark))
      return fs::weakly_canonical(line.substr(line.find('=') + 1), ignored);
  return {};
}

bool BuildInputs::stamp_of(const std::string& file, Stamp& stamp) {
  struct stat about {};
  if (::stat(file.c_str(), &about) != 0) return false;
  stamp = {nanoseconds(about.st_ctim), about.st_ino, static_cast<std::uint64_t>(about.st_size)};
  return true;
}

InputChanges BuildInputs::look() {
  InputChanges changes;
  changes.is_unknown = !has_record_;
  looked_ns_ = now_ns();
  now_.clear();
  for (const fs::path& path : files()) {
    if (take(path.string())) continue;
    if (is_of_cmake(path))
      changes.is_configuration = true;
    else
      (last_.contains(path.string()) ? changes.edited : changes.added).push_back(path);
  }
  const std::string program = compiler().string();
  if (!program.empty() && !take(program)) changes.is_unknown = true;
  return changes;
}

// Notes the file as it is now. Returns whether it is what was built last, or gone.
bool BuildInputs::take(const std::string& file) {
  Input input;
  if (!stamp_of(file, input.stamp)) return true;
  const auto before = last_.find(file);
  const bool is_known = before != last_.end() && !before->second.hash.empty();
  const bool is_untouched = is_known && before->second.stamp == input.stamp;
  input.hash = is_untouched ? before->second.hash : hash_of(file);
  const bool is_same = is_untouched || (is_known && !is_open_ && before->second.hash == input.hash);
  now_[file] = std::move(input);
  return is_same;
}

void BuildInputs::begin() {
  const std::string program = compiler().string();  // known only once the folder is set up
  if (!program.empty()) take(program);
  write_record(true);
}

void BuildInputs::end() {
  for (auto& [file, input] : now_) {
    Stamp stamp;
    const bool is_same = stamp_of(file, stamp) && stamp == input.stamp &&
                         (!is_fresh(stamp) || hash_of(file) == input.hash);
    if (!is_same) input.hash.clear();
  }
  write_record(false);
}

// A second change within one tick of the clock leaves no trace in the system's data.
bool BuildInputs::is_fresh(const Stamp& stamp) const {
  return stamp.changed_ns > looked_ns_ - coarsest_clock_ns;
}

void BuildInputs::read_record() {
  std::ifstream stream(record_);
  std::string line;
  if (!std::getline(stream, line) || (line != open_record && line != closed_record)) return;
  is_open_ = line == open_record;
  while (std::getline(stream, line)) {
    std::istringstream words(line);
    Input input;
    std::string file;
    words >> input.hash >> input.stamp.changed_ns >> input.stamp.inode >> input.stamp.size;
    if (input.hash == "-") input.hash.clear();
    if (words.ignore(1) && std::getline(words, file)) last_[file] = input;
  }
  has_record_ = true;
}

void BuildInputs::write_record(bool is_open) const {
  std::string text = std::string(is_open ? open_record : closed_record) + "\n";
  for (const auto& [file, input] : now_) {
    const Stamp stamp = is_fresh(input.stamp) ? Stamp() : input.stamp;  // to be read again
    text += fmt::format("{} {} {} {} {}\n", input.hash.empty() ? "-" : input.hash, stamp.changed_ns,
                        stamp.inode, stamp.size, file);
  }
  write_text(record_, text);
}

}  // namespace grader
