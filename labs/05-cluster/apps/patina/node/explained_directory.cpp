// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "explained_directory.hpp"

#include <cerrno>
#include <system_error>

namespace patina::app {

class ExplainedDirectory::ExplainedFile final : public storage::File {
 public:
  ExplainedFile(std::unique_ptr<storage::File> below, const ExplainedDirectory& folder)
      : below_(std::move(below)), folder_(folder) {}

  Errno read(std::uint64_t offset, std::size_t size, std::string& to) override {
    return folder_.noted(below_->read(offset, size, to));
  }
  Errno write(std::uint64_t offset, std::string_view data) override {
    return folder_.noted(below_->write(offset, data));
  }
  Errno truncate(std::uint64_t size) override { return folder_.noted(below_->truncate(size)); }
  Errno sync() override { return folder_.noted(below_->sync()); }
  std::uint64_t size() const override { return below_->size(); }

 private:
  std::unique_ptr<storage::File> below_;
  const ExplainedDirectory& folder_;
};

storage::Errno ExplainedDirectory::noted(Errno result) const {
  if (result == Errno::io || result == Errno::no_space) cause_ = errno;
  return result;
}

storage::Errno ExplainedDirectory::open(std::string_view name, bool create,
                                        std::unique_ptr<storage::File>& file) {
  const Errno result = noted(below_.open(name, create, file));
  if (result == Errno::none) file = std::make_unique<ExplainedFile>(std::move(file), *this);
  return result;
}

storage::Errno ExplainedDirectory::remove(std::string_view name) {
  return noted(below_.remove(name));
}

storage::Errno ExplainedDirectory::rename(std::string_view from, std::string_view to) {
  return noted(below_.rename(from, to));
}

storage::Errno ExplainedDirectory::sync() { return noted(below_.sync()); }

storage::Errno ExplainedDirectory::read_names(std::vector<std::string>& names) const {
  return noted(below_.read_names(names));
}

cluster::NodeError ExplainedDirectory::explained(cluster::NodeError error) const {
  using Kind = cluster::NodeError::Kind;
  const int cause = cause_;
  for (const std::string_view vague : {name_of(Errno::io), name_of(Errno::no_space)}) {
    if (!error.what.ends_with(vague) || cause == 0 || cause == EIO || cause == ENOSPC) continue;
    error.what.resize(error.what.size() - vague.size());
    error.what += std::generic_category().message(cause);
    if (cause == EACCES || cause == EPERM)
      return {Kind::foreign, error.what + ". All files in the data folder must belong to the " +
                                 "node's user: has it once run as another?"};
    if (cause == EMFILE) return {Kind::io, error.what + ". Raise the limit (ulimit -n)."};
    if (cause == EFBIG) return {Kind::io, error.what + ". Raise the limit (ulimit -f)."};
  }
  if (error.kind == Kind::full) error.what += ". Make room, then start this node again.";
  return error;
}

}  // namespace patina::app
