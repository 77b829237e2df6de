// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// FunctionNames: which function of this process an address is in.
//
// Interface:
//   FunctionNames names;          reads the table of symbols in the program's own file
//   names.at(address)             "patina::cluster::Groups::turn"; in a library, perhaps its file
//
// A program that was stripped has no such table: then functions are named by the file that they are
// in. Reading takes some milliseconds, so do it away from the loop.
// Thread rule: one thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>

namespace patina::app {

class FunctionNames {
 public:
  FunctionNames();
  FunctionNames(const FunctionNames&) = delete;
  FunctionNames& operator=(const FunctionNames&) = delete;
  ~FunctionNames();

  std::string at(std::uintptr_t address);

 private:
  struct Function {
    std::uintptr_t end = 0;
    const char* name = nullptr;  // in the file
  };
  void read_symbols();

  const char* file_ = nullptr;  // mapped into memory; null: it could not be read
  std::size_t size_ = 0;
  std::uintptr_t base_ = 0;                       // what the system adds to addresses in the file
  std::map<std::uintptr_t, Function> functions_;  // by their first address
  std::map<std::uintptr_t, std::string> known_;
};

}  // namespace patina::app
