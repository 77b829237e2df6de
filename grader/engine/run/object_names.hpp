// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What the code calls the objects of an explored run: "cell 1" becomes "cell 1 (balance_)".
//
// Interface: name_objects(story, root). A name is that before the first call by which a thread
// touches the object, such as balance_ in `balance_.get()`, where its line has no other such call.
// An object whose lines are less clear keeps its number alone. A member of given code is named with
// its header: "is_taken_ of short_lock.hpp".
// name_lock(story, object, places, root): the object is a part of the lock or condition variable
// that the task's code calls at the first place, and gets its name: room_ for `room_.wait(guard)`.
// If that is a parameter, the member that the caller at the second place passes is the better name.
// Thread rule: reads files under `root`.
#pragma once

#include <grader/engine/run/records.hpp>
#include <grader/report/diagnostics/stacks.hpp>

#include <filesystem>
#include <string>
#include <vector>

namespace grader {

void name_objects(Story& story, const std::filesystem::path& root);
// Returns false if no such call is there.
bool name_lock(Story& story, const std::string& object, const std::vector<OwnPlace>& places,
               const std::filesystem::path& root);
std::string object_name_in(const std::string& line, const std::string& operation);  // or empty
bool is_given_header(const std::string& file);

}  // namespace grader
