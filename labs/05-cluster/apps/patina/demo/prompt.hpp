// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Prompt: the commands of the demo, which act on a cluster of processes.
//
// Interface:
//   Prompt prompt(nodes, is_typed)   is_typed: by a person, and not read from a script
//   prompt.start_zones()        starts the nodes in zones (zone_layout.hpp); false: that has failed
//   prompt.wait_until_ready()   until the cluster answers; false after a while
//   prompt.run(line)            false after `quit`
//   prompt.exit_code()          for a script: 1 once a command has failed
// Thread rule: one thread. A command runs on one of its own, which uses only its terminal's client.
#pragma once

#include "processes.hpp"

#include <patina/cluster/picture.hpp>
#include <patina/cluster/watched_node.hpp>
#include <server/resp/client.hpp>

#include <chrono>
#include <cstddef>
#include <functional>
#include <future>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patina::app {

class Prompt {
 public:
  explicit Prompt(Processes& nodes, bool is_typed = false) : nodes_(nodes), is_typed_(is_typed) {
    enter('a');
  }
  ~Prompt();

  bool start_zones();
  bool wait_until_ready();
  bool run(const std::string& line);
  int exit_code() const { return has_failed_ ? 1 : 0; }

 private:
  using Words = std::vector<std::string>;
  using Answer = std::optional<resp::Reply>;
  using Show = void (Prompt::*)(const Answer&);

  struct Terminal {
    resp::Client client;
    int connected_to = 0;     // node; 0: none
    std::string transaction;  // its id, between begin and commit; otherwise empty
    bool has_error = false;   // a command has failed since begin
    std::string loss;         // why the user's transaction is gone, until begin or rollback
    Show show = nullptr;
    std::future<Answer> reply;  // valid: of a command that waits for a lock
  };

  void say(const std::string& text);
  void complain(const std::string& sentence);
  void tell(const Answer& reply);
  bool run_command(char terminal, const Words& words, std::string_view text);
  bool run_on_cluster(const Words& words);  // false: it is no such command, as in the next one

  bool run_on_data(Words words, std::string_view text);  // prompt_data.cpp, as the next ten
  bool connect();
  Answer ask(const Words& words);
  bool has_lost_transaction(const std::string& verb);  // true: `verb` is answered by that
  void begin_transaction(Words words);
  void end_transaction(const std::string& verb);
  void show_value(const Answer& reply);
  void show_deleted(const Answer& reply);
  void show_keys(const Answer& reply);
  void show_table(const Answer& reply);
  void show_commit(const Answer& reply);

  void enter(char name);  // prompt_terminals.cpp, as the next six
  bool is_free(char name);
  void send(const Words& words, Show show);
  bool is_blocked(std::chrono::steady_clock::duration waited);
  void show_reply(char name);
  void show_replies_that_came();
  void wait();

  void status();
  void kill(const Words& words);
  void start(const Words& words);
  void bank(const Words& words);
  std::vector<cluster::WatchedNode> look();  // prompt_drill.cpp, as the next three
  void top();
  void slow(const Words& words);
  void accuse(const Words& words);
  std::optional<int> node_of(const Words& words);
  int leader_of(const std::string& key);

  void zones();  // prompt_zones.cpp, as the next eight
  void lose(const Words& words);
  void replace(int node);
  void start_zone(const std::string& zone);
  bool has_zones() const;
  bool need_zones();
  std::vector<cluster::NodeId> nodes_down();
  bool has_quorums();
  bool wait_for_groups(const std::function<bool(const cluster::RegionSeen&)>& is_so);

  Processes& nodes_;
  const bool is_typed_;
  std::map<char, Terminal> terminals_;
  Terminal* at_ = nullptr;                   // of the command that runs
  std::string lead_;                         // begins the next line that is said
  std::vector<cluster::RegionSeen> groups_;  // with zones, as they were seen last
  bool has_failed_ = false;
  int slow_node_ = 0;                   // on purpose; 0: none
  std::size_t cause_ = 0;               // why it is slow: its place in Drill::names, from 1
  std::map<int, seeing::Scrape> seen_;  // metrics of each node when top or slow looked last
};

}  // namespace patina::app
