// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reading and writing the descriptors of a backup, which may be files or pipes.
//
// Interface:
//   write_fully(file, bytes)            returns false on an error, and sets errno
//   read_up_to(file, size)              returns fewer bytes only at end of file. On an error
//                                       it returns std::nullopt, and sets errno
//   open_stream(path, standard, flags)  "-" means the descriptor `standard`, which must not be a
//                                       terminal. Waits up to 10 s for a named pipe's other end
//   open_spool()                        a private file without a name, in $TMPDIR or /var/tmp
//   system_failure(code, act, path)     the error "cannot ACT PATH: ", followed by errno's text
// Thread rule: any thread.
#pragma once

#include "cli/connect.hpp"

#include <patina/storage/posix.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace patina::app {

using BackupStep = Result<void, CommandFailure>;
using BackupDescriptor = storage::detail::Descriptor;
using OpenedBackup = Result<BackupDescriptor, CommandFailure>;

bool write_fully(int file, std::string_view bytes);
std::optional<std::string> read_up_to(int file, std::size_t size);

bool is_stream(const std::string& path);  // true for "-" and for a named pipe
OpenedBackup open_stream(const std::string& path, int standard, int flags);
OpenedBackup open_spool();

unexpected<CommandFailure> system_failure(int code, const char* act, const char* path);
unexpected<CommandFailure> no_regular_file(const std::string& path);

}  // namespace patina::app
