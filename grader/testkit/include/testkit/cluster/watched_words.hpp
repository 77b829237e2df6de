// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How a watched node's metrics and profile read in a note (testkit/noted_call.hpp).
//
// Interface: write_note() for each type, and nodes_text(nodes), which has a line for each histogram
// that counted something. "0.001: 100" is a bucket's bound in seconds, and its count.
// Thread rule: pure functions.
#pragma once

#include <patina/cluster/watched_node.hpp>
#include <testkit/noted_call.hpp>

#include <string>
#include <vector>

namespace testkit {

void write_note(NoteText& text, const patina::seeing::Profile& profile);
void write_note(NoteText& text, const patina::cluster::Suspect& suspect);

std::string nodes_text(const std::vector<patina::cluster::WatchedNode>& nodes);

}  // namespace testkit
