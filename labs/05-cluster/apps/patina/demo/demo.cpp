// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// `patina demo`: three nodes on loopback, each a process, and a prompt. Without --keep their data
// is in a temporary folder, which is removed at the end. With --zones there are six nodes.
#include "bank.hpp"
#include "cli/options.hpp"
#include "ending.hpp"
#include "processes.hpp"
#include "prompt.hpp"
#include "published_ports.hpp"
#include "zone_layout.hpp"

#include <patina/shell/line_reader.hpp>
#include <patina/storage/posix.hpp>

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <optional>
#include <string>
#include <system_error>

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

namespace patina::app {
namespace {

namespace fs = std::filesystem;

// The folder of the nodes' data, for one demo at a time. A temporary one is removed at the end.
class Folder {
 public:
  explicit Folder(const std::string& keep) : is_kept_(!keep.empty()) {
    std::error_code error;
    if (is_kept_) {
      fs::create_directories(keep, error);
      path_ = error ? "" : fs::absolute(keep, error).string();
      const std::string mark = path_ + "/.demo";
      lock_ = storage::detail::Descriptor(::open(mark.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644));
      is_taken_ = lock_.get() >= 0 && ::flock(lock_.get(), LOCK_EX | LOCK_NB) != 0;
      return;
    }
    std::string name = (fs::temp_directory_path(error) / "patina-demo-XXXXXX").string();
    if (!error && ::mkdtemp(name.data()) != nullptr) path_ = name;
  }
  Folder(const Folder&) = delete;
  Folder& operator=(const Folder&) = delete;
  ~Folder() {
    std::error_code ignored;
    if (!is_kept_ && !path_.empty()) fs::remove_all(path_, ignored);
  }
  const std::string& path() const { return path_; }
  bool is_taken() const { return is_taken_; }  // by another demo

 private:
  bool is_kept_;
  bool is_taken_ = false;
  storage::detail::Descriptor lock_;
  std::string path_;  // empty: it could not be made
};

void introduce(const Processes& nodes, const PublishedPorts& ports, bool has_zones) {
  std::cout << (has_zones ? "Six nodes in three zones" : "Three nodes on this machine")
            << " hold one store. "
            << (ports.are_reachable() ? "Each speaks to Redis' clients, and has a page:\n"
                                      : "This container does not publish their ports.\n");
  for (int node = 1; node <= nodes.count() && ports.are_reachable(); ++node)
    std::cout << "  node " << node << ": redis-cli -p " << ports.redis_port(node)
              << "   http://127.0.0.1:" << ports.http_port(node)
              << (has_zones ? "   " + ZoneLayout::zone_of(node) : "") << "\n";
  std::cout << "Type help to list the commands, or quit.\n" << std::flush;
}

// Ctrl-C ends what runs, and the prompt with its last line: the destructors end the nodes.
void mind_signals() {
  struct sigaction action {};
  action.sa_handler = [](int) {
    has_ending_signal = true;
    ::close(STDIN_FILENO);
  };
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) ::sigaction(signal, &action, nullptr);
}

}  // namespace

int run_demo(const DemoOptions& options) {
  std::ifstream script(options.script);
  const bool is_script = !options.script.empty();
  if (is_script && !script) {
    std::cerr << "there is no script " << options.script << "\n";
    return exit_usage;
  }
  const Folder folder(options.keep);
  if (folder.path().empty()) {
    std::cerr << "cannot make a folder for the data: name one with --keep\n";
    return exit_data;
  }
  if (folder.is_taken()) {
    std::cerr << "another demo uses " << options.keep
              << ": end that one, or name another folder with --keep\n";
    return exit_data;
  }
  mind_signals();
  Processes nodes(folder.path(), 3);
  PublishedPorts ports(nodes);
  if (!ports.relay_new_nodes()) return exit_usage;
  shell::LineReader lines(is_script ? static_cast<std::istream&>(script) : std::cin);
  Prompt prompt(nodes, lines.is_terminal());
  const bool has_zones = options.has_zones || ZoneLayout::is_kept(nodes);
  if (has_zones) std::cout << "Placing replicas and leaders in their zones ...\n" << std::flush;
  for (int node = 1; node <= nodes.count() && !has_zones; ++node) nodes.start(node);
  if ((has_zones && !prompt.start_zones()) || !prompt.wait_until_ready()) {
    std::cerr << "the cluster does not answer. The last log line of each node:\n";
    for (int node = 1; node <= nodes.count(); ++node)
      std::cerr << "  node " << node << ": " << nodes.last_sign_of_life(node) << "\n";
    return exit_unreachable;
  }
  if (!ports.relay_new_nodes()) return exit_usage;
  introduce(nodes, ports, has_zones);
  while (const std::optional<std::string> line = lines.read("patina> ")) {
    if (is_script) std::cout << "patina> " << *line << "\n";
    if (!prompt.run(*line)) break;
    ports.relay_new_nodes();  // the command may have added nodes
  }
  return prompt.exit_code();
}

}  // namespace patina::app
