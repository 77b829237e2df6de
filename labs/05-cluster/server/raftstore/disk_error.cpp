// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/disk_error.hpp>

#include <cerrno>

namespace patina::cluster {

NodeError disk_error(const raft::StorageError& error) {
  using Kind = NodeError::Kind;
  if (storage::is_full(error.cause)) return {Kind::full, error.what};
  switch (static_cast<int>(error.cause)) {
    case 0:
      return {Kind::damaged, error.what};  // the disk works, but returns other data
    case EACCES:
    case EPERM:
      return {Kind::foreign, error.what + ". All files in the data folder must belong to the " +
                                 "node's user: has it once run as another?"};
    case EMFILE:
      return {Kind::io, error.what + ". Raise the limit (ulimit -n)."};
    case EFBIG:
      return {Kind::io, error.what + ". Raise the limit (ulimit -f)."};
    default:
      return {Kind::io, error.what};
  }
}

NodeError disk_error(storage::Errno cause, const std::string& operation) {
  const std::string what = "could not " + operation + ": " + std::string(storage::name_of(cause));
  return disk_error(raft::StorageError{cause, what});
}

}  // namespace patina::cluster
