// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Child: a program that answers each line on its standard input with one line.
//
// Interface:
//   Child child(command)               starts the program; the destructor kills it
//   Child child(command, assignment)   starts a test program, which reads `assignment` on
//                                      descriptor 3. Its records on descriptor 4 are dropped, and
//                                      its memory is limited
//   child.ask(line)                    returns the answer, or nothing if the program has ended or
//                                      runs or sleeps for five seconds without answering
//   child.fate()                       after a failed ask(), a sentence that says what happened
//   built_app(root, name, tree)        builds a program of lab 03 as ./grade play does, and returns
//                                      its path
// Thread rule: one thread.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace grader::workshop {

class Child {
 public:
  explicit Child(std::vector<std::string> command, const std::string& assignment = "");
  Child(const Child&) = delete;
  Child& operator=(const Child&) = delete;
  ~Child() { stop(); }

  std::optional<std::string> ask(const std::string& line);
  [[nodiscard]] const std::string& fate() const { return fate_; }

 private:
  int stop();  // kills the process, and returns its status from waitpid()

  int process_ = -1, socket_ = -1;
  std::string input_, fate_;
};

std::string built_app(const std::filesystem::path& root, const std::string& name,
                      const std::string& tree);

}  // namespace grader::workshop
