// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Who comes before whom: transactions as points of a graph, and the smallest cycle in it.
//
// Interface:
//   Reason          why one transaction comes before another: what a sentence is made of
//   graph.link(...) from a node to a node, for a reason, or without one
//   graph.cycle()   the reasons along the smallest cycle that was found; none if there is no cycle
//   graph.reached(targets)   of each node: which of up to 64 nodes can be reached from it
//
// Where snapshots count, a transaction is two nodes, its snapshot and then its commit; otherwise it
// is one node. More nodes stand between transactions: n readers that miss m writes are n + m links.
// Invariants: equal links in equal order give the same cycle.
// Thread rule: one thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

namespace testkit::isolation {

inline constexpr std::uint32_t none = UINT32_MAX;

// Names as in the papers: write-write, write-read, read-write.
enum class Because {
  is_before,      // ww: its value is before the other's in a list
  was_read,       // wr: the other read its value
  missed,         // rw: it read a version that the other's write follows
  was_covered,    // ww: a third one came later, and sees the other's value of a key that both wrote
  is_older,       // ww: its commit timestamp is, and both wrote a key
  must_be_first,  // ww: both wrote a key, and it can't be the later one
  timestamps,     // these order all snapshots and commits
  time,           // it had committed when the other began
  was_open        // its BEGIN had returned when the other's COMMIT was sent
};

struct Reason {
  Because because = Because::is_before;
  std::uint32_t key = none;
  std::uint32_t witness = none;  // the transaction that has seen it, if it is neither of the two
};

enum class Point { snapshot, commit };

// A point of one transaction comes before one of the other. Both are indices.
struct Step {
  std::uint32_t from = none;
  std::uint32_t to = none;
  Point leaves = Point::snapshot;
  Point arrives = Point::snapshot;
  Reason reason;
};

class Graph {
 public:
  Graph(std::uint32_t transactions, bool has_snapshots);

  std::uint32_t node(std::uint32_t transaction, Point point) const {
    return has_snapshots_ && point == Point::commit ? transaction * 2 + 1 : transaction * 2;
  }
  std::uint32_t add_node() { return nodes_++; }
  void link(std::uint32_t from, std::uint32_t to) { add({from, to, false, {}}); }
  void link(std::uint32_t from, std::uint32_t to, const Reason& reason) {
    add({from, to, true, reason});
  }

  std::vector<Step> cycle();
  // A bit for each target. Sees the links that the last cycle() saw; REQUIRES: there was none.
  std::vector<std::uint64_t> reached(const std::vector<std::uint32_t>& targets) const;
  // How many links one reached() looks at.
  std::size_t size() const { return links_.size(); }

 private:
  struct Link {
    std::uint32_t from;
    std::uint32_t to;
    bool has_reason;
    Reason reason;
  };
  struct Search;

  void add(const Link& link) {
    if (link.from != link.to) links_.push_back(link);
  }
  void sort_links();
  std::vector<std::uint32_t> components();
  void look_from(std::uint32_t start, Search& search) const;
  std::vector<Step> steps_of(const std::vector<std::uint32_t>& path) const;

  std::uint32_t transactions_;
  std::uint32_t nodes_;
  bool has_snapshots_;
  std::vector<Link> links_;            // by the node that they leave, once they are sorted
  std::vector<std::uint32_t> starts_;  // of each node's links
  std::vector<std::uint32_t> closed_;  // nodes, each after all that can be reached from it
};

}  // namespace testkit::isolation
