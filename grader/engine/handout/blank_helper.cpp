// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/handout/blank_helper.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/course/workshop.hpp>
#include <grader/report/terminal/layout.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

namespace grader {
namespace {

// The name of the function whose definition begins on this line, or "" if there is none.
std::string function_defined_in(const std::string& line) {
  static const Pattern head(R"( *(?:\[\[[\w:]+\]\] )?(?:[\w:<>]+ )+(\w+)\([^;]*\{)");
  const auto found = head.match(line);
  return found ? (*found)[1] : "";
}

void replace_last_comment(std::vector<std::string>& lines, const std::string& indentation,
                          const std::string& comment) {
  constexpr std::size_t columns = 100;
  const std::string lead = indentation + "// ";
  while (!lines.empty() && lines.back().starts_with(lead)) lines.pop_back();
  if (!lines.empty() && !lines.back().empty()) lines.emplace_back();
  for (const std::string& line : wrap(comment, columns - lead.size())) lines.push_back(lead + line);
}

}  // namespace

std::string with_blank_helper(const std::string& text, const std::string& function,
                              const std::string& task) {
  const std::vector<std::string> lines = lines_of(text);
  const auto head = std::ranges::find(lines, function, function_defined_in);
  if (head == lines.end()) return text;
  const std::string indentation = head->substr(0, head->find_first_not_of(' '));
  const auto end = std::find(head, lines.end(), indentation + "}");
  const InEnglish comments;
  std::vector<std::string> marked(lines.begin(), head);
  replace_last_comment(marked, indentation, short_contract(function));
  marked.push_back(*head);
  marked.push_back(fmt::format("{}  // BEGIN SOLUTION({})", indentation, task));
  marked.push_back(fmt::format(R"({}  // STUB: not_implemented("{}", "{}");)", indentation, task,
                               say("evening.write", function)));
  marked.insert(marked.end(), head + 1, end);
  marked.push_back(indentation + "  // END SOLUTION");
  marked.insert(marked.end(), end, lines.end());
  return fmt::format("{}\n", fmt::join(marked, "\n"));
}

}  // namespace grader
