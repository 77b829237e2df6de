// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/os/bubblewrap.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/engine/os/toolchain.hpp>

#include <atomic>
#include <initializer_list>

namespace grader::os {
namespace fs = std::filesystem;
namespace {

std::atomic<bool> is_container_trusted = false;

// A judged program is started by its path. Where there is none, starting fails and says so.
std::string path_of_bubblewrap() {
  const fs::path found = find_in_path("bwrap");
  return found.empty() ? "bwrap" : found.string();
}

class Words {
 public:
  void add(std::initializer_list<std::string> words) { all_.insert(all_.end(), words); }
  void bind(const char* how, const fs::path& path) { add({how, path.string(), path.string()}); }
  void memory(const fs::path& folder, std::size_t bytes) {
    add({"--size", std::to_string(bytes), "--tmpfs", folder.string()});
  }
  std::vector<std::string> take() { return std::move(all_); }

 private:
  std::vector<std::string> all_;
};

}  // namespace

void trust_container() { is_container_trusted = true; }

std::vector<std::string> sandbox_words(const View& view) {
  if (is_container_trusted) return {};
  Words words;
  words.add({path_of_bubblewrap(), "--unshare-user", "--unshare-ipc", "--unshare-pid",
             "--unshare-net", "--unshare-uts", "--unshare-cgroup-try"});
  // Started by root, bubblewrap leaves the program all capabilities, whatever its manual says
  // (containers/bubblewrap#287): it could mount what is read-only anew.
  words.add({"--cap-drop", "ALL", "--die-with-parent", "--new-session"});
  words.bind("--ro-bind", "/usr");
  for (const char* part : {"/bin", "/sbin", "/lib", "/lib32", "/lib64", "/libx32",
                           "/etc/alternatives", "/etc/ld.so.cache"})
    words.bind("--ro-bind-try", part);
  words.add({"--proc", "/proc", "--dev", "/dev"});
  words.memory("/dev/shm", view.memory_bytes);
  words.memory("/tmp", view.memory_bytes);
  // In this order, since the course itself may lie in /tmp.
  for (const fs::path& path : toolchain_folders()) words.bind("--ro-bind-try", path);
  for (const fs::path& path : view.readable) words.bind("--ro-bind", path);
  for (const fs::path& path : view.writable) words.bind("--bind", path);
  for (const Cover& cover : view.covers)
    words.add({"--ro-bind", cover.by.string(), cover.place.string()});
  if (!view.work.empty()) {
    words.memory(view.work, view.memory_bytes);
    words.add({"--chdir", view.work.string()});
  }
  words.add({"--remount-ro", "/dev", "--remount-ro", "/", "--"});
  return words.take();
}

std::string sandbox_trouble() {
  const Completed tried = run_process({{"true"}, {}, {}, {}, sandbox_words({})});
  if (tried.was_started && tried.status == 0) return "";
  const std::string said = tried.output.substr(0, tried.output.find('\n'));
  return said.empty() ? "bwrap: status " + std::to_string(tried.status) : said;
}

}  // namespace grader::os
