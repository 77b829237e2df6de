// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Practice 4 of 10. What happens to the file when a copy of a Log is destroyed?
#include <cstdio>

class Log {
 public:
  explicit Log(const char* path) : file_(std::fopen(path, "a")) {}
  ~Log() {
    if (file_ != nullptr) std::fclose(file_);
  }

  void line(const char* text) { std::fprintf(file_, "%s\n", text); }

 private:
  std::FILE* file_;
};
