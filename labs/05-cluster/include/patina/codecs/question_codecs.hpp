// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Include this header to encode or decode a Question or a Reply.
//
// Their codecs take longer to compile than anything else that a small test needs. So they are
// compiled once, in given/codecs/question_codecs.cpp, and only for the programs that include this
// header. That source has a folder to itself because the sources of one folder are compiled
// together, and again whenever a program needs a different selection of them.
// Thread rule: pure functions.
#pragma once

#include <patina/cluster/questions.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace patina::cluster {

extern template std::string to_bytes(const Question&);
extern template std::string to_bytes(const Reply&);
extern template std::optional<Question> from_bytes(std::string_view);
extern template std::optional<Reply> from_bytes(std::string_view);

}  // namespace patina::cluster
