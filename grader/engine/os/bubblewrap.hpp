// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A sandbox for code that nobody trusts, made by bubblewrap.
//
// Interface:
//   View                  what a program sees besides the system's programs and the toolchain
//   sandbox_words(view)   the words that start a program in it: os::Command and os::Job take them
//   sandbox_trouble()     bubblewrap's own words where this machine can't make one; empty if it can
//   trust_container()     this machine is a container that judges one submission and then is
//                         thrown away: from now on the container is the sandbox, and
//                         sandbox_words() gives none
//
// Invariants of a sandbox: no network; no file of this machine but those in the view; nothing can
// be written but what the view says; no process outlives the first one; no capability, for root
// neither. All this or nothing: there is no weaker sandbox to fall back to, unless somebody asks
// for it by name. Thread rule: any.
#pragma once

#include <cstddef>
#include <filesystem>
#include <string>
#include <vector>

namespace grader::os {

struct Cover {
  std::filesystem::path place;
  std::filesystem::path by;  // stands in its place, and can't be written
};

struct View {
  std::vector<std::filesystem::path> readable;
  std::vector<std::filesystem::path> writable;
  std::vector<Cover> covers;   // win over what is readable and writable
  std::filesystem::path work;  // in memory: empty at first, gone at the end; may be left out
  std::size_t memory_bytes = std::size_t{64} << 20;  // of each folder in memory
};

std::vector<std::string> sandbox_words(const View& view);
std::string sandbox_trouble();
void trust_container();

}  // namespace grader::os
