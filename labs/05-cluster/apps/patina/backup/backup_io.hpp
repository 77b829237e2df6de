// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reading and writing the descriptors of a backup, which may be files or pipes.
//
// Interface:
//   write_fully(file, bytes)            false: errno says why not
//   read_up_to(file, size)              fewer bytes only at the end; nothing: errno says why
//   open_stream(path, standard, flags)  "-" is the descriptor `standard`, and may be no terminal.
//                                       The other end of a named pipe has ten seconds to come
//   open_spool()                        a private file without a name, in $TMPDIR or /var/tmp
//   system_failure(code, act, path)     "cannot ACT PATH: " and what errno says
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

bool is_stream(const std::string& path);  // "-", or a pipe
OpenedBackup open_stream(const std::string& path, int standard, int flags);
OpenedBackup open_spool();

unexpected<CommandFailure> system_failure(int code, const char* act, const char* path);
unexpected<CommandFailure> no_regular_file(const std::string& path);

}  // namespace patina::app
