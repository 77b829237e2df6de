// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/build/object_store.hpp>
#include <grader/engine/os/file_lock.hpp>
#include <grader/tests/support/temp_folder.hpp>

#include <catch2/catch.hpp>

#include <chrono>

namespace grader::object_store_test {

namespace fs = std::filesystem;

using std::chrono::hours;
using std::chrono::minutes;

namespace {

// Adds a program to the store, as a sparse file. Two such programs exceed the store's size limit
// for objects and programs.
fs::path add_program(const TempFolder& build, const std::string& mode, const std::string& name,
                     fs::file_time_type used) {
  const std::string entry = mode + "/store/programs/" + name + "/program";
  build.write(entry, "");
  fs::resize_file(build / entry, std::uintmax_t{600} << 20);
  fs::last_write_time(build / entry, used);
  return build / entry;
}

// Adds a precompiled header. Two of them exceed the store's size limit for precompiled headers.
fs::path add_precompiled(const TempFolder& build, const std::string& mode,
                         fs::file_time_type used) {
  const std::string entry = mode + "/store/preludes/key.hpp.gch";
  build.write(entry, "");
  fs::resize_file(build / entry, std::uintmax_t{1200} << 20);
  fs::last_write_time(build / entry, used);
  return build / entry;
}

}  // namespace

TEST_CASE("A full store keeps what a build has used, however long the build took") {
  const TempFolder build;
  const auto began = fs::file_time_type::clock::now() - minutes(GENERATE(0, 30, 600));
  const fs::path unused = add_program(build, "plain", "unused", began - hours(1));
  const fs::path first = add_program(build, "plain", "first", began);
  const fs::path last = add_program(build, "plain", "last", fs::file_time_type::clock::now());

  ObjectStore(build / "plain", TestBuild{}).trim(began);

  CHECK(fs::exists(first));
  CHECK(fs::exists(last));
  CHECK_FALSE(fs::exists(unused));
}

TEST_CASE("All build modes share one budget, and what was used last stays") {
  const TempFolder build;
  const auto now = fs::file_time_type::clock::now();
  const std::string newest = GENERATE("plain", "asan", "tsan");
  const std::string trimming = GENERATE("plain", "asan", "tsan");
  std::map<std::string, std::vector<fs::path>> entries;
  for (const std::string mode : {"plain", "asan", "tsan"}) {
    const auto used = now - hours(mode == newest ? 1 : 2);
    entries[mode] = {add_program(build, mode, "one", used), add_precompiled(build, mode, used)};
  }

  ObjectStore(build / trimming, TestBuild{}).trim(now);

  for (const auto& [mode, files] : entries)
    for (const fs::path& file : files) CHECK(fs::exists(file) == (mode == newest));
}

TEST_CASE("A build in idle time keeps what the last preview has used, although that is older") {
  const TempFolder build;
  const auto now = fs::file_time_type::clock::now();
  const fs::path of_earlier_task = add_program(build, "plain", "earlier", now - hours(4));
  const fs::path program = add_program(build, "plain", "previewed", now - hours(2));
  const fs::path header = add_precompiled(build, "plain", now - hours(2));
  const fs::path idle_program = add_program(build, "asan", "idle", now - hours(1));
  const fs::path idle_header = add_precompiled(build, "asan", now);
  TestBuild idle;
  idle.kept_since = now - hours(3);

  ObjectStore(build / "asan", idle).trim(now);

  for (const fs::path& file : {program, header}) CHECK(fs::exists(file));
  for (const fs::path& file : {of_earlier_task, idle_program, idle_header})
    CHECK_FALSE(fs::exists(file));
}

TEST_CASE("A mode in which another grader is building keeps its objects and programs") {
  const TempFolder build;
  const auto now = fs::file_time_type::clock::now();
  const fs::path in_use = add_program(build, "tsan", "old", now - hours(1));
  add_program(build, "plain", "new", now);
  const FileLock other_grader(build / "tsan/grader.lock");

  ObjectStore(build / "plain", TestBuild{}).trim(now);

  CHECK(fs::exists(in_use));
}

}  // namespace grader::object_store_test
