// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "prompt.hpp"

#include "bank.hpp"
#include "cli/addresses.hpp"
#include "ending.hpp"

#include <patina/shell/words.hpp>

#include <algorithm>
#include <chrono>
#include <iostream>
#include <thread>

namespace patina::app {
namespace {

using resp::Reply;

constexpr const char* help_text =
    "  get KEY              reads a key\n"
    "  put KEY VALUE        writes a key; quote spaces: put k \"two words\"\n"
    "  del KEY\n"
    "  scan [FROM [TO]]     keys in order, up to 100\n"
    "  begin                starts a transaction\n"
    "  commit               commits it\n"
    "  rollback             aborts it\n"
    "  split KEY            splits a region at KEY\n"
    "  status               regions with their ranges, leaders and log indexes\n"
    "  kill N, start N      crashes a node (SIGKILL); restarts it\n"
    "  bank [SECONDS [KILLS]]      transfers between accounts, whose sum never changes, while the\n"
    "                       leader is killed KILLS times\n"
    "  top                  CPU, ops/s and p99 latency of each node\n"
    "  slow [SEED]          makes a node slow: find out which one, and why, and\n"
    "  accuse NODE CAUSE    says whether you are right\n"
    "  lose NODE            simulates the loss of one of five nodes, and the repair\n"
    "                       lose north: simulates an outage of one of three zones\n"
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

}  // namespace

void Prompt::say(const std::string& text) const { std::cout << text << "\n" << std::flush; }

void Prompt::complain(const std::string& sentence) {
  has_failed_ = true;
  say(sentence);
}

// To the node of before, if it answers, and otherwise to the next one.
bool Prompt::connect() {
  if (client_.is_open()) return true;
  for (int tries = 0; tries < nodes_.count(); ++tries) {
    connected_to_ = connected_to_ % nodes_.count() + 1;
    if (nodes_.is_up(connected_to_) &&
        client_.connect("127.0.0.1", nodes_.redis_port(connected_to_), std::chrono::seconds(30)))
      return true;
  }
  return false;
}

std::optional<Reply> Prompt::ask(const Words& words) {
  if (!connect()) return std::nullopt;
  std::optional<Reply> reply = client_.run(words);
  return reply;
}

// A transaction lives in the node on which it began, and goes with that node. What follows must not
// be taken for a part of it, nor happen outside of it.
bool Prompt::has_lost_transaction(const std::string& verb) {
  if (is_open_ && !client_.is_open()) {
    is_open_ = false;
    is_lost_ = true;
  }
  if (!is_lost_) return false;
  if (verb == "begin" || verb == "rollback") {
    is_lost_ = false;
    if (verb == "rollback") say("OK");
    return verb == "rollback";
  }
  for (const char* const part : {"get", "put", "del", "scan", "commit"}) {
    if (verb != part) continue;
    complain("node " + std::to_string(connected_to_) +
             " is down, so your transaction was aborted and wrote nothing. Type begin to "
             "try again, or rollback to go on without it");
    return true;
  }
  return false;
}

void Prompt::end_transaction(const std::string& verb) {
  const std::optional<Reply> reply = ask({verb});
  is_open_ = verb == "begin" && reply && !reply->is_error();
  if (!reply && verb == "commit")
    return complain(
        "the outcome is undetermined: the commit got no reply. Read its keys to find out");
  tell(reply);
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
    const std::size_t blank = reply->text.starts_with("ERR ") ? 4 : 0;
    return complain(reply->text.substr(blank));
  }
  if (reply->kind == Reply::Kind::number) return say(std::to_string(reply->number));
  say(reply->text);
}

bool Prompt::run(const std::string& line) {
  const Result<Words, std::string> split = shell::split_words(line);
  if (!split.has_value()) return complain(split.error()), true;
  const Words& words = split.value();
  if (words.empty()) return true;
  const std::string verb = words.front() == "abort" ? "rollback" : words.front();
  if (has_lost_transaction(verb)) return true;
  const auto is = [&](std::string_view name, std::size_t count) {
    return verb == name && words.size() == count;
  };
  if (is("quit", 1) || is("exit", 1)) return false;
  if (verb == "help") return std::cout << help_text << std::flush, true;
  if (is("get", 2)) return get(words), true;
  if (is("put", 3)) return tell(ask({"SET", words[1], words[2]})), true;
  if (is("del", 2)) {
    const std::optional<Reply> reply = ask({"DEL", words[1]});
    if (reply && reply->kind == Reply::Kind::number)
      return say(reply->number > 0 ? "OK" : "(no such key)"), true;
    return tell(reply), true;
  }
  if (verb == "scan" && words.size() <= 3) return scan(words), true;
  if (is("begin", 1) || is("commit", 1) || is("rollback", 1)) return end_transaction(verb), true;
  if (is("split", 2)) return tell(ask({"SPLIT", words[1]})), true;
  if (is("status", 1)) return status(), true;
  if (is("kill", 2)) return kill(words), true;
  if (is("start", 2)) return start(words), true;
  if (verb == "bank" && words.size() <= 3) return bank(words), true;
  if (is("top", 1)) return top(), true;
  if (verb == "slow" && words.size() <= 2) return slow(words), true;
  if (is("accuse", 3)) return accuse(words), true;
  if (is("lose", 2)) return lose(words), true;
  const std::string usage = usage_of(verb);
  complain(usage.empty() ? "there is no command " + verb + ": type help to list them"
                         : "usage: " + usage);
  return true;
}

void Prompt::get(const Words& words) {
  const std::optional<Reply> reply = ask({"GET", words[1]});
  if (!reply || reply->is_error()) return tell(reply);
  say(reply->kind == Reply::Kind::nothing ? "(no such key)" : shell::quoted(reply->text));
}

void Prompt::scan(const Words& words) {
  Words command = {"RANGE"};
  command.insert(command.end(), words.begin() + 1, words.end());
  const std::optional<Reply> reply = ask(command);
  if (!reply || reply->is_error()) return tell(reply);
  for (std::size_t i = 0; i + 1 < reply->list.size(); i += 2)
    say(shell::quoted(reply->list[i].text) + " = " + shell::quoted(reply->list[i + 1].text));
  if (reply->list.empty()) say("(no keys)");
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
  if (!nodes_.kill(*node)) return complain(name + " is down already");
  int up = 0;
  for (int each = 1; each <= nodes_.count(); ++each) up += nodes_.is_up(each) ? 1 : 0;
  const std::string back = "start " + std::to_string(*node) + " brings it back";
  if (2 * up > nodes_.count()) return say(name + " is down. The others go on; " + back);
  say(name + " is down, and only " + std::to_string(up) + " of " + std::to_string(nodes_.count()) +
      " nodes is up. There is no quorum: until another one is back, commands wait for some " +
      "seconds and then fail. " + back);
}

void Prompt::start(const Words& words) {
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
