// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/sources.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/course/translation.hpp>
#include <grader/course/workshop.hpp>
#include <grader/engine/handout/assignment_files.hpp>
#include <grader/engine/handout/open_page.hpp>
#include <grader/engine/handout/own_pages.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace grader {
namespace fs = std::filesystem;
namespace {

// The lab's role in the handout, as the suffix of message ids such as "handout.lab-given".
std::string part_in_handout(const HandoutPlan& plan, const Lab& lab) {
  if (lab.id > plan.through->id) return "later";
  if (plan.is_given(lab)) return "given";
  return &lab == plan.workshop ? "workshop" : "open";
}

std::string introduction_of(const Lab& lab) { return "docs/book/" + lab.folder + "/README.md"; }

std::string table_of_labs(const Course& course, const HandoutPlan& plan) {
  std::string text = say("handout.labs-head") + "\n|---|---|";
  const auto is_assigned = [&](const Task& task) {
    return plan.syllabus.assignments.empty() || plan.syllabus.of_task(task.id) != nullptr;
  };
  for (const Lab& lab : course.labs) {
    std::string part = part_in_handout(plan, lab);
    if (part == "open" && std::ranges::none_of(lab.tasks, is_assigned)) part = "unassigned";
    text += fmt::format("\n| [{} {}](labs/{}/README.md) | {} |", lab.id, lab.title, lab.folder,
                        say("handout.lab-" + part));
  }
  return text;
}

std::string table_of_steps(const Course& course, const Lab& lab,
                           const std::vector<std::string>& ids, const Translation& language) {
  const SourceTests sources = scan_tests(course.root, {lab});
  std::string text = language.of(say("evening.steps-head")) + "\n|---|---|";
  for (const std::string& id : ids) {
    const SourceTest* const test = sources.find(id);
    text += fmt::format("\n| `{}` | {} |", id, test != nullptr ? language.of(test->title) : "");
  }
  return text;
}

std::string list_of_parts(const Lab& lab, const std::vector<std::string>& parts,
                          const Translation& language) {
  std::string text, last_file;
  for (const std::string& part : parts) {
    const std::string file = "labs/" + lab.folder + "/" + workshop_part(part).file;
    if (file != last_file)
      text += fmt::format("{}- [{}]({}):", text.empty() ? "" : "\n", file, file);
    const std::string function = workshop_part(part).function;
    if (const std::string contract = short_contract(function); !contract.empty())
      text += fmt::format("\n  - `{}`: {}", function, language.of(contract));
    else
      text += fmt::format("{} `{}`", file == last_file ? "," : "", function);
    last_file = file;
  }
  return text;
}

// The workshop's final exercise, followed by a bonus section for those who finish early.
std::string finale_and_bonus(const Course& course, const Lab& lab, const Translation& language) {
  std::string finale = language.of(say("evening.finale-" + lab.id));
  if (lab.workshop_bonus.empty()) return finale;
  return fmt::format("{}\n\n## {}\n\n{}\n\n{}\n\n{}", finale,
                     language.of(say("evening.bonus-heading")),
                     language.of(say("evening.bonus-of-" + lab.id)),
                     table_of_steps(course, lab, lab.workshop_bonus, language),
                     list_of_parts(lab, lab.workshop_bonus_parts, language));
}

// Converts the workshop's API card to a section of Markdown. card.html has one element on each
// line.
std::string api_card(const Course& course, const Lab& lab, const Translation& language) {
  static const Pattern element("(?:<dt>([^<]+))?<(h1|h2|li|p|dd)>([^<]+)");
  std::string card;
  for (const auto& line : lines_of(read_text(talk_folder(course, lab) / "card.html"))) {
    const auto found = element.find(line);
    if (!found) continue;
    const std::string& tag = (*found)[2];
    const std::string text = language.of((*found)[3]);
    if (tag == "h1") card += "\n## " + text + "\n";
    if (tag == "h2") card += "\n### " + text + "\n\n";
    if (tag == "li") card += "- " + text + "\n";
    if (tag == "p") card += "\n" + text + "\n";
    if (tag == "dd") card += "- `" + (*found)[1] + "`: " + text + "\n";
  }
  return card;
}

const Lab& first_open_lab(const Course& course, const HandoutPlan& plan) {
  if (plan.workshop != nullptr) return *plan.workshop;
  for (const Lab& lab : course.labs)
    if (lab.id < plan.through->id && !plan.is_given(lab)) return lab;
  return *plan.through;
}

const Task& first_task_of_evening(const Course& course, const Lab& lab) {
  const Test* const test = lab.workshop.empty() ? nullptr : course.test(lab.workshop.front());
  return test != nullptr ? *course.task(test->task) : lab.tasks.front();
}

// The section from `heading` up to the next heading of the same level.
std::string section_of_page(const std::string& page, const std::string& path,
                            const std::string& heading) {
  const std::size_t begin = page.find("\n## " + heading + "\n");
  if (begin == std::string::npos) throw UsageError(say("handout.no-section", path, heading));
  const std::size_t end = page.find("\n\n## ", begin);
  return page.substr(begin + 1, end == std::string::npos ? end : end - begin);
}

std::string from_template(const Course& course, const HandoutPlan& plan, const std::string& path,
                          const fs::path& pattern, const Translation& language = {}) {
  static const Pattern section("<!-- section: (.+) -->");
  const Lab& first = first_open_lab(course, plan);
  std::map<std::string, std::string> words = {{"@LABS@", table_of_labs(course, plan)},
                                              {"@FIRST@", first.tasks.front().id},
                                              {"@LAB@", first.id}};
  if (!plan.syllabus.assignments.empty()) {
    const auto with_task = std::ranges::find_if(
        plan.syllabus.assignments, [](const Assignment& one) { return !one.tasks.empty(); });
    if (with_task != plan.syllabus.assignments.end())
      words["@FIRST@"] = with_task->tasks.front().id;
    words["@LAB@"] = plan.syllabus.assignments.front().name;
    words["@LABS@"].insert(0, say("handout.see-assignments") + "\n\n");
  }
  if (plan.workshop != nullptr)
    words.insert(
        {{"@TITLE@", first.title},
         {"@PAGE@", introduction_of(first)},
         {"@TASK@", first_task_of_evening(course, first).chapter},
         {"@CONTRACTS@", language.of(say(has_talk(course, first) ? "evening.read-card"
                                                                 : "evening.read-comments"))},
         {"@STEPS@", table_of_steps(course, first, first.workshop, language)},
         {"@PARTS@", list_of_parts(first, first.workshop_parts, language)},
         {"@FINALE@", finale_and_bonus(course, first, language)}});
  const std::string page = read_text(course.root / path);
  std::string text;
  for (std::string line : lines_of(language.of_markdown(read_text(pattern)))) {
    for (const auto& [word, meaning] : words)
      for (std::size_t at = line.find(word); at != std::string::npos; at = line.find(word, at))
        line.replace(at, word.size(), meaning);
    const auto found = section.match(line);
    text += found ? section_of_page(page, path, (*found)[1]) : line + "\n";
  }
  return text;
}

std::string evening_readme(const Course& course, const HandoutPlan& plan, const std::string& path,
                           const Translation& language) {
  const fs::path pattern = course.root / handout_templates / "evening.md";
  const std::string page = open_page(from_template(course, plan, path, pattern, language));
  const Lab& lab = *plan.workshop;
  return has_talk(course, lab) ? page + api_card(course, lab, language) : page;
}

// Inserts the note below the page's title.
std::string with_lab_note(std::string page, const std::string& note) {
  return page.insert(page.find('\n') + 1, "\n> " + note + "\n");
}

}  // namespace

std::string page_in_handout(const Course& course, const HandoutPlan& plan,
                            const std::string& path) {
  if (plan.workshop != nullptr && path == "README.zh-CN.md")
    return evening_readme(course, plan, path, Translation(course.root, "zh"));
  if (plan.workshop != nullptr && path == "README.md")
    return evening_readme(course, plan, path, {});
  const fs::path pattern = course.root / handout_templates / path;
  if (fs::exists(pattern)) return open_page(from_template(course, plan, path, pattern));
  std::string page = open_page(read_text(course.root / path));
  if (!plan.syllabus.assignments.empty() && has(page, "| Points |"))
    page = with_lab_note(with_assigned_points(course, plan.syllabus, page),
                         say("handout.other-points"));
  for (const Lab& lab : course.labs)
    if (path == "labs/" + lab.folder + "/README.md" || path == introduction_of(lab))
      return with_lab_note(std::move(page), say("handout.note-" + part_in_handout(plan, lab)));
  return page;
}

}  // namespace grader
