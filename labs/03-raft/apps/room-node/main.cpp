// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// room-node: runs one Raft node with the features of task 3a. At the end of a workshop, `./grade
// join --node` uses this program to add a participant's node to the room's cluster.
//
//   room-node FILE     reads commands from descriptor 0, which is a socket, and answers each
//                      there with one line of JSON
//   room-node --where  prints its own path
//
// The commands are:
//   start ID NODES SEED            starts the node with the term and the vote stored in FILE
//   tick                           advances the node's clock by one tick
//   step TYPE FROM TERM GRANTED    delivers a message; TYPE is the number of a MessageType
//
// The answer contains the node's state after the command, and the messages that the node sends.
// Invariant: term and vote are on disk before an answer is sent (paper, Figure 2).
#include <patina/base/hooks.hpp>
#include <patina/raft/raft.hpp>

#include <fcntl.h>
#include <unistd.h>
#include <nlohmann/json.hpp>

#include <cerrno>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <optional>
#include <sstream>
#include <string>
#include <system_error>

namespace {

using namespace patina::raft;
using Json = nlohmann::json;

void answer(const Json& json) {
  const std::string line = json.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n";
  if (::write(STDIN_FILENO, line.data(), line.size()) < 0) std::_Exit(1);
}

void sync_path(const std::filesystem::path& path) {
  const int file = ::open(path.c_str(), O_RDONLY);
  if (file < 0 || ::fsync(file) != 0)
    throw std::system_error(errno, std::generic_category(), path.string());
  ::close(file);
}

class Shell {
 public:
  explicit Shell(const std::filesystem::path& file) : file_(std::filesystem::absolute(file)) {}

  Json run(const std::string& line) {
    std::istringstream words(line);
    std::string verb;
    std::uint64_t first = 0, second = 0, third = 0, fourth = 0;
    words >> verb >> first >> second >> third >> fourth;
    if (verb == "start" && first >= 1 && first <= second && second <= 7) {
      start(NodeId{first}, second, third);
    } else if (verb == "tick" && node_) {
      node_->tick();
    } else if (verb == "step" && node_ && first <= 3 && second >= 1 && second <= nodes_) {
      Message message;
      message.type = static_cast<MessageType>(first);
      message.from = NodeId{second};
      message.to = id_;
      message.term = Term{third};
      message.is_granted = fourth != 0;
      node_->step(message);
    } else {
      return {{"error", "The room has sent an input that this node does not know."}};
    }
    store();
    return report();
  }

 private:
  void start(NodeId id, std::uint64_t nodes, std::uint64_t seed) {
    std::uint64_t term = 0, vote = 0;
    std::ifstream(file_) >> term >> vote;
    stored_ = {Term{term}, NodeId{vote}, {}};
    Config config;
    config.id = id_ = id;
    config.seed = seed;
    nodes_ = nodes;
    for (NodeId voter{1}; voter.value() <= nodes; ++voter)
      config.configuration.voters.push_back(voter);
    node_.emplace(config, Restored{stored_, nullptr, {}});
  }

  void store() {
    const HardState now{node_->glance().term, node_->glance().vote, {}};
    if (now == stored_) return;
    const std::string aside = file_.string() + ".new";
    if (!(std::ofstream(aside) << now.term.value() << ' ' << now.vote.value() << std::endl))
      throw std::system_error(errno, std::generic_category(), aside);
    sync_path(aside);
    std::filesystem::rename(aside, file_);
    sync_path(file_.parent_path());
    stored_ = now;
  }

  Json report() {
    Json sent = Json::array();
    for (const Message& message : node_->ready().now)
      sent.push_back({{"type", static_cast<int>(message.type)},
                      {"to", message.to.value()},
                      {"term", message.term.value()},
                      {"granted", message.is_granted ? 1 : 0}});
    const Glance now = node_->glance();
    return {{"id", id_.value()},
            {"role", name_of(now.role)},
            {"term", now.term.value()},
            {"vote", now.vote.value()},
            {"elapsed", node_->election_elapsed_ticks()},
            {"timeout", node_->election_timeout_ticks()},
            {"sent", sent}};
  }

  std::filesystem::path file_;
  std::optional<Raft> node_;
  NodeId id_;
  std::uint64_t nodes_ = 0;
  HardState stored_;
};

}  // namespace

int main(int count, char** arguments) {
  if (count != 2) {
    std::cerr << "This is a part of the finale of a meetup evening: ./grade join --node\n";
    return 2;
  }
  if (arguments[1] == std::string("--where")) {
    std::cout << std::filesystem::read_symlink("/proc/self/exe").string() << "\n";
    return 0;
  }
  patina::base::hooks.assertion = [](std::string_view sentence, const std::source_location&) {
    answer({{"error", "An assertion has failed: " + std::string(sentence)}});
  };
  Shell shell(arguments[1]);
  try {
    for (std::string line; std::getline(std::cin, line);) answer(shell.run(line));
  } catch (const std::exception& error) {
    answer({{"error", error.what()}});
    return 1;
  }
  return 0;
}
