// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Finale: deals the guests' nodes into clusters, and fills these up with nodes of the reference.
//
// Interface:
//   Finale finale(roster, options)       takes up the deal that the roster remembers
//   finale.poll(guest, body, respond)    a guest's reports; it is answered with its next inputs
//   finale.deal()                        all nodes that are here now; a Refusal if they are too few
//   finale.hold(body, true)              stops the node `id` of `cluster`; false restarts it
//   finale.show()                        the screen of a finale that needs no clusters
//   finale.end(), dismiss()              the closing screen, or the board: no clusters in either
//   finale.cut(), heal(), advance(), view()
//
// A guest's node runs on the guest's laptop. Its `session` lasts as long as every answer has
// reached it; with a new one it starts anew, from the term and vote that it has stored.
// Thread rule: one thread.
#pragma once

#include <grader/workshop/child.hpp>
#include <grader/workshop/relay.hpp>
#include <grader/workshop/roster.hpp>

#include <chrono>
#include <filesystem>
#include <list>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace grader::workshop {

struct FinaleOptions {
  std::string reference;  // the program; empty: there is none
  std::filesystem::path folder;
  std::chrono::milliseconds tick{300};
};

// How many of `guests` nodes go to each cluster. None: they are too few.
std::vector<std::size_t> cluster_sizes(std::size_t guests, bool has_reference);

class Finale {
 public:
  Finale(Roster& roster, FinaleOptions options);

  void poll(const Guest& guest, const Json& body, const Respond& respond);
  void deal();
  void cut();
  void heal();
  void hold(const Json& body, bool is_held);
  void show();
  void end();
  void dismiss();
  void advance();
  [[nodiscard]] Json view() const;

 private:
  struct Place {
    Relay* relay = nullptr;  // null: it waits for a deal
    int id = 0;
  };
  struct Remote {
    Place place;
    std::string session;
    Respond waiting;
    Clock::time_point asked;
  };
  struct Local {
    Place place;
    std::unique_ptr<Child> process;
  };

  // Those who have not left the room, and whose node has asked lately.
  [[nodiscard]] std::vector<std::int64_t> guests_here() const;
  void apply_cut(const Json& minorities);
  void seat(const Json& deal);
  void run_local(Local& local, Clock::time_point now);

  Roster& roster_;
  FinaleOptions options_;
  std::string deal_;  // a word that names it, and the files of its nodes
  std::list<Relay> relays_;
  std::map<std::int64_t, Remote> remotes_;
  std::vector<Local> locals_;
};

}  // namespace grader::workshop
