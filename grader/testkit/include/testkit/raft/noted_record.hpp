// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Wraps the learner's read_record() (3c), so that a failure report shows its calls
// (testkit/noted_call.hpp).
// Thread rule: one thread.
#pragma once

#include <patina/raft/record.hpp>
#include <testkit/noted_call.hpp>

#include <cstdint>
#include <string>
#include <string_view>

namespace testkit {

// Shows only the payload's size: the payload is a view, and its bytes may have been freed by now.
inline void write_note(NoteText& text, const patina::raft::Record& record) {
  text.add("kind ", static_cast<std::uint64_t>(record.kind), ", size ", record.size,
           ", a payload of ", record.payload.size(), " bytes");
}

namespace noted_record {

inline constexpr auto read_record = [](std::string_view bytes, std::uint64_t offset) {
  return noted_call([&] { return patina::raft::read_record(bytes, offset); }, "read_record(",
                    std::string(bytes), ", offset ", offset, ")");
};

}  // namespace noted_record
}  // namespace testkit
