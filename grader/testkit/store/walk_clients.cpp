// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "walk_clients.hpp"

#include <utility>

namespace testkit::store {

WalkClients::WalkClients(sim::Run& run, WalkNetwork& network, std::uint32_t nodes)
    : run_(run), network_(network), nodes_(nodes) {}

const Request* WalkClients::open_request(sim::ActorId client) const {
  const Client& found = clients_[client - nodes_ - 1];
  return found.call == 0 ? nullptr : &found.request;
}

bool WalkClients::has_open_cas(sim::ActorId client) const {
  const Request* const open = open_request(client);
  return open != nullptr && open->operation == Operation::cas;
}

bool WalkClients::allows(const WalkStep& step) const {
  if (step.actor <= nodes_ || step.actor > nodes_ + count) return false;
  if (step.source < 1 || step.source > nodes_) return false;
  return has_open_cas(step.actor) == (step.kind == WalkStep::Kind::retry);
}

void WalkClients::ask(const WalkStep& step) {
  Client& client = clients_[step.actor - nodes_ - 1];
  if (step.kind != WalkStep::Kind::retry) begin_request(client, step);
  send_request(client, step.source);
}

void WalkClients::begin_request(Client& client, const WalkStep& step) {
  Request& request = client.request;
  request = {
      step.actor - nodes_, request.id + 1, Operation::get, "k" + std::to_string(step.nth), "", ""};
  if (step.kind == WalkStep::Kind::cas) request.expected = last_seen_[request.key];
  if (step.kind == WalkStep::Kind::chained_cas) request.expected = last_tried_[request.key];
  if (step.kind != WalkStep::Kind::get) {
    request.operation = step.kind == WalkStep::Kind::put ? Operation::put : Operation::cas;
    request.value = last_tried_[request.key] = unique_value(request);
  }
  client.call = record_request(history_, request, run_.world().events() + 1);
}

void WalkClients::send_request(Client& client, sim::ActorId node) {
  client.node = node;
  const auto from = static_cast<sim::ActorId>(nodes_ + client.request.client);
  network_.send(from, node, std::make_shared<ClientPayload>(client.request));
}

void WalkClients::receive(sim::ActorId from, const ClientPayload& answer) {
  Client& client = clients_[answer.request.client - 1];
  if (std::exchange(answer.has_arrived, true)) return;
  if (client.call == 0 || answer.request.id != client.request.id) return;
  if (answer.reply) return complete(client, *answer.reply);
  if (from == client.node) send_request(client, answer.redirect_to);
}

// An unexpected reply triggers the linearizability check at once. A store that has gone wrong often
// crashes later, and a report of that crash would be less helpful.
void WalkClients::complete(Client& client, const Reply& reply) {
  const Request& request = client.request;
  history_.told(std::exchange(client.call, 0), answer_for_checker(request, reply),
                run_.world().events());
  std::string& seen = last_seen_[request.key];
  const bool is_odd_get = request.operation == Operation::get && reply.value != seen;
  const bool is_odd_cas =
      request.operation == Operation::cas && reply.is_swapped != (request.expected == seen);
  if (is_odd_get || is_odd_cas) expect_linearizable();
  note_seen_value(seen, request, reply);
}

void WalkClients::expect_linearizable() const { judge_history(run_, history_, {.steps = 20'000}); }

}  // namespace testkit::store
