// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Random cases of 5h: pictures for the referee, and requests and members for check_answers.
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

// The first of `count` pictures whose instructions the referee rejects, without the regions that
// it does not need for that.
std::optional<PictureCase> find_misjudged_picture(int count, InstructionsFor instructions_for);

// The nodes and the limits. note_picture shows the regions.
std::string story_of(const PictureCase& drawn);

struct RequestsCase {
  std::vector<std::string> asked;
  std::optional<std::string> cut;
  std::string story() const;
};
RequestsCase draw_requests_case(patina::base::Random& random, std::uint64_t size);

// An instruction of any kind, which half of the regions have to refuse.
struct MembersCase {
  patina::cluster::Instruction given;
  patina::cluster::Epoch epoch;
  patina::raft::Configuration members;
  std::optional<patina::raft::Configuration> after;
  std::string story() const;
};
MembersCase draw_members_case(patina::base::Random& random, std::uint64_t size);

}  // namespace testkit::cluster
