// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/sha256.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/compile_unit.hpp>
#include <grader/engine/build/make_rule.hpp>
#include <grader/engine/build/object_store.hpp>
#include <grader/engine/build/strong_symbols.hpp>

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <fstream>
#include <map>
#include <mutex>
#include <set>
#include <utility>

namespace grader {
namespace fs = std::filesystem;
namespace {

constexpr std::uintmax_t logged_bytes_max = 1 << 20;

std::mutex& mutex_of_entry(const fs::path& entry) {
  static std::mutex mutex;
  static std::map<std::string, std::mutex> mutexes;
  const std::lock_guard lock(mutex);
  return mutexes[entry.string()];
}

// A temporary folder for one run of a tool.
class Workbench {
 public:
  explicit Workbench(const fs::path& store) : path_(store / "work" / unique_entry_name()) {
    fs::create_directories(path_);
  }
  Workbench(const Workbench&) = delete;
  Workbench& operator=(const Workbench&) = delete;
  ~Workbench() {
    std::error_code ignored;
    fs::remove_all(path_, ignored);
  }
  std::string operator/(const std::string& name) const { return (path_ / name).string(); }

 private:
  fs::path path_;
};

// Marks the entry as recently used, and returns whether it exists. An empty file, as left by a
// power cut, counts as missing.
bool mark_used(const fs::path& entry) {
  std::error_code absent;
  fs::last_write_time(entry, fs::file_time_type::clock::now(), absent);
  return !absent && has_content(entry);
}

void store_entry(const fs::path& made, const fs::path& entry) {
  fs::create_directories(entry.parent_path());
  fs::rename(made, entry);
}

// Is the cache key valid? It is if the compiler read only files that were hashed into the key, and
// none has changed since. Files inside the store itself are not checked.
bool was_read_as_keyed(const std::string& rule_file, const SourceList& closure,
                       const fs::path& folder) {
  std::set<std::string> keyed;
  for (const SourceFile* file : closure) {
    if (!is_unchanged(*file)) return false;
    keyed.insert(file->path);
  }
  if (!fs::exists(rule_file)) return false;
  const std::string own = (folder / "store/").string();
  const std::vector<std::string> read = prerequisites_in(read_text(rule_file));
  return std::all_of(read.begin(), read.end(), [&](const std::string& file) {
    return keyed.contains(file) || file.starts_with(own) ||
           keyed.contains((folder / file).lexically_normal().string()) ||
           has(file, "/overlay/");  // clang also lists the overlay headers of a PCH
  });
}

// Logs the compile time and the files of a unit, to help in finding out why a build was slow.
void note_time(const fs::path& log, const Unit& unit, std::chrono::duration<double> time) {
  std::string line = fmt::format("{:6.1f} {}", time.count(), unit.sees_task ? "edited" : "stable");
  for (const SourceFile* file : unit.files)
    line += " " + file->path.substr(file->path.rfind('/', file->path.rfind('/') - 1) + 1);
  std::error_code absent;
  const bool is_full = fs::file_size(log, absent) > logged_bytes_max;
  std::ofstream(log, is_full ? std::ios::trunc : std::ios::app) << line + "\n";
}

std::string program_key(const std::vector<std::string>& objects, const Recipe& recipe) {
  Sha256 hash;
  for (const std::string& object : objects) hash.add(object + "\n");
  for (const std::string& word : recipe.link) {
    struct stat about {};
    if (word.starts_with('/')) ::stat(word.c_str(), &about);
    hash.add(fmt::format("{} {} {} {}\n", word, about.st_size, about.st_ctim.tv_sec,
                         about.st_ctim.tv_nsec));
  }
  return hash.hex().substr(0, 32);
}

}  // namespace

fs::path warnings_file(const fs::path& object) { return object.string() + ".warnings"; }

std::string unique_entry_name() {
  static std::atomic<int> count{0};
  return fmt::format("{}-{}-{}", ::getpid(),
                     std::chrono::system_clock::now().time_since_epoch().count(), ++count);
}

ObjectStore::ObjectStore(fs::path folder, const TestBuild& options)
    : folder_(std::move(folder)),
      shared_(folder_ / "store"),
      own_(options.variant.empty() ? shared_ : options.variant.parent_path() / "store"),
      original_(original_store_of(folder_, options)),
      sandbox_(options.sandbox),
      kept_since_(options.kept_since),
      is_preview_(options.is_preview),
      wants_variables_(options.wants_variables),
      has_short_cuts_(!options.short_cuts.test.empty()) {}

os::Completed ObjectStore::run(const std::vector<std::string>& arguments,
                               os::Stop stopped_with) const {
  // LANGUAGE is cleared, or gettext would translate the compiler's messages despite LC_ALL.
  std::vector<std::string> environment = {"LC_ALL=C.UTF-8", "LANGUAGE="};
  if (!sandbox_.empty()) environment.insert(environment.end(), {"HOME=/tmp", "TMPDIR=/tmp"});
  os::Command command{arguments, folder_, environment, {}, sandbox_};
  command.stopped_with = stopped_with;
  return os::run_process(command);
}

fs::path ObjectStore::entry_of(const Unit& unit) const {
  const std::string key = has_variables(unit) ? unit.key + "-variables" : unit.key;
  return (unit.sees_task ? own_ : shared_) / "objects" / (key + object_ending(unit.kind));
}

bool ObjectStore::has(const Unit& unit) const {
  const fs::path entry = entry_of(unit);
  if (!has_content(entry)) take_from_other_stores(unit, entry);
  return has_content(entry);
}

fs::path ObjectStore::header_of(const Prelude& prelude) const {
  fs::path header = shared_ / "preludes" / (prelude.key + ".hpp");
  const std::lock_guard lock(mutex_of_entry(header));  // waits while it is being precompiled
  if (!has_content(header)) {
    const Workbench bench(shared_);
    write_text(bench / "prelude.hpp", prelude.text);
    store_entry(bench / "prelude.hpp", header);
  }
  return header;
}

bool ObjectStore::mark_precompiled_used(const Prelude* prelude) const {
  return prelude != nullptr && mark_used(shared_ / "preludes" / (prelude->key + ".hpp.gch"));
}

// A failure is ignored here: the units that include the prelude fail too, and report the error.
void ObjectStore::precompile(const Prelude& prelude) const {
  const fs::path header = header_of(wants_variables_ ? with_variables(prelude) : prelude);
  const fs::path entry = header.string() + ".gch";
  const std::lock_guard lock(mutex_of_entry(header));
  if (mark_used(entry)) return;
  const Workbench bench(shared_);
  const Recipe& recipe = prelude.toolchain->recipe;
  std::vector<std::string> words = recipe.compile.arguments;
  words.insert(words.end(), recipe.precompile.begin(), recipe.precompile.end());
  if (wants_variables_) words.emplace_back("-g2");
  words.insert(words.end(), {"-MMD", "-MT", "unit", "-MF", bench / "read", "-x", "c++-header",
                             header.string(), "-o", bench / "made"});
  if (run(words, os::Stop::all_work).status != 0 ||
      !was_read_as_keyed(bench / "read", prelude.closure, folder_))
    return;
  store_entry(bench / "made", entry);
  trim_precompiled();
}

Artifact ObjectStore::compile(const Unit& unit) const {
  fs::path entry = entry_of(unit);
  const std::lock_guard lock(mutex_of_entry(entry));
  mark_used(warnings_file(entry));
  // Mark the precompiled header as used even if the object is cached: the next edit will need it.
  if (unit.sees_task && !mark_precompiled_used(unit.task)) mark_precompiled_used(unit.base);
  if (mark_used(entry)) return {true, entry, ""};
  const Workbench bench(shared_);
  const CompileCommand command = command_for(unit);
  const auto start = std::chrono::steady_clock::now();
  const os::Completed done = compile_unit(unit, bench / "joined.cpp", [&](const auto& source) {
    std::vector<std::string> words = command.arguments;
    // With -pipe, the assembler runs in parallel with the compiler.
    words.insert(words.end(), {"-pipe", "-MMD", "-MT", "unit", "-MF", bench / "read", "-c", "-o",
                               bench / "made"});
    // Stop at the first error. A preview shows only one error, and a unit of several files is
    // retried file by file, so its own errors are never shown.
    if (is_preview_ || unit.files.size() > 1) words.emplace_back("-Wfatal-errors");
    words.insert(words.end(), source.begin(), source.end());
    return run(words, unit.sees_task ? os::Stop::outdated_work : os::Stop::all_work);
  });
  note_time(shared_ / "times.log", unit, std::chrono::steady_clock::now() - start);
  if (done.status != 0) return {false, {}, done.output};
  SourceList read = (unit.task == nullptr ? unit.base : unit.task)->closure;
  read.insert(read.end(), unit.closure.begin(), unit.closure.end());
  if (!was_read_as_keyed(bench / "read", read, folder_))
    entry.replace_filename(unique_entry_name() + object_ending(unit.kind));
  if (sandbox_.empty() && !done.output.empty()) write_text(warnings_file(entry), done.output);
  store_entry(bench / "made", entry);
  if (is_shared_with_original(unit)) copy_entry(entry, original_ / "objects" / entry.filename());
  has_grown_ = true;
  return {true, entry, ""};
}

os::Completed ObjectStore::check_syntax(const Unit& unit, const std::string& text) const {
  const Workbench bench(shared_);
  write_text(bench / "checked.cpp", text);
  std::vector<std::string> words = command_for(unit).arguments;
  if (is_preview_) words.emplace_back("-Wfatal-errors");
  words.insert(words.end(), {"-fsyntax-only", bench / "checked.cpp"});
  return run(words, os::Stop::outdated_work);
}

Artifact ObjectStore::link_file(const std::string& name, const Recipe& recipe,
                                const std::vector<std::string>& objects,
                                const std::vector<std::string>& archived) const {
  std::vector<std::string> all = objects;
  all.insert(all.end(), archived.begin(), archived.end());
  const fs::path entry = own_ / "programs" / program_key(all, recipe) / name;
  const std::lock_guard lock(mutex_of_entry(entry));
  if (mark_used(entry)) return {true, entry, ""};
  const Workbench bench(shared_);
  std::vector<std::string> words = {recipe.compile.arguments.front(), "-o", bench / "made"};
  words.insert(words.end(), objects.begin(), objects.end());
  if (!archived.empty()) {
    std::vector<std::string> pack = {"ar", "qcs", bench / "added.a"};
    pack.insert(pack.end(), archived.begin(), archived.end());
    if (const os::Completed done = run(pack); done.status != 0) return {false, {}, done.output};
    words.push_back(bench / "added.a");
  }
  words.insert(words.end(), recipe.link.begin(), recipe.link.end());
  std::vector<std::string> fast = words;
  fast.insert(fast.end(), recipe.fast_link.begin(), recipe.fast_link.end());
  os::Completed done = run(fast);
  // If the fast linker fails, retry with the system's linker, because the reports can parse its
  // messages. A preview with short cuts (short_cuts.hpp) skips the retry: after a failure it is
  // rebuilt without short cuts, and that build's messages are shown.
  if (done.status != 0 && !recipe.fast_link.empty() && !has_short_cuts_) done = run(words);
  if (done.status != 0) return {false, {}, done.output};
  store_entry(bench / "made", entry);
  has_grown_ = true;
  return {true, entry, ""};
}

bool ObjectStore::has_strong_symbol_of_header(const Unit& unit, const fs::path& object) const {
  return grader::has_strong_symbol_of_header(unit, object,
                                             [this](const auto& words) { return run(words); });
}

// Outside a sandbox, folders less than an hour old are kept, because `./grade prove` may be using
// them without the lock. `prove` never runs in a sandbox, so a sandboxed build removes them all.
void ObjectStore::forget_unfinished() const {
  const auto recently = fs::file_time_type::clock::now() - std::chrono::hours(1);
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(shared_ / "work", ignored))
    if (!sandbox_.empty() || entry.last_write_time(ignored) < recently)
      fs::remove_all(entry.path(), ignored);
}

}  // namespace grader
