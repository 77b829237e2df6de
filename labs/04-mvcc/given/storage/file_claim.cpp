// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/file_claim.hpp>

namespace patina::storage {

std::string FileClaim::take(const std::string& path) {
  lock_ = detail::Descriptor(::open((path + "-lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644));
  if (lock_.get() < 0) {
    if (errno == ENOENT || errno == ENOTDIR) return "its folder does not exist; make it first";
    const std::string cause = std::strerror(errno);
    if (::access((path + "-lock").c_str(), F_OK) == 0) return path + "-lock: " + cause;
    return "no file can be made in its folder: " + cause;
  }
  if (detail::unbroken([&] { return ::flock(lock_.get(), LOCK_EX | LOCK_NB); }) == 0) return "";
  return errno == EWOULDBLOCK ? "it is open already; stop the program that has it first"
                              : std::strerror(errno);
}

}  // namespace patina::storage
