// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/workshop.hpp>

#include <grader/course/catalogue.hpp>

namespace grader {

std::vector<std::string> path_and_bonus(const Lab& lab) {
  std::vector<std::string> ids = lab.workshop;
  ids.insert(ids.end(), lab.workshop_bonus.begin(), lab.workshop_bonus.end());
  return ids;
}

WorkshopPart workshop_part(const std::string& text) {
  const std::size_t blank = text.find(' ');
  return {text.substr(0, blank), text.substr(blank + 1)};
}

std::vector<WorkshopPart> blank_parts(const Lab& lab) {
  std::vector<WorkshopPart> parts;
  for (const auto* const list : {&lab.workshop_parts, &lab.workshop_bonus_parts})
    for (const std::string& text : *list) parts.push_back(workshop_part(text));
  return parts;
}

std::string short_contract(const std::string& function) {
  const std::string id = "evening.contract-" + function;
  return has_sentence(id) ? say(id) : "";
}

std::filesystem::path talk_folder(const Course& course, const Lab& lab) {
  return course.root / "grader/workshop/talks" / lab.id;
}

bool has_talk(const Course& course, const Lab& lab) {
  return std::filesystem::exists(talk_folder(course, lab));
}

}  // namespace grader
