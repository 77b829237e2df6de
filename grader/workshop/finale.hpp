// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Finale: the last part of a workshop. It assigns (deals) the guests' Raft nodes to clusters, and
// fills up the clusters with nodes that run the reference solution.
//
// Interface:
//   Finale finale(roster, options)      restores the clusters that the roster has stored
//   finale.poll(guest, body, respond)   takes a node's reports, and later responds with its next
//                                       inputs
//   finale.deal()                       forms clusters of the nodes that are connected now; throws
//                                       a Refusal if they are too few
//   finale.hold(body, true)             stops the node `id` of `cluster`; false restarts it
//   finale.show()                       removes any clusters, and shows the finale's screen without
//                                       them, for a lab whose finale has no Raft nodes
//   finale.end(), dismiss()             remove the clusters, and show the closing screen (end) or
//                                       the board (dismiss)
//   finale.cut(), heal()                partition every cluster, and end the partitions
//   finale.advance(), view()            pass on ticks and messages; return the JSON for the page
//
// A guest's node runs on the guest's laptop, and polls the host. Its `session` stays the same until
// an answer from the host is lost. Then a new session begins, in which the node restarts from its
// stored term and vote.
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
  std::string reference;  // the path of the reference's node program, or empty if there is none
  std::filesystem::path folder;
  std::chrono::milliseconds tick{300};
};

// Returns how many of the guests' nodes go to each cluster. The list is empty if they are too few.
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
    Relay* relay = nullptr;  // null while the node is not in a cluster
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

  // Returns the guests who have not left the room, and whose node has polled recently.
  [[nodiscard]] std::vector<std::int64_t> guests_here() const;
  void apply_cut(const Json& minorities);
  void seat(const Json& deal);
  void run_local(Local& local, Clock::time_point now);

  Roster& roster_;
  FinaleOptions options_;
  std::string deal_;  // names the current division into clusters; part of the nodes' file names
  std::list<Relay> relays_;
  std::map<std::int64_t, Remote> remotes_;
  std::vector<Local> locals_;
};

}  // namespace grader::workshop
