// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "faults.hpp"

#include "demo/ending.hpp"
#include "load.hpp"

#include <server/resp/client.hpp>

#include <algorithm>
#include <csignal>
#include <iterator>
#include <thread>

#include <sys/resource.h>

namespace patina::chaos {

using namespace std::chrono_literals;

void rest(std::chrono::milliseconds time) {
  const auto end = std::chrono::steady_clock::now() + time;
  while (!app::is_ending() && std::chrono::steady_clock::now() < end)
    std::this_thread::sleep_for(10ms);
}

void Faults::next() {
  struct Fault {
    const char* name;
    void (Faults::*happen)();
  };
  static constexpr Fault faults[] = {
      {"a node killed", &Faults::kill_one},
      {"all nodes killed", &Faults::kill_all},
      {"all restarted in turn", &Faults::stop_in_turn},
      {"a node frozen", &Faults::freeze},
      {"a node cut off", &Faults::cut_off},
      {"a link cut one way", &Faults::cut_one_way},
      {"all links slow", &Faults::slow_down},
      {"a disk full", &Faults::fill_disk},
      {"a region split", &Faults::split},
  };
  const Fault& fault = faults[random_.below(std::size(faults))];
  (this->*fault.happen)();
  ++counts_[fault.name];
}

void Faults::last_a_while() { rest(std::chrono::milliseconds(random_.between(200, 5000))); }

void Faults::kill_one() {
  const int node = any_node();
  nodes_.kill(node);
  last_a_while();
  nodes_.start(node);
}

void Faults::kill_all() {
  for (int node = 1; node <= nodes_.count(); ++node) nodes_.kill(node);
  for (int node = 1; node <= nodes_.count(); ++node) nodes_.start(node);
}

void Faults::stop_in_turn() {
  for (int node = 1; node <= nodes_.count(); ++node) {
    nodes_.stop(node);
    nodes_.start(node);
    rest(2s);  // until it has caught up: otherwise two may be missing
  }
}

void Faults::freeze() {
  const pid_t node = nodes_.pid_of(any_node());
  if (node == 0) return;
  ::kill(node, SIGSTOP);
  last_a_while();
  ::kill(node, SIGCONT);
}

void Faults::cut_off() {
  const int node = any_node();
  for (int other = 1; other <= nodes_.count(); ++other) {
    if (other == node) continue;
    links_.cut(node, other);
    links_.cut(other, node);
  }
  last_a_while();
  links_.repair();
}

void Faults::cut_one_way() {
  const int from = any_node();
  links_.cut(from, from % nodes_.count() + 1);
  last_a_while();
  links_.repair();
}

void Faults::slow_down() {
  links_.delay(std::chrono::milliseconds(random_.between(10, 150)));
  last_a_while();
  links_.repair();
}

// Its files may not grow any more. The node then ends by itself, as a full disk would make it.
void Faults::fill_disk() {
  const int node = any_node();
  const pid_t pid = nodes_.pid_of(node);
  const rlimit none{1, 1};
  if (pid == 0 || ::prlimit(pid, RLIMIT_FSIZE, &none, nullptr) != 0) return;
  last_a_while();
  nodes_.kill(node);
  nodes_.start(node);
}

void Faults::split() {
  resp::Client client;
  const int node = any_node();
  if (!client.connect("127.0.0.1", nodes_.redis_port(node), 5s)) return;
  const int page = static_cast<int>(random_.below(1000));
  static_cast<void>(client.run({"SPLIT", list_name(page, random_.below(lists))}));
}

}  // namespace patina::chaos
