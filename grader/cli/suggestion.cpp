// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/cli/suggestion.hpp>

#include <grader/course/nearest.hpp>
#include <grader/course/selection.hpp>
#include <grader/course/text.hpp>

#include <algorithm>
#include <utility>

namespace grader {
namespace {

// Each of our commands, with the synonyms that people may type for it.
constexpr std::pair<const char*, const char*> verb_synonyms[] = {
    {"run", " test tests check verify grade judge build compile make lab task all "},
    {"watch", " start begin continue resume "},
    {"list", " ls labs tasks "},
    {"hint", " tip clue stuck "},
    {"solution", " answer solve "},
    {"explain", " why info read open doc docs "},
    {"reset", " restart "},
    {"update", " upgrade pull "},
    {"submit", " handin hand-in turnin upload "},
    {"doctor", " setup install init "},
    {"debug", " gdb "},
    {"help", " h ? man usage commands "},
    {"help-me", " me "},
    {"--version", " version "},
};

std::string verb_with_synonym(const std::string& word) {
  for (const auto& [verb, synonyms] : verb_synonyms)
    if (has(synonyms, " " + word + " ")) return verb;
  return "";
}

}  // namespace

std::string suggested_command(const Course& course, const std::vector<std::string>& verbs,
                              std::vector<std::string> words) {
  const std::string first = words.front();
  if (has(" status progress score points ", " " + first + " ")) return "./grade";
  if (words.size() > 1 && std::ranges::count(verbs, words[1]) > 0 &&
      !ids_meant(course, first).empty())
    std::swap(words[0], words[1]);
  else if (const std::string verb = verb_with_synonym(first); !verb.empty())
    words.front() = verb;
  else if (!ids_meant(course, first).empty())
    words.insert(words.begin(), "run");
  else if (const auto near = nearest(first, verbs); !near.empty())
    words.front() = near.front();
  else
    return "";
  std::string command = "./grade";
  for (const std::string& word : words)
    command += has(word, " ") ? " \"" + word + "\"" : " " + word;
  return command;
}

}  // namespace grader
