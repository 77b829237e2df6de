// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Prompt: the commands of the demo, which act on a cluster of processes.
//
// Interface:
//   prompt.wait_until_ready()   until the cluster answers; false after a while
//   prompt.run(line)            false after `quit`
//   prompt.exit_code()          for a script: 1 once a command has failed
// Thread rule: one thread.
#pragma once

#include "processes.hpp"

#include <patina/cluster/watched_node.hpp>
#include <server/resp/client.hpp>

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace patina::app {

class Prompt {
 public:
  explicit Prompt(Processes& nodes) : nodes_(nodes) {}

  bool wait_until_ready();
  bool run(const std::string& line);
  int exit_code() const { return has_failed_ ? 1 : 0; }

 private:
  using Words = std::vector<std::string>;

  bool connect();
  std::optional<resp::Reply> ask(const Words& words);
  bool has_lost_transaction(const std::string& verb);  // true: `verb` is answered by that
  void end_transaction(const std::string& verb);       // or begin one
  void say(const std::string& text) const;
  void complain(const std::string& sentence);
  void tell(const std::optional<resp::Reply>& reply);

  void get(const Words& words);
  void scan(const Words& words);
  void status();
  void kill(const Words& words);
  void start(const Words& words);
  void bank(const Words& words);
  std::vector<cluster::WatchedNode> look();  // prompt_drill.cpp, as the next three
  void top();
  void slow(const Words& words);
  void accuse(const Words& words);
  void lose(const Words& words);             // prompt_fleet.cpp
  void lose_zone(const std::string& lost);  // prompt_zones.cpp
  std::optional<int> node_of(const Words& words);
  int leader_of(const std::string& key);

  Processes& nodes_;
  resp::Client client_;
  int connected_to_ = 0;  // node; 0: none
  bool is_open_ = false;  // is there a transaction between begin and commit?
  bool is_lost_ = false;  // its node has gone, and the user has not begun anew
  bool has_failed_ = false;
  int slow_node_ = 0;                   // on purpose; 0: none
  std::size_t cause_ = 0;               // why it is slow: its place in Drill::names, from 1
  std::map<int, seeing::Scrape> seen_;  // metrics of each node when top or slow looked last
};

}  // namespace patina::app
