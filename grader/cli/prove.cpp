// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// prove: run the grader against known-wrong and right-but-different submissions.
#include <grader/cli/arguments.hpp>
#include <grader/cli/context.hpp>
#include <grader/cli/progress.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/mutants/kill_matrix.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/engine/prove/proof_report.hpp>
#include <grader/engine/prove/prove.hpp>
#include <grader/engine/prove/trial.hpp>

#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <memory>
#include <set>

namespace grader {
namespace {

struct ProveOptions {
  std::vector<std::string> what;
  bool is_full = false;
  bool is_for_stale = false;
  bool checks_matrix = false;
  bool counts_seeds = false;
  bool is_for_alternates = false;
  int seeds = 0;
  std::string sample;
  std::string trial;
  std::string format = "text";
  std::string out;
  int jobs = 0;
};

// A word names a mutant or an alternate by its id, or a lab or task as everywhere.
template <class Proofs>
void keep_named(const Course& course, const std::vector<std::string>& words, Proofs& proofs) {
  if (words.empty()) return;
  std::erase_if(proofs, [&](const auto& proof) {
    const std::string lab = course.lab_of(*course.task(proof.task)).id;
    return std::none_of(words.begin(), words.end(), [&](const std::string& word) {
      return word == proof.id || word == proof.task || word == lab;
    });
  });
}

// What a sample holds at most: some minutes on two cores, however many there are by now.
constexpr std::size_t sampled_mutants = 48;
constexpr std::size_t sampled_alternates = 6;

template <class Proofs>
void keep_sample(const std::string& text, std::size_t count, Proofs& proofs) {
  std::vector<std::string> ids;
  for (const auto& proof : proofs) ids.push_back(proof.id);
  const std::vector<std::string> kept = sample(std::move(ids), text, count);
  std::erase_if(proofs, [&](const auto& proof) {
    return !std::binary_search(kept.begin(), kept.end(), proof.id);
  });
}

// Here the words name labs, tasks or tests, as they do for `run`.
ProveRequest trial_request(const Course& course, const ProveOptions& options) {
  if (options.is_full || options.is_for_stale || options.checks_matrix || options.counts_seeds ||
      options.is_for_alternates || options.seeds > 0 || !options.sample.empty())
    throw UsageError(say("prove.trial-alone"));
  ProveRequest request;
  request.jobs = options.jobs;
  request.trial_tests = select(course, options.what, false);
  request.mutants = load_trial(course, options.trial);
  std::erase_if(request.mutants, [&](const Mutant& patch) {
    return std::ranges::count(request.trial_tests, patch.task, &Test::task) == 0;
  });
  if (request.mutants.empty())
    throw UsageError(say("prove.trial-none-for", options.trial, options.what.front()));
  return request;
}

ProveRequest proof_request(const Course& course, const ProveOptions& options) {
  ProveRequest request{load_mutants(course), load_alternates(course), options.is_full,
                       options.counts_seeds, options.jobs, options.seeds};
  if (options.is_for_alternates) request.mutants.clear();
  keep_named(course, options.what, request.mutants);
  keep_named(course, options.what, request.alternates);
  if (request.mutants.empty() && request.alternates.empty())
    throw UsageError(say("prove.nothing", options.what.empty() ? "" : options.what.front()));
  if (options.is_for_stale) {
    const TestsByMutant outdated = outdated_tests(course, request.mutants);
    std::erase_if(request.mutants, [&](const Mutant& one) { return !outdated.contains(one.id); });
    if (!options.is_full) request.outdated = outdated;
    request.alternates.clear();
    request.is_full = true;
  }
  if (!options.sample.empty()) {
    keep_sample(options.sample, sampled_mutants, request.mutants);
    keep_sample(options.sample, sampled_alternates, request.alternates);
  }
  return request;
}

void check_matrix(Context& context, const Course& course, const ProveRequest& request,
                  const ProveOptions& options) {
  std::string text;
  auto rows = nlohmann::ordered_json::array();
  std::set<std::string> tasks;
  const TestsByMutant outdated = outdated_tests(course, request.mutants);
  for (const Mutant& mutant : request.mutants) {
    if (!outdated.contains(mutant.id)) continue;
    text += say("matrix.outdated-row", mutant.id, outdated.at(mutant.id).size()) + "\n";
    std::vector<std::string> tests;
    for (const Test* const test : outdated.at(mutant.id)) tests.push_back(test->id);
    rows.push_back({{"id", mutant.id}, {"task", mutant.task}, {"tests", tests}});
    tasks.insert(mutant.task);
  }
  text += tasks.empty() ? say("matrix.current") : say("matrix.stale", fmt::join(tasks, " "));
  const nlohmann::ordered_json json = {
      {"format", 1}, {"current", tasks.empty()}, {"outdated", rows}};
  deliver((options.format == "json" ? json.dump(2) : text) + "\n", options.out);
  context.exit_code = tasks.empty() ? exit_ok : exit_failed;
}

void prove_all(Context& context, const ProveOptions& options) {
  const Course course = load_course(context.root);  // without a teacher's changes
  const ProveRequest request =
      options.trial.empty() ? proof_request(course, options) : trial_request(course, options);
  if (options.checks_matrix) return check_matrix(context, course, request, options);
  os::become_subreaper();
  const ProveResult result = prove(course, request, progress_line(context));
  clear_progress();
  deliver(options.format == "json" ? proof_json(result) : proof_text(result), options.out);
  context.exit_code = result.is_clean() ? exit_ok : exit_failed;
}

}  // namespace

void add_prove(Arguments& arguments, Context& context) {
  const auto options = std::make_shared<ProveOptions>();
  Verb verb = arguments.verb("prove", say("prove.about"));
  verb.example(say("prove.example"))
      .operand("what", options->what, say("prove.what"), "[WHAT...]")
      .flag("--full", options->is_full, say("prove.full"))
      .flag("--stale", options->is_for_stale, say("matrix.stale-only"))
      .flag("--check", options->checks_matrix, say("matrix.check"))
      .flag("--campaigns", options->counts_seeds, say("prove.campaigns-too"))
      .flag("--alternates", options->is_for_alternates, say("prove.alternates-only"))
      .option("--seeds", options->seeds, say("prove.more-seeds"), true)
      .option("--sample", options->sample, say("prove.sample"))
      .path("--trial", options->trial, say("prove.trial"))
      .choice(
          "--format", {"text", "json"},
          [options](const std::string& word) { options->format = word; }, say("run.format"))
      .path("--out,-o", options->out, say("run.out"))
      .option("--jobs,-j", options->jobs, say("run.jobs"))
      .action([&context, options] { prove_all(context, *options); });
}

}  // namespace grader
