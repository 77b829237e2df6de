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

std::vector<std::string> bubblewrap_words(const std::string& bubblewrap, const View& view) {
  Words words;
  words.add({bubblewrap, "--unshare-user", "--unshare-ipc", "--unshare-pid",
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

std::string refusal_of(const std::vector<std::string>& sandbox) {
  const Completed tried = run_process({{"true"}, {}, {}, {}, sandbox});
  if (tried.was_started && tried.status == 0) return "";
  const std::string said = tried.output.substr(0, tried.output.find('\n'));
  return said.empty() ? "bwrap: status " + std::to_string(tried.status) : said;
}

// A judged program is started by its path. Where there is none, starting fails and says so.
// Ubuntu's AppArmor lets only the system's bubblewrap make a namespace, but conda's comes first in
// PATH. The system's may be too old, so it is the second choice.
std::string path_of_bubblewrap() {
  const std::string of_system = "/usr/bin/bwrap";
  const std::string first = find_in_path("bwrap").string();
  if (first.empty()) return "bwrap";
  std::error_code absent;
  if (!fs::exists(of_system, absent) || fs::equivalent(first, of_system, absent)) return first;
  static const bool needs_system = !refusal_of(bubblewrap_words(first, {})).empty() &&
                                   refusal_of(bubblewrap_words(of_system, {})).empty();
  return needs_system ? of_system : first;
}

}  // namespace

void trust_container() { is_container_trusted = true; }

std::vector<std::string> sandbox_words(const View& view) {
  if (is_container_trusted) return {};
  return bubblewrap_words(path_of_bubblewrap(), view);
}

std::string sandbox_trouble() { return refusal_of(sandbox_words({})); }

}  // namespace grader::os
