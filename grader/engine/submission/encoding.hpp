// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Decodes text that Windows has saved in a code page: the names in a zip, or a spreadsheet's CSV.
//
// Interface:
//   to_utf8(bytes, encoding)           converts with iconv; nullopt if the bytes are invalid
//   readings_of(bytes, saved, known)   tries several code pages, and returns the distinct texts
//                                      that look like natural language. Texts that contain `known`
//                                      words are preferred. The encoding is certain only if just
//                                      one text is returned
//   words_outside_utf8(text)           the words of a mixed text that are not valid UTF-8
//   decoded_words(text, encoding)      converts a mixed text to UTF-8, word by word
//
// Thread rule: pure.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace grader {

// Outside East Asia, Windows uses two code pages: OEM for names in a zip, and ANSI for text.
enum class Saved { names, text };

struct TextReading {
  std::string encoding;
  std::string text;
};

std::optional<std::string> to_utf8(std::string bytes, const std::string& encoding);
std::vector<TextReading> readings_of(const std::string& bytes, Saved saved,
                                     const std::vector<std::string>& known = {});
std::string words_outside_utf8(const std::string& text);
std::string decoded_words(const std::string& text, const std::string& encoding);

// Returns `asked` if the user has named an encoding, and otherwise the only plausible encoding. If
// there is no single one, throws a UsageError that names `source` and lists the candidates.
std::string choose_encoding(const std::string& bytes, Saved saved, const std::string& asked,
                            const std::string& source, const std::vector<std::string>& known = {});

}  // namespace grader
