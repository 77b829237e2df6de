// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "prompt.hpp"

#include "bank.hpp"
#include "cli/addresses.hpp"
#include "ending.hpp"
#include "zone_layout.hpp"

#include <patina/shell/words.hpp>

#include <algorithm>
#include <chrono>
#include <iostream>
#include <thread>
#include <utility>

namespace patina::app {
namespace {

using resp::Reply;

// Commands about the cluster have a connection of their own, so they work while terminals wait.
constexpr char cluster_terminal = '*';

constexpr const char* help_text =
    "  get KEY              reads a key\n"
    "  put KEY VALUE        writes a key; quote spaces: put k \"two words\"\n"
    "  del KEY\n"
    "  scan [FROM [TO]]     keys in order, up to 100\n"
    "  query STATEMENT      SQL next to the data: query load sample, and then\n"
    "                       query select city, sum(price) from orders group by city\n"
    "  begin [pessimistic | serializable]   starts a transaction\n"
    "  get KEY for update   reads a key and locks it, in a pessimistic transaction\n"
    "  commit               commits it\n"
    "  rollback             aborts it\n"
    "  b: COMMAND           runs it in terminal b, which has a transaction of its own; a is the\n"
    "                       usual one\n"
    "  wait                 shows the replies of terminals that wait for a lock\n"
    "  split KEY            splits a region at KEY\n"
    "  status               regions with their ranges, leaders and log indexes\n"
    "  kill N, start N      crashes a node (SIGKILL); restarts it\n"
    "  bank [SECONDS [KILLS]]      transfers between accounts, whose sum never changes, while the\n"
    "                       leader is killed KILLS times\n"
    "  top                  CPU, ops/s and p99 latency of each node\n"
    "  slow [SEED]          makes a node slow: find out which one, and why, and\n"
    "  accuse NODE CAUSE    says whether you are right\n"
    "  zones                replicas and leaders by zone. Three nodes first become six, in zones\n"
    "  lose ZONE            kills north, south or west; start ZONE brings it back\n"
    "  lose NODE            kills a node, and waits until its replicas are replaced\n"
    "  ! COMMAND            in a script: the command has to fail. # begins a comment\n"
    "  help, quit\n";

// "put KEY VALUE", as the help has it; empty: there is no such command.
std::string usage_of(const std::string& verb) {
  const std::string help = std::string("\n") + help_text;
  const std::size_t line = help.find("\n  " + verb + " ");
  if (line == help.npos) return "";
  const std::size_t begin = line + 3;
  return help.substr(begin, std::min(help.find("  ", begin), help.find('\n', begin)) - begin);
}

// Ctrl-C ends it early.
void rest(std::chrono::milliseconds time) {
  const auto end = std::chrono::steady_clock::now() + time;
  while (!is_ending() && std::chrono::steady_clock::now() < end)
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
}

// Takes blanks, and then `mark` if it comes next, off the text.
bool take_mark(std::string_view& text, std::string_view mark) {
  text.remove_prefix(std::min(text.size(), text.find_first_not_of(" \t")));
  if (!text.starts_with(mark)) return false;
  text.remove_prefix(mark.size());
  return true;
}

}  // namespace

void Prompt::say(const std::string& text) {
  std::cout << std::exchange(lead_, {}) << text << "\n" << std::flush;
}

void Prompt::complain(const std::string& sentence) {
  has_failed_ = true;
  say(sentence);
}

bool Prompt::wait_until_ready() {
  const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(30);
  while (std::chrono::steady_clock::now() < end) {
    const std::optional<Reply> reply = ask({"GET", "anything"});
    if (reply && !reply->is_error()) return true;
    for (int node = 1; node <= nodes_.count(); ++node)
      if (!nodes_.is_up(node)) return false;
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
  }
  return false;
}

void Prompt::tell(const std::optional<Reply>& reply) {
  if (!reply) return complain("no node answers: start one with start N");
  if (reply->is_error()) {
    at_->has_error = true;
    const std::size_t blank = reply->text.starts_with("ERR ") ? 4 : 0;
    return complain(reply->text.substr(blank));
  }
  if (reply->kind == Reply::Kind::number) return say(std::to_string(reply->number));
  say(reply->text);
}

bool Prompt::run(const std::string& line) {
  std::string_view text = line;
  if (take_mark(text, "#")) return true;
  const bool must_fail = take_mark(text, "! ");
  char terminal = 'a';
  for (char name = 'a'; name <= 'z'; ++name)
    if (take_mark(text, std::string{name, ':'})) terminal = name;
  const bool had_failed = std::exchange(has_failed_, false);
  bool goes_on = true;
  const Result<Words, std::string> words = shell::split_words(text);
  if (!words.has_value())
    complain(words.error());
  else if (!words.value().empty())
    goes_on = run_command(terminal, words.value(), text);
  if (must_fail && !has_failed_) say("this command should have failed");
  has_failed_ = had_failed || has_failed_ != must_fail;
  if (is_typed_ && goes_on) show_replies_that_came();
  return goes_on;
}

bool Prompt::run_command(char terminal, const Words& words, std::string_view text) {
  const std::string& verb = words.front();
  if ((verb == "quit" || verb == "exit") && words.size() == 1) return false;
  if (verb == "help") return std::cout << help_text << std::flush, true;
  if (verb == "wait" && words.size() == 1) return wait(), true;
  enter(cluster_terminal);
  if (run_on_cluster(words) || !is_free(terminal) || run_on_data(words, text)) return true;
  const std::string usage = usage_of(verb);
  complain(usage.empty() ? "there is no command " + verb + ": type help to list them"
                         : "usage: " + usage);
  return true;
}

bool Prompt::run_on_cluster(const Words& words) {
  const std::string& verb = words.front();
  const auto is = [&](std::string_view name, std::size_t count) {
    return verb == name && words.size() == count;
  };
  if (is("split", 2)) return tell(ask({"SPLIT", words[1]})), true;
  if (is("status", 1)) return status(), true;
  if (is("kill", 2)) return kill(words), true;
  if (is("start", 2)) return start(words), true;
  if (verb == "bank" && words.size() <= 3) return bank(words), true;
  if (is("top", 1)) return top(), true;
  if (verb == "slow" && words.size() <= 2) return slow(words), true;
  if (is("accuse", 3)) return accuse(words), true;
  if (is("zones", 1)) return zones(), true;
  if (is("lose", 2)) return lose(words), true;
  return false;
}

void Prompt::status() {
  for (int node = 1; node <= nodes_.count(); ++node)
    if (!nodes_.is_up(node)) say("node " + std::to_string(node) + " is down");
  tell(ask({"STATUS"}));
}

std::optional<int> Prompt::node_of(const Words& words) {
  const std::optional<int> node = read_number<int>(words[1]);
  if (node && *node >= 1 && *node <= nodes_.count()) return node;
  complain("nodes are numbered 1 to " + std::to_string(nodes_.count()));
  return std::nullopt;
}

void Prompt::kill(const Words& words) {
  const std::optional<int> node = node_of(words);
  if (!node) return;
  const std::string name = "node " + std::to_string(*node);
  if (has_zones()) static_cast<void>(has_quorums());  // while the node can still tell of its groups
  if (!nodes_.kill(*node)) return complain(name + " is down already");
  int up = 0;
  for (int each = 1; each <= nodes_.count(); ++each) up += nodes_.is_up(each) ? 1 : 0;
  const std::string back = "start " + std::to_string(*node) + " brings it back";
  if (has_zones() ? has_quorums() : 2 * up > nodes_.count())
    return say(name + " is down. The others go on; " + back);
  if (has_zones()) return say(name + " is down, and there is no quorum without it: " + back);
  say(name + " is down, and only " + std::to_string(up) + " of " + std::to_string(nodes_.count()) +
      " nodes is up. There is no quorum: until another one is back, commands wait for some " +
      "seconds and then fail. " + back);
}

void Prompt::start(const Words& words) {
  if (has_zones() && !ZoneLayout::nodes_in(words[1]).empty()) return start_zone(words[1]);
  const std::optional<int> node = node_of(words);
  if (!node) return;
  const std::string name = "node " + std::to_string(*node);
  if (!nodes_.start(*node)) return complain(name + " is up already");
  say(name + " is up, and catches up with the others");
}

void Prompt::bank(const Words& words) {
  const int seconds = words.size() > 1 ? read_number<int>(words[1]).value_or(0) : 5;
  const int kills = words.size() > 2 ? read_number<int>(words[2]).value_or(-1) : 0;
  if (seconds < 1 || seconds > 3600 || kills < 0)
    return complain("example: bank 10 3, for 10 seconds and 3 kills");
  std::vector<std::uint16_t> ports;
  for (int node = 1; node <= nodes_.count(); ++node) ports.push_back(nodes_.redis_port(node));
  const Bank bank(ports);
  if (!bank.open()) return complain("the bank could not open: there is no quorum");
  int killed = 0;
  const auto pause = std::chrono::milliseconds(1000 * seconds / (kills + 1));
  const BankResult result = bank.run(std::chrono::seconds(seconds), 4, [&](const auto&) {
    for (; killed < kills && !is_ending(); ++killed) {
      rest(pause / 2);
      const int leader = leader_of("account/00");
      nodes_.kill(leader);
      rest(pause / 2);
      nodes_.start(leader);
    }
  });
  const std::optional<std::int64_t> total = bank.total();
  say(std::to_string(result.transfers) + " transfers, " + std::to_string(result.conflicts) +
      " conflicts, " + std::to_string(result.undetermined) +
      " undetermined; the leader was killed " + std::to_string(killed) +
      " times, and the longest pause was " + std::to_string(result.longest_pause.count()) + " ms");
  if (result.lost > 0)
    return complain("LOST: " + std::to_string(result.lost) +
                    " clients miss a transfer that was acknowledged");
  if (total != Bank::sum)
    return complain("WRONG: the accounts hold " +
                    (total ? std::to_string(*total) : "an unknown sum") + ", and not " +
                    std::to_string(Bank::sum));
  say("the accounts hold " + std::to_string(*total) + ", as before");
}

// The node that leads the region of `key`, as the first node that answers knows it.
int Prompt::leader_of(const std::string& key) {
  for (int node = 1; node <= nodes_.count(); ++node) {
    resp::Client client;
    if (!nodes_.is_up(node) ||
        !client.connect("127.0.0.1", nodes_.redis_port(node), std::chrono::seconds(2)))
      continue;
    const std::optional<Reply> leader = client.run({"LEADER", key});
    if (leader && leader->number > 0) return static_cast<int>(leader->number);
  }
  return 1;
}

}  // namespace patina::app
