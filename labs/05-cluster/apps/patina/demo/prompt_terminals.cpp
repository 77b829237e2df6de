// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The demo's terminals. Each is a connection with its own transaction, and each first connects to a
// different node. If a command has to wait for a lock, the prompt returns at once, and `wait` shows
// the reply later.
#include "cli/addresses.hpp"
#include "ending.hpp"
#include "node_info.hpp"
#include "prompt.hpp"

#include <chrono>
#include <string>

namespace patina::app {
namespace {

bool has_come(const std::future<std::optional<resp::Reply>>& reply, int within_ms) {
  return reply.wait_for(std::chrono::milliseconds(within_ms)) == std::future_status::ready;
}

}  // namespace

// Stopping the nodes also ends any command that is still waiting for a reply.
Prompt::~Prompt() { nodes_.stop_all(); }

void Prompt::enter(char name) {
  const auto [entry, is_new] = terminals_.try_emplace(name);
  at_ = &entry->second;
  if (is_new && name >= 'a')
    at_->connected_to = (name - 'a') % nodes_.count();  // connect() tries the node after this one
}

void Prompt::send(const Words& words, Show show) {
  if (!connect()) return tell(std::nullopt);
  at_->show = show;
  at_->reply = std::async(std::launch::async, [at = at_, words] { return at->client.run(words); });
  const auto began = std::chrono::steady_clock::now();
  while (!has_come(at_->reply, 20)) {
    if (is_ending()) return;
    if (is_blocked(std::chrono::steady_clock::now() - began))
      return say("(waits for a lock: go on in another terminal, then type wait)");
  }
  (this->*show)(at_->reply.get());
}

// Is the command waiting for a lock? This reads blocked_clients from the node's INFO, which
// counts only the waits that the deadlock detector knows about. In interactive use, a command that
// has had no reply for 2 s also counts as blocked. A script does not use that timeout, because its
// output must not depend on timing.
bool Prompt::is_blocked(std::chrono::steady_clock::duration waited) {
  const int node = at_->connected_to;
  const int blocked = read_number<int>(info_of(nodes_, node)["blocked_clients"]).value_or(0);
  int waiting = 0;
  bool is_other_open = false;
  for (const auto& [name, each] : terminals_) {
    if (each.connected_to == node && each.reply.valid() && !has_come(each.reply, 0)) ++waiting;
    if (&each != at_ && !each.transaction.empty()) is_other_open = true;
  }
  if (waiting == 0 || !is_other_open) return false;
  return blocked >= waiting || (is_typed_ && waited > std::chrono::seconds(2));
}

void Prompt::show_reply(char name) {
  enter(name);
  while (!has_come(at_->reply, 20))
    if (is_ending()) return;
  lead_ = std::string{name} + ": ";
  (this->*at_->show)(at_->reply.get());
}

void Prompt::wait() {
  bool has_waited = false;
  for (const auto& [name, each] : terminals_) {
    if (!each.reply.valid()) continue;
    show_reply(name);
    has_waited = true;
  }
  if (!has_waited) say("no terminal waits");
}

void Prompt::show_replies_that_came() {
  for (const auto& [name, each] : terminals_)
    if (each.reply.valid() && has_come(each.reply, 300)) show_reply(name);
}

bool Prompt::is_free(char name) {
  enter(name);
  if (!at_->reply.valid()) return true;
  if (is_typed_ && !has_come(at_->reply, 0)) {
    complain(std::string("terminal ") + name + " still waits: end the transaction that holds " +
             "the lock, as in b: commit, or type wait");
    return false;
  }
  show_reply(name);
  return !at_->reply.valid();
}

}  // namespace patina::app
