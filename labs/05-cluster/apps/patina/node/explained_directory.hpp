// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ExplainedDirectory: wraps a Directory on the real disk, and remembers the errno of its latest
// failure, so that an error message can name the exact cause.
//
// storage::Errno has the same value for a failing disk, a missing permission and a lack of
// descriptors. No values can be added to that enum, because learners' code switches over it.
//
// Interface: as storage::Directory, and
//   files.explained(error)    the error with its real cause, and with a hint on how to fix it
// Lifetime: the directory must outlive the files that it opens.
// Thread rule: the same as for the wrapped directory and its files.
#pragma once

#include <patina/storage/file.hpp>
#include <server/common/node_error.hpp>

#include <atomic>
#include <memory>

namespace patina::app {

class ExplainedDirectory final : public storage::Directory {
 public:
  using Errno = storage::Errno;

  explicit ExplainedDirectory(storage::Directory& below) : below_(below) {}

  Errno open(std::string_view name, bool create, std::unique_ptr<storage::File>& file) override;
  Errno remove(std::string_view name) override;
  Errno rename(std::string_view from, std::string_view to) override;
  Errno sync() override;
  Errno read_names(std::vector<std::string>& names) const override;
  std::vector<std::string> list() const override { return below_.list(); }

  cluster::NodeError explained(cluster::NodeError error) const;

 private:
  class ExplainedFile;

  Errno noted(Errno result) const;

  storage::Directory& below_;
  mutable std::atomic<int> cause_ = 0;
};

}  // namespace patina::app
