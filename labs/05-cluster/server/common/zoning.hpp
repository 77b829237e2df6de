// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Zoning: the zone of each node, as the nodes have declared them. It is part of the placement
// driver's replicated state. So every node knows the zones of all nodes, even of those that are
// down.
//
// Interface:
//   zoning.declare(label)     replaces the node's label. A label with an empty zone removes the
//                             node's label
//   zoning.label_of(node)     the node's label. Its zone is empty if the node has declared none
//   zoning.zone_of(node)      its zone's name. All nodes without one share `no_zone`, because
//                             nothing says that they fail independently
//   zoning.preferred()        the zone in which leaders should be; empty: any zone. If nodes
//                             disagree, the one with the lowest id decides, so that leaders never
//                             move back and forth
//   is_zone_name(text)        1 to 63 letters, digits, dots, dashes and underscores
//
// Invariants: the labels are ascending by node, and each has a zone.
// Thread rule: a value type.
#pragma once

#include <patina/cluster/node_questions.hpp>

#include <string>
#include <string_view>
#include <tuple>
#include <vector>

namespace patina::cluster {

struct Zoning {
  static constexpr std::string_view no_zone = "(none)";

  std::vector<DeclareZone> labels;

  void declare(const DeclareZone& label);
  [[nodiscard]] bool is_empty() const { return labels.empty(); }
  [[nodiscard]] DeclareZone label_of(raft::NodeId node) const;
  [[nodiscard]] std::string zone_of(raft::NodeId node) const;
  [[nodiscard]] std::string preferred() const;
};
inline auto fields(Zoning& z) { return std::tie(z.labels); }

bool is_zone_name(std::string_view text);

}  // namespace patina::cluster
