// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/engine/os/bubblewrap.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/engine/submission/archive.hpp>
#include <grader/engine/submission/unpack.hpp>

namespace grader {
namespace fs = std::filesystem;
namespace {

// The archive is read twice. Turning one into another, bsdtar fills up what it can't read with
// zeros and says nothing; only when it unpacks does it compare checksums. The form of GNU's tar has
// room for every name and owner, where ustar leaves files out.
// A password is given, because bsdtar would ask for one for ever.
// libarchive 3.8.9 complains about the size of every link in a sound 7z.
constexpr const char* script = R"(
ulimit -t 20
ulimit -v 1000000
archive=$1
shift
said=$(bsdtar_on "$archive" -xOf - "$@" --passphrase - 2>&1 >/dev/null)
status=$?
if [ $status = 1 ] && [ -n "$said" ] && head -c 2 "$archive" | grep -q 7z; then
  said=$(echo "$said" | grep -v -e 'declared size (0); truncated' -e 'exit delayed') || status=0
fi
[ $status = 0 ] || { echo "$said"; exit 1; }
bsdtar_on "$archive" -cf - --format=gnutar "$@" @- 2>/dev/null
)";
constexpr int unpacking_s_max = 60;
constexpr int status_killed = 128 + 9;

// "bsdtar: Error opening archive: truncated gzip input", "labs/x.hpp: ZIP bad CRC: .. -1"
std::string reason_in(const std::string& output) {
  std::string line = output.substr(0, output.find('\n'));
  // libarchive reports a bad format as EILSEQ, whose text is about characters.
  for (const std::string_view noise :
       {"bsdtar: ", ": Unknown error -1", ": Invalid or incomplete multibyte or wide character"})
    if (const std::size_t at = line.find(noise); at != std::string::npos)
      line.erase(at, noise.size());
  return line;
}

}  // namespace

std::string unpack(const fs::path& archive) {
  fs::path place = "/tmp/handed-in";
  os::View view;
  view.covers = {{place, archive}};
  os::Command command;
  command.sandbox = os::sandbox_words(view);
  if (command.sandbox.empty()) place = archive;  // the whole machine is the sandbox
  command.arguments = {"sh", "-c", std::string(bsdtar_on) + script, "sh", place.string()};
  command.wall_s_max = unpacking_s_max;
  for (const char* pattern : unread_folders)
    command.arguments.insert(command.arguments.end(), {"--exclude", pattern});
  command.environment = {"LC_ALL=C.UTF-8"};  // otherwise it can't write down names in UTF-8
  command.output_bytes_max = archive_bytes_max;
  os::Completed done = os::run_process(command);
  if (done.output.size() >= archive_bytes_max)
    throw RefusedError(say("intake.large-archive", archive_bytes_max >> 20U));
  if (done.status == status_killed || (done.status != 0 && done.output.empty()))
    throw RefusedError(say("intake.costly-archive"));
  if (done.status != 0) throw RefusedError(say("intake.damaged", reason_in(done.output)));
  return std::move(done.output);
}

}  // namespace grader
