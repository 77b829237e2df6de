// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Formats a watched node's metrics and profile for a failure report (testkit/noted_call.hpp).
//
// Interface: write_note() for each type, and a note_*() for each function of 5g, which records a
// call with its result. They are not templates, so a learner's edit does not recompile them.
// note_watched() writes one line for each histogram that is not empty. In that line, "0.001: 100"
// is a bucket's bound in seconds, and its count.
// Thread rule: that of notes.hpp.
#pragma once

#include <patina/cluster/watched_node.hpp>
#include <testkit/noted_call.hpp>

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace testkit {

void write_note(NoteText& text, const patina::seeing::Profile& profile);
void write_note(NoteText& text, const patina::cluster::Suspect& suspect);

void note_watched(std::span<const patina::cluster::WatchedNode> nodes);
void note_growth(double before, double after, double grown);
void note_bound(std::string_view metric, double share, std::optional<double> bound);
void note_guilty(const patina::seeing::Profile& slow,
                 const std::vector<patina::seeing::Profile>& others, const std::string& guilty);
void note_suspect(const std::optional<patina::cluster::Suspect>& suspect);

}  // namespace testkit
