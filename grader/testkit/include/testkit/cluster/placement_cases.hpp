// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws three kinds of random cases for 5h. A PictureCase is a state of the cluster, and is checked
// by placement_referee.hpp. A RequestsCase tests halving_key(), and a MembersCase tests
// members_after(); both are run by check_answers.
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

// A case for members_after(): an instruction of any kind, and the region that receives it. In half
// of the cases, the region must refuse the instruction.
struct MembersCase {
  patina::cluster::Instruction given;
  patina::cluster::Epoch epoch;
  patina::raft::Configuration members;
  std::optional<patina::raft::Configuration> after;
  std::string story() const;
};
MembersCase draw_members_case(patina::base::Random& random, std::uint64_t size);

}  // namespace testkit::cluster
