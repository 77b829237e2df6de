// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/build/object_store.hpp>
#include <grader/tests/support/temp_folder.hpp>

#include <catch2/catch.hpp>

#include <chrono>

namespace grader::object_store_test {

namespace fs = std::filesystem;

TEST_CASE("A full store keeps what a build has used, however long the build took") {
  const TempFolder folder;
  const auto began = fs::file_time_type::clock::now() - std::chrono::minutes(GENERATE(0, 30, 600));
  const auto add_program = [&](const std::string& name, fs::file_time_type used) {
    const std::string entry = "store/programs/" + name + "/program";
    folder.write(entry, "");
    fs::resize_file(folder / entry, std::uintmax_t{600} << 20);  // sparse; two exceed the budget
    fs::last_write_time(folder / entry, used);
    return folder / entry;
  };
  const fs::path unused = add_program("unused", began - std::chrono::hours(1));
  const fs::path first = add_program("first", began);
  const fs::path last = add_program("last", fs::file_time_type::clock::now());

  ObjectStore(folder.path(), TestBuild{}).trim(began);

  CHECK(fs::exists(first));
  CHECK(fs::exists(last));
  CHECK_FALSE(fs::exists(unused));
}

}  // namespace grader::object_store_test
