// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/sites.hpp>

namespace testkit::cluster {

Sites sites_in(const std::vector<std::string>& zones) {
  Sites sites;
  for (const std::string& zone : zones) {
    Site& site = sites.emplace_back();
    site.node = NodeId{sites.size()};
    site.zone = zone;
  }
  return sites;
}

}  // namespace testkit::cluster
