// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Cleans up the text of a script that a person has saved, typed or pasted.
// Thread rule: pure.
#pragma once

#include <testkit/transcript.hpp>

#include <string>

namespace testkit::attack {

// Converts the text to UTF-8 with LF line endings. Unicode spaces and full-width characters become
// their ASCII equivalents.
std::string plain_text(const std::string& bytes);

// Returns the line without its comment, its prompt and the surrounding spaces.
std::string bare_line(const std::string& line);

// Extracts the commands from `text`. The text may be a transcript, one script of attacks.txt, or a
// long line of commands that a report has wrapped.
Lines commands_in(const std::string& text);

// Returns the task that the commands name, such as "3b" for `nodes 3 task=3b`, or "" if none.
std::string task_in(const Lines& commands);

}  // namespace testkit::attack
