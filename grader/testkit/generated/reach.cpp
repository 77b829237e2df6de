// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/reach.hpp>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <mutex>
#include <set>
#include <string>

namespace testkit {
namespace {

const char* reach_file() {
  static const char* const file = std::getenv("PATINA_REACH");
  return file;
}

// Appends a line to the coverage file, with a single write. Returns false, and writes nothing, if
// this process has written the same line before.
bool write_once(std::string_view name, std::string_view operation, std::string_view kind,
                std::string_view standing) {
  static std::mutex mutex;
  static std::set<std::string> written;
  std::string line(name);
  for (const std::string_view field : {operation, kind, standing}) line.append("\t").append(field);
  const std::scoped_lock lock(mutex);
  if (!written.insert(line).second) return false;
  std::ofstream(reach_file(), std::ios::app) << line + "\n";
  return true;
}

}  // namespace

Reach::Reach(std::string_view name, std::vector<std::string_view> operations, Pairs illegal)
    : name_(name), operations_(std::move(operations)), illegal_(std::move(illegal)) {}

bool Reach::is_measured() { return reach_file() != nullptr; }

bool Reach::is_illegal(std::string_view operation, std::string_view kind) const {
  return std::ranges::any_of(illegal_, [&](const auto& pair) {
    return (pair.first == operation || pair.first == "*") &&
           (pair.second == kind || pair.second == "*");
  });
}

// The first time that a kind of state is named, this also writes one line for each operation, which
// says whether the operation is legal in that state.
void Reach::count(std::string_view operation, const Kinds& kinds) const {
  if (!is_measured()) return;
  for (const auto& [kind, holds] : kinds) {
    for (const std::string_view each : operations_)
      if (!write_once(name_, each, kind, is_illegal(each, kind) ? "illegal" : "legal")) break;
    if (holds) write_once(name_, operation, kind, "reached");
  }
}

}  // namespace testkit
