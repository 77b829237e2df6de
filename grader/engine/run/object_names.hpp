// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What the code calls the objects of an explored run: "cell 1" becomes "cell 1 (balance_)".
//
// Interface: name_objects(story, root). A name is that before the first call by which a thread
// touches the object, such as balance_ in `balance_.get()`, where its line has no other such call.
// An object whose lines are less clear keeps its number alone.
// name_lock(story, object, place, root): the object is a part of the lock or the condition variable
// that the task's code calls at this place. It gets that name: room_ for `room_.wait(guard)`.
// Thread rule: reads files under `root`.
#pragma once

#include <grader/engine/run/records.hpp>
#include <grader/report/diagnostics/stacks.hpp>

#include <filesystem>
#include <string>

namespace grader {

void name_objects(Story& story, const std::filesystem::path& root);
// Returns false if no such call is there.
bool name_lock(Story& story, const std::string& object, const OwnPlace& place,
               const std::filesystem::path& root);
std::string object_name_in(const std::string& line, const std::string& operation);  // or empty

}  // namespace grader
