// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ./grade submit 03: packs a lab or an assignment, and judges the package in judge mode.
#include <grader/cli/arguments.hpp>
#include <grader/cli/context.hpp>
#include <grader/cli/progress.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/encoding.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/handout/record.hpp>
#include <grader/engine/judge/judge_submission.hpp>
#include <grader/engine/os/bubblewrap.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/engine/package/pack.hpp>
#include <grader/engine/submission/own_work.hpp>
#include <grader/engine/submission/stamp.hpp>
#include <grader/engine/submission/written_answers.hpp>
#include <grader/engine/tools/doctor.hpp>
#include <grader/gradebook/unanswered.hpp>
#include <grader/report/formats/report.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <memory>
#include <set>

namespace grader {
namespace fs = std::filesystem;
namespace {

struct SubmitOptions {
  std::vector<std::string> what;
  std::string out;
  int jobs = 0;
};

std::vector<std::string> places_under(const Course& course, const std::string& folder) {
  std::vector<std::string> places;
  for (const fs::path& file : files_under(course.root / folder))
    places.push_back(file.lexically_relative(course.root).generic_string());
  return places;
}

// The names in a zip are in UTF-8. In any other name, each byte outside ASCII is written as %XX.
std::string name_in_package(const std::string& place) {
  if (is_valid_utf8(place)) return place;
  std::string name;
  for (const char c : place) {
    const auto byte = static_cast<unsigned char>(c);
    name += byte < 0x80 ? std::string(1, c) : fmt::format("%{:02X}", unsigned{byte});
  }
  return name;
}

// Adds to `files` each file in the assignment's folder that the learner has created or changed.
void add_written_answer(const Course& course, const Assignment& assignment, Texts& files) {
  HandoutRecord handed = read_record(course.root).value_or(HandoutRecord());
  for (const std::string& place : places_under(course, assignment.place_of(""))) {
    const std::string text = read_text(course.root / place);
    if (!has(place, "/.") && checksum_of(text) != handed.checksums[place])
      files[name_in_package(place)] = text;
  }
}

// Returns a warning for each picture that a written answer links to, but that will not be in the
// package.
std::string warnings_of_pictures(const Course& course, const Assignment& assignment,
                                 const Texts& files) {
  constexpr std::size_t link_bytes_max = 600;
  static const Pattern link(R"re(^!\[[^\]]*\]\( *<?([^)>"]*[^)>" ]))re");
  std::string warnings;
  for (const auto& [place, text] : files) {
    if (!place.starts_with(assignment.place_of("")) || !place.ends_with(".md")) continue;
    for (std::size_t at = text.find("!["); at != std::string::npos; at = text.find("![", at + 1)) {
      const auto found = link.find(text.substr(at, link_bytes_max));
      if (!found) continue;
      std::string address = (*found)[1];
      while (has(address, "%20")) address.replace(address.find("%20"), 3, " ");
      if (address.starts_with("data:") || address.starts_with("http")) continue;
      const std::string file = (fs::path(place).parent_path() / address).lexically_normal();
      std::error_code absent;
      if (!file.starts_with(assignment.place_of("")) ||
          (!fs::exists(course.root / file, absent) && !has(address, "(")))
        warnings +=
            say("submit.picture-not-packed", place, address, assignment.place_of("")) + "\n";
    }
  }
  return warnings;
}

struct Work {
  Texts files;
  std::string warnings;
  std::string unanswered;  // a sentence for each written answer that is missing
};

Work work_to_submit(const Course& course, const std::set<const Lab*>& labs,
                    const std::set<const Assignment*>& with_written) {
  Work work;
  for (const Lab* lab : labs) {
    work.files.merge(own_work(course, *lab));
    for (const std::string& place : places_under(course, "labs/" + lab->folder + "/src"))
      if ((is_document(place) || is_picture(place)) && !work.files.contains(place))
        work.warnings += say("submit.not-packed", place) + "\n";
  }
  for (const Assignment* one : with_written) {
    add_written_answer(course, *one, work.files);
    work.warnings += warnings_of_pictures(course, *one, work.files);
    const std::vector<WrittenPart> open = unanswered_parts(course, *one);
    for (const WrittenPart& part : open)
      work.unanswered += say("submit.unanswered", one->place_of(part.file), part.points) + "\n";
    if (!open.empty() && one->written.size() > 1)
      work.unanswered +=
          say("submit.name-after-part", fs::path(open[0].file).stem().string()) + "\n";
  }
  return work;
}

// Packs the files into `zip`, and returns the path of the archive to judge. If `zip` is a link or a
// stream such as a pipe, it may be impossible to read back, so the result is the path of a copy.
fs::path pack_work(const Texts& files, const std::string& stamp, const fs::path& folder,
                   const fs::path& zip) {
  fs::remove_all(folder);
  for (const auto& [place, text] : files) write_text(folder / place, text);
  write_text(folder / stamp_file, stamp);
  fs::path packed = is_link_or_stream(zip) ? fs::path(folder.string() + "-copy.zip") : zip;
  std::vector<std::string> entries;
  for (const char* entry : {"labs", "assignments", stamp_folder})
    if (fs::exists(folder / entry)) entries.emplace_back(entry);
  pack(folder, entries, packed, Archive::zip);
  if (packed != zip) deliver(read_text(packed), zip.string());
  return packed;
}

// Takes the optional tasks that the learner has not begun out of `request`, and returns a sentence
// that names them. Their tests would take long to build, and fail although the work is complete.
std::string leave_out_untouched(const Course& course, const Texts& files, Request& request) {
  const Texts starters = over_starters(course, {});
  std::set<std::string> untouched;
  for (const Lab& lab : course.labs)
    for (const Task& task : lab.tasks)
      if (!task.is_core && std::ranges::count(request.tests, task.id, &Test::task) > 0 &&
          !is_begun(course, task, files, starters))
        untouched.insert(task.id);
  const auto is_untouched = [&](const Test* test) { return untouched.contains(test->task); };
  if (untouched.empty() || std::ranges::all_of(request.tests, is_untouched)) return "";
  std::erase_if(request.tests, is_untouched);
  return say("submit.not-begun", fmt::format("{}", fmt::join(untouched, ", "))) + "\n";
}

// The learner is judging their own code, so no sandbox is required. If the machine lacks a working
// sandbox or lacks bsdtar, the folder is judged in place of the archive.
int judge_package(Context& context, const Request& request, const fs::path& folder,
                  const fs::path& packed) {
  const Course& course = context.course();
  const bool can_unpack = examine_sandbox(course.root).health == Health::pass;
  if (!can_unpack) os::trust_container();
  os::become_subreaper();
  const RunResult run =
      judge_own_package(course, request, can_unpack ? packed : folder, progress_line(context));
  clear_progress();
  const ReportOptions style{context.use_color(), false, context.columns(), !context.is_terminal()};
  fmt::print("{}\n", text_report(run, course, style));
  return run.exit;
}

const char* advice_after(int exit_code, const Work& work) {
  if (exit_code == exit_fault) return "submit.unjudged";
  if (!work.unanswered.empty()) return "submit.incomplete";
  return exit_code == exit_ok ? "submit.passing" : "submit.failing";
}

void submit(Context& context, const SubmitOptions& options) {
  const Course& course = context.course();
  context.choose_points(options.what, true);
  const Assignment* const assignment =
      options.what.size() == 1 ? course.syllabus.named(options.what.front()) : nullptr;
  const bool has_tasks = assignment == nullptr || !assignment->tasks.empty();
  Request request;
  request.jobs = options.jobs;
  if (has_tasks) request.tests = select(course, options.what, true);
  std::set<const Lab*> labs;
  for (const Test* test : request.tests) labs.insert(&course.lab_of(course.task_of(*test)));
  if (assignment == nullptr && labs.size() != 1) throw UsageError(say("submit.one-lab"));

  const std::string name = assignment != nullptr ? assignment->name : (*labs.begin())->id;
  const fs::path folder = course.root / "build" / "submit" / ("patina-" + name);
  const fs::path zip = fs::absolute(options.out.empty() ? folder.string() + ".zip" : options.out);
  std::error_code absent;
  if (zip.extension() != ".zip" && !fs::is_other(zip, absent))
    throw UsageError(say("submit.no-zip", options.out));

  Work work = work_to_submit(
      course, labs, has_tasks ? with_written_part(course, request.tests) : std::set{assignment});
  if (!has_tasks && work.files.empty())
    throw UsageError(work.unanswered.substr(0, work.unanswered.rfind('\n')));
  if (assignment == nullptr && !course.syllabus.assignments.empty())
    work.warnings += say("submit.no-assignment") + "\n";
  const fs::path packed = pack_work(work.files, stamp_for(course, labs), folder, zip);
  if (has_tasks) {
    fmt::print(stderr, "{}\n", say("submit.packed", work.files.size(), zip.string()));
    work.warnings += leave_out_untouched(course, work.files, request);
    context.exit_code = judge_package(context, request, folder, packed);
  }
  const char* const advice = has_tasks || !work.unanswered.empty()
                                 ? advice_after(context.exit_code, work)
                                 : "submit.only-written";
  fmt::print("{}{}{}\n", work.warnings, work.unanswered, say(advice, zip.string()));
}

}  // namespace

void add_submit(Arguments& arguments, Context& context) {
  const auto options = std::make_shared<SubmitOptions>();
  arguments.verb("submit", say("submit.about"))
      .operand("what", options->what, say("submit.what"), "LAB", true)
      .path("--out,-o", options->out, say("submit.out"))
      .option("--jobs,-j", options->jobs, say("run.jobs"))
      .example(say("submit.example"))
      .action([&context, options] { submit(context, *options); });
}

}  // namespace grader
