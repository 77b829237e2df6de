// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Cat: a value that prints when it is made, used and destroyed.
#pragma once

#include <array>
#include <cstdio>

class Cat {
 public:
  explicit Cat(const char* name) : name_(name) { std::printf("%s is made\n", name_); }
  Cat(const Cat&) = delete;
  Cat& operator=(const Cat&) = delete;
  ~Cat() { std::printf("%s is destroyed\n", name_); }

  void meow() const { std::printf("%s says meow\n", name_); }
  [[nodiscard]] bool is_asleep() const { return is_asleep_; }

 private:
  // glibc overwrites the first 16 bytes of a freed block with its own data. This padding puts the
  // name after those bytes, so a program that uses a freed Cat can still print the cat's name.
  [[maybe_unused]] std::array<char, 16> unused_{};
  const char* name_;
  bool is_asleep_ = true;
};
