// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Saves compile time when a learner's header has an error. Once one unit has hit the error, other
// units that include the header are failed without being compiled in full.
//
// Interface:
//   learners_error(output, root)   the compiler's first error, if it is in a learner's file
//   errors.note(output)            call after a unit has failed. Records and returns its error if
//                                  this is the first error seen in a learner's file
//   errors.failure_of(unit)        the compiler's output, if the recorded error also breaks `unit`
//
// Invariant: this shortcut changes no verdict. Before failure_of() fails a single file, it compiles
// just the file's prelude and leading #include lines, and checks that the same error appears. These
// lines come before the file's own code, so compiling the whole file would give that error too.
// Thread rule: safe to call from any thread.
#pragma once

#include <grader/engine/build/object_store.hpp>

#include <filesystem>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <tuple>

namespace grader {

struct LearnersError {
  std::string path;  // as the compiler wrote it
  std::string line;  // "labs/01-ownership/src/patina/box.hpp:7:3: error: expected ';'"
  bool is_in_instantiation = false;
};

std::optional<LearnersError> learners_error(const std::string& output,
                                            const std::filesystem::path& root);

class HeaderErrors {
 public:
  HeaderErrors(std::filesystem::path root, const ObjectStore& store);

  std::optional<LearnersError> note(const std::string& output);
  std::optional<std::string> failure_of(const Unit& unit);

 private:
  using Beginning = std::tuple<const Toolchain*, const Prelude*, std::string>;

  const std::filesystem::path root_;
  const ObjectStore& store_;
  std::mutex mutex_;  // also held while a check runs, so that no second thread repeats it
  std::optional<LearnersError> error_;
  std::map<Beginning, os::Completed> checks_;
};

}  // namespace grader
