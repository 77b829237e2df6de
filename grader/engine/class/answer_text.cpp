// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/class/answer_text.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>
#include <cctype>
#include <charconv>
#include <map>
#include <set>

namespace grader {
namespace {

// The text in lower case, with the escapes of addresses, such as %20, decoded. It keeps its lines.
std::string with_plain_addresses(const std::string& text) {
  std::string plain;
  for (std::size_t at = 0; at < text.size(); ++at) {
    unsigned byte = 0;
    if (text[at] == '%' && at + 2 < text.size())
      std::from_chars(&text[at + 1], &text[at + 3], byte, 16);
    const bool is_escape = byte >= ' ';
    plain += is_escape ? static_cast<char>(byte) : text[at];
    if (is_escape) at += 2;
  }
  return in_lower_case(plain);
}

// Where the text first has the name, but not as the end of a longer one, like 1.png in fig-1.png.
std::size_t first_mention(const std::string& plain, const AnswerPicture& picture) {
  const auto is_of_name = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '-' || c == '_';
  };
  const std::string name = in_lower_case(picture.name);
  std::size_t at = plain.find(name);
  while (at != std::string::npos && at > 0 && is_of_name(plain[at - 1]))
    at = plain.find(name, at + 1);
  return at;
}

// The figures that follow each line, by the line's index.
std::map<std::size_t, std::string> figures_by_line(const std::string& text,
                                                   const std::vector<AnswerPicture>& pictures) {
  std::map<std::size_t, std::string> figures;
  if (pictures.empty()) return figures;
  const std::string plain = with_plain_addresses(text);
  for (const AnswerPicture& picture : pictures) {
    const std::size_t at = first_mention(plain, picture);
    if (at == std::string::npos) continue;
    const auto line = std::ranges::count(std::string_view(plain).substr(0, at), '\n');
    figures[static_cast<std::size_t>(line)] += picture.figure;
  }
  return figures;
}

std::vector<std::string> filled_lines(const std::string& text) {
  std::vector<std::string> lines = lines_of(text);
  for (std::string& line : lines) line = without_margins(line);
  std::erase(lines, "");
  return lines;
}

}  // namespace

std::vector<AnswerPicture> pictures_named(const std::string& text,
                                          const std::vector<AnswerPicture>& pictures) {
  std::vector<AnswerPicture> named;
  if (pictures.empty()) return named;
  const std::string plain = with_plain_addresses(text);
  for (const AnswerPicture& picture : pictures)
    if (first_mention(plain, picture) != std::string::npos) named.push_back(picture);
  return named;
}

std::string text_as_typed(const std::string& text, const std::vector<AnswerPicture>& pictures,
                          const std::string& asked) {
  const std::map<std::size_t, std::string> figures = figures_by_line(text, pictures);
  const std::vector<std::string> questions = filled_lines(asked);
  const std::vector<std::string> lines =
      lines_of(text.substr(0, text.find_last_not_of(" \t\n") + 1));
  std::string markup = "<div class=\"typed\">";
  // The questions are searched for in their order, so a line that the learner has moved stands out.
  auto next = questions.begin();
  for (std::size_t index = 0; index < lines.size(); ++index) {
    const auto same = std::find(next, questions.end(), without_margins(lines[index]));
    const std::string line = markup_of(lines[index]);
    markup += same == questions.end() ? line : "<span class=\"asked\">" + line + "</span>";
    markup += figures.contains(index) ? figures.at(index) : "\n";
    if (same != questions.end()) next = same + 1;
  }
  return markup + "</div>\n";
}

std::size_t lines_missing(const std::string& text, const std::string& asked) {
  const std::vector<std::string> lines = filled_lines(text);
  const std::set<std::string> present(lines.begin(), lines.end());
  std::vector<std::string> questions = filled_lines(asked);
  const std::size_t repeated =
      std::erase_if(questions, [&](const std::string& line) { return present.contains(line); });
  return repeated == 0 ? 0 : questions.size();
}

}  // namespace grader
