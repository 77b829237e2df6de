// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/codecs/question_codecs.hpp>

namespace patina::cluster {

template std::string to_bytes(const Question&);
template std::string to_bytes(const Reply&);
template std::optional<Question> from_bytes(std::string_view);
template std::optional<Reply> from_bytes(std::string_view);

}  // namespace patina::cluster
