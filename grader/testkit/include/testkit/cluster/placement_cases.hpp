// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Random cases for 5h: Pictures (the state of a cluster) for placement_referee.hpp, and cases of
// requested keys and of membership changes for check_answers.
// Thread rule: one thread.
#pragma once

#include <patina/base/random.hpp>
#include <patina/cluster/picture.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace testkit::cluster {

using InstructionsFor = std::vector<patina::cluster::Instruction> (*)(
    const patina::cluster::Picture&, const patina::cluster::Limits&);

struct PictureCase {
  patina::cluster::Picture picture;
  patina::cluster::Limits limits;
};

// Tries `count` random pictures, and returns the first for which the referee rejects the
// instructions. Regions that are not needed for the rejection are removed from the result.
std::optional<PictureCase> find_misjudged_picture(int count, InstructionsFor instructions_for);

// Describes the nodes and the limits of the case. note_picture() shows its regions.
std::string story_of(const PictureCase& drawn);

struct RequestsCase {
  std::vector<std::string> asked;
  std::optional<std::string> cut;
  std::string story() const;
};
RequestsCase draw_requests_case(patina::base::Random& random, std::uint64_t size);

// An instruction of any kind for a region. In half of the cases, the region must refuse it.
struct MembersCase {
  patina::cluster::Instruction given;
  patina::cluster::Epoch epoch;
  patina::raft::Configuration members;
  std::optional<patina::raft::Configuration> after;
  std::string story() const;
};
MembersCase draw_members_case(patina::base::Random& random, std::uint64_t size);

}  // namespace testkit::cluster
