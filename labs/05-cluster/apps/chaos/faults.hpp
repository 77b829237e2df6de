// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Faults: what happens to the nodes, one thing after another. Between two of them all is well.
//
// Interface:
//   Faults faults(nodes, links, seed)
//   faults.next()                 one fault, from its beginning to its repair; some seconds
//   faults.counts()               how often there was each of them
// Thread rule: one thread.
#pragma once

#include "demo/processes.hpp"
#include "links.hpp"

#include <patina/base/random.hpp>

#include <chrono>
#include <cstdint>
#include <map>
#include <string>

namespace patina::chaos {

class Faults {
 public:
  Faults(app::Processes& nodes, Links& links, std::uint64_t seed)
      : nodes_(nodes), links_(links), random_(seed) {}

  void next();
  const std::map<std::string, int>& counts() const { return counts_; }

 private:
  int any_node() { return 1 + static_cast<int>(random_.below(nodes_.count())); }
  void last_a_while();  // the fault goes on meanwhile

  void kill_one();
  void kill_all();
  void stop_in_turn();
  void freeze();
  void cut_off();
  void cut_one_way();
  void slow_down();
  void fill_disk();
  void split();

  app::Processes& nodes_;
  Links& links_;
  base::Random random_;
  std::map<std::string, int> counts_;
};

void rest(std::chrono::milliseconds time);  // ends early after Ctrl-C

}  // namespace patina::chaos
