// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Adds the placement of replicas (5h, 5i) to a failure report: the nodes, and the members of each
// region (testkit/noted_call.hpp).
//
// Interface: note_picture(picture), note_sites(sites), and write_note() for a region's members.
// Thread rule: one thread.
#pragma once

#include <patina/cluster/sites.hpp>
#include <testkit/noted_call.hpp>

namespace testkit {

void write_note(NoteText& text, const patina::raft::Configuration& members);

namespace cluster {

void note_picture(const patina::cluster::Picture& picture);
void note_sites(const patina::cluster::Sites& sites);

}  // namespace cluster
}  // namespace testkit
