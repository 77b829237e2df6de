// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Folder: a new folder for a test's files, which goes when the test ends.
//
// Interface:
//   const Folder folder;     folder / "shop.db" is a path in it
// Thread rule: one thread.
#pragma once

#include <cstdlib>
#include <filesystem>
#include <string>

#include <catch2/catch.hpp>

namespace engine_tests {

class Folder {
 public:
  Folder() : path_(std::filesystem::temp_directory_path() / "patina-engine-XXXXXX") {
    REQUIRE(::mkdtemp(path_.data()) != nullptr);
  }
  ~Folder() { std::filesystem::remove_all(path_); }
  Folder(const Folder&) = delete;
  Folder& operator=(const Folder&) = delete;

  std::string operator/(const std::string& name) const { return path_ + "/" + name; }

 private:
  std::string path_;
};

}  // namespace engine_tests
