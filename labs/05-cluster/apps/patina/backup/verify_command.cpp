// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// `patina verify`: reads and checks a whole backup, like the first pass of a restore. It needs no
// cluster.
#include "backup_file.hpp"
#include "cli/stubs.hpp"
#include "copy_progress.hpp"

#include <patina/try.hpp>

#include <iostream>

namespace patina::app {

namespace {

BackupStep verify_backup(const std::string& path) {
  BackupReader file;
  PATINA_TRY(file.open(path));
  CopyProgress checked("checked");
  for (;;) {
    PATINA_TRY(const std::vector<std::string> words, file.next());
    if (words.empty()) break;
    for (std::size_t i = 0; i < words.size(); i += 2) checked.add(words[i], words[i + 1]);
  }
  const std::uint64_t id = file.origin().cluster_id;
  std::cout << file.name() << " is whole: " << checked.text() << ", as of "
            << file.origin().time_text() << ", of "
            << (id == 0 ? "an unknown cluster" : "cluster " + std::to_string(id)) << "\n";
  return {};
}

}  // namespace

int run_verify(const std::string& path) {
  const BackupStep done = verify_backup(path);
  return done.has_value() ? exit_done : complain(done.error().code, done.error().what);
}

}  // namespace patina::app
