// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "partial_file.hpp"

#include <patina/try.hpp>

#include <linux/limits.h>
#include <sys/file.h>
#include <sys/xattr.h>

namespace patina::app {

namespace {

// Copies the access control list (ACL). If the source has no ACL, this removes the ACL that the
// target has inherited from its folder.
bool copy_acl(const std::filesystem::path& source, int target) {
  constexpr const char* name = "system.posix_acl_access";
  const auto has_none = [] { return errno == ENODATA || errno == ENOTSUP; };
  std::string acl(XATTR_SIZE_MAX, '\0');
  const ssize_t size = ::getxattr(source.c_str(), name, acl.data(), acl.size());
  if (size < 0) return has_none() && (::fremovexattr(target, name) == 0 || has_none());
  return ::fsetxattr(target, name, acl.data(), static_cast<std::size_t>(size), 0) == 0;
}

}  // namespace

BackupStep sync_folder_of(const std::filesystem::path& path) {
  const BackupDescriptor folder(::open(path.parent_path().c_str(), O_RDONLY | O_CLOEXEC));
  if (folder.get() >= 0 && ::fsync(folder.get()) != 0 && errno != EINVAL)
    return system_failure(exit_disk, "sync the folder of", path.c_str());
  return {};
}

PartialFile::~PartialFile() {
  if (is_named(file_.get())) ::unlink(partial_.c_str());
}

BackupStep PartialFile::create(const std::filesystem::path& path) {
  path_ = path;
  partial_ = path.string() + ".partial";
  PATINA_TRY(remove_leftover());
  constexpr int flags = O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC;
  BackupDescriptor created(::open(partial_.c_str(), flags, 0600));
  if (created.get() < 0 && errno == EEXIST) return taken();
  if (created.get() < 0) return system_failure(exit_disk, "create", partial_.c_str());
  if (!lock(created.get())) return taken();
  file_ = std::move(created);
  return {};
}

// A leftover PATH.partial is deleted and not reused, because another user may own it, have it open,
// or have linked it to another file.
BackupStep PartialFile::remove_leftover() const {
  struct stat status {};
  if (::lstat(partial_.c_str(), &status) != 0) return {};
  constexpr int flags = O_RDWR | O_NOFOLLOW | O_CLOEXEC;
  const BackupDescriptor leftover(S_ISREG(status.st_mode) ? ::open(partial_.c_str(), flags) : -1);
  if (leftover.get() >= 0 && !lock(leftover.get())) return taken();
  if (::unlink(partial_.c_str()) != 0 && errno != ENOENT)
    return system_failure(exit_disk, "remove", partial_.c_str());
  return {};
}

// Errors of fchown and fchmod do not fail the backup: only root may change a file's owner, and some
// file systems have no modes. But the group's permission bits are copied only if the group and the
// ACL were copied too. Otherwise those bits, which are also the ACL's mask, could grant access to
// the wrong users.
BackupStep PartialFile::seal() {
  if (struct stat old{}; ::stat(path_.c_str(), &old) == 0) {
    const bool keeps_group = ::fchown(file_.get(), static_cast<uid_t>(-1), old.st_gid) == 0 &&
                             copy_acl(path_, file_.get());
    ::fchmod(file_.get(), old.st_mode & (keeps_group ? ACCESSPERMS : S_IRWXU | S_IRWXO));
    [[maybe_unused]] const int owner = ::fchown(file_.get(), old.st_uid, static_cast<gid_t>(-1));
  }
  if (::fsync(file_.get()) != 0) return system_failure(exit_disk, "write", partial_.c_str());
  return {};
}

BackupStep PartialFile::rename() {
  if (!is_named(file_.get())) return taken();
  if (::rename(partial_.c_str(), path_.c_str()) != 0)
    return system_failure(exit_disk, "write", path_.c_str());
  return sync_folder_of(path_);
}

bool PartialFile::is_named(int file) const {
  struct stat opened {};
  struct stat named {};
  return ::fstat(file, &opened) == 0 && ::lstat(partial_.c_str(), &named) == 0 &&
         opened.st_ino == named.st_ino;
}

// Locks the file, and then checks that it is still named PATH.partial. Another backup may have
// renamed or removed the file between open() and flock().
bool PartialFile::lock(int file) const {
  return (::flock(file, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK) && is_named(file);
}

unexpected<CommandFailure> PartialFile::taken() const {
  return unexpected(CommandFailure{exit_failed, "another backup is writing " + path_.string()});
}

}  // namespace patina::app
