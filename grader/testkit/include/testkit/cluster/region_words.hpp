// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Formats regions, routes, requests and answers for a failure report (testkit/noted_call.hpp).
//
// Interface: write_note() for each type, and routes_text(routes), which gives one line per route.
// Thread rule: pure functions.
#pragma once

#include <patina/cluster/command.hpp>
#include <patina/cluster/questions.hpp>
#include <testkit/mvcc/note_words.hpp>

#include <string>
#include <vector>

namespace testkit {

void write_note(NoteText& text, const patina::cluster::KeyRange& keys);
void write_note(NoteText& text, const patina::cluster::Region& region);
void write_note(NoteText& text, const patina::cluster::Route& route);
void write_note(NoteText& text, const patina::cluster::Trouble& trouble);
void write_note(NoteText& text, const patina::cluster::Command& command);
void write_note(NoteText& text, const patina::mvcc::Request& request);
void write_note(NoteText& text, const patina::mvcc::Answer& answer);

std::string routes_text(const std::vector<patina::cluster::Route>& routes);

}  // namespace testkit
