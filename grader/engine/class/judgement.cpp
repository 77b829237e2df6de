// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/class/assessment.hpp>
#include <grader/engine/class/judgement.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>

namespace nlohmann {

template <class Value>
struct adl_serializer<std::optional<Value>> {
  static void to_json(json& json, const std::optional<Value>& value) {
    if (value) json = *value;
  }
  static void from_json(const json& json, std::optional<Value>& value) {
    if (!json.is_null()) value = json.get<Value>();
  }
};

}  // namespace nlohmann

namespace grader {
namespace {

constexpr int judgement_format = 3;  // one more whenever a field below changes

}  // namespace

// Found by nlohmann::json, which looks for them beside the types.
static void to_json(nlohmann::json& json, Verdict verdict) { json = to_string(verdict); }
static void from_json(const nlohmann::json& json, Verdict& verdict) {
  verdict = verdict_of(json.get<std::string>()).value();
}

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Step, number, text, line)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ThreadEvent, step, thread, name, object, words, other, syncs,
                                   is_broken, file, line, callers)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Moment, step, at_us, kind, actor, other, message, words, lane,
                                   is_new_state, fate, cuts, is_decided, is_broken)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(LifeEvent, step, event, object, from, broken)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Failure, steps, failing_step, sentence, expression, expected,
                                   actual, file, line, detail)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Campaign, seeds, is_asked, has_failed)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(TestResult, id, title, task, visibility, verdict, message, rule,
                                   misconception, duration_ms, seed, failure, steps, life, threads,
                                   moments, campaign, broken_rule, options, output, needs,
                                   stub_file, stub_line)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(TaskResult, id, title, is_core, base, own_base, tests)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(LabResult, id, title, added_files, tasks)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RunResult, mode, sanitize, tree, asked_base, base, seed, labs)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Judgement, tasks, run, hidden_failures)

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Hundredths, count)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(TaskScore, id, score, max, was_run)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(WrittenFile, name, kind, checksum, text, copy)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Assessment, course, fingerprint, verdicts, files, answers,
                                   has_version, is_judged, tested, bonus, tasks, review,
                                   with_other_tests, broken_rules, note, findings, hidden_failures)

std::string stored_form(const Assessment& assessment) {
  return nlohmann::json(assessment).dump(0, ' ', false, nlohmann::json::error_handler_t::replace);
}

std::optional<Assessment> read_assessment(const std::filesystem::path& file) {
  if (!std::filesystem::exists(file)) return std::nullopt;
  try {
    return nlohmann::json::parse(read_text(file)).get<Assessment>();
  } catch (const nlohmann::json::exception&) {
    return std::nullopt;
  }
}

Judgement read_judgement(const std::filesystem::path& file) {
  if (!std::filesystem::exists(file)) return {};
  try {
    const auto json = nlohmann::json::parse(read_text(file));
    if (json.at("format") != judgement_format) return {};
    return json.at("judgement").get<Judgement>();
  } catch (const std::exception&) {  // of another version, or spoilt: it is judged again
    return {};
  }
}

void write_judgement(const std::filesystem::path& file, const Judgement& judgement) {
  const nlohmann::json json = {{"format", judgement_format}, {"judgement", judgement}};
  write_text(file, json.dump(0, ' ', false, nlohmann::json::error_handler_t::replace) + "\n");
}

void keep_tasks(const Fingerprints& asked, Judgement& kept) {
  std::erase_if(kept.tasks, [&](const auto& task) {
    return !asked.contains(task.first) || asked.at(task.first) != task.second;
  });
  for (LabResult& lab : kept.run.labs)
    std::erase_if(lab.tasks, [&](const TaskResult& task) { return !kept.tasks.contains(task.id); });
  std::erase_if(kept.run.labs, [](const LabResult& lab) { return lab.tasks.empty(); });
  std::erase_if(kept.hidden_failures, [&](const auto& test) {
    return !kept.tasks.contains(test.first.substr(0, test.first.find('.')));
  });
}

void add_tasks(const Fingerprints& asked, RunResult run, Judgement& kept) {
  for (const LabResult& lab : run.labs)
    for (const TaskResult& task : lab.tasks)
      if (std::ranges::count(task.tests, Verdict::grader_error, &TestResult::verdict) == 0)
        kept.tasks[task.id] = asked.at(task.id);
  for (const LabResult& lab : kept.run.labs) {
    const auto same = std::ranges::find(run.labs, lab.id, &LabResult::id);
    if (same == run.labs.end()) {
      run.labs.push_back(lab);
      continue;
    }
    same->tasks.insert(same->tasks.end(), lab.tasks.begin(), lab.tasks.end());
    std::ranges::sort(same->tasks, {}, &TaskResult::id);
  }
  std::ranges::sort(run.labs, {}, &LabResult::id);
  run.base.insert(kept.run.base.begin(), kept.run.base.end());
  kept.run = std::move(run);
}

}  // namespace grader
