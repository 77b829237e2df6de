// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/build/header_errors.hpp>
#include <grader/report/diagnostics/compiler_output.hpp>
#include <grader/report/printable.hpp>
#include <grader/report/told.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace grader {
namespace {

constexpr std::size_t told_error_bytes_max = 400;

// The #include lines at the very top of the file, except those that the prelude already has.
std::vector<std::string> leading_includes(const SourceFile& file, const Prelude& prelude) {
  std::vector<std::string> includes;
  for (const std::string& line : lines_of(file.text)) {
    if (line.empty() || (line.starts_with("//") && !line.ends_with('\\'))) continue;
    if (!line.starts_with("#include <") || !line.ends_with('>')) break;
    if (!has(prelude.text, line + "\n")) includes.push_back(line + "\n");
  }
  return includes;
}

}  // namespace

std::optional<LearnersError> learners_error(const std::string& output,
                                            const std::filesystem::path& root) {
  const std::optional<ErrorReport> report = parse_first_error(printable(output));
  if (!report || !report->error.place) return std::nullopt;
  const SourcePlace& place = *report->error.place;
  const std::string file = std::filesystem::path(place.path).lexically_relative(root);
  // A location without a column comes from the linker.
  if (!is_learners_file(file) || place.column == 0) return std::nullopt;
  const std::string sentence = cut_bytes(report->error.sentence, told_error_bytes_max);
  return LearnersError{place.path,
                       fmt::format("{}:{}:{}: error: {}", file, place.line, place.column, sentence),
                       !report->led_here.empty()};
}

HeaderErrors::HeaderErrors(std::filesystem::path root, const ObjectStore& store)
    : root_(std::move(root)), store_(store) {}

std::optional<LearnersError> HeaderErrors::note(const std::string& output) {
  const std::lock_guard lock(mutex_);
  if (error_) return std::nullopt;
  return error_ = learners_error(output, root_);
}

std::optional<std::string> HeaderErrors::failure_of(const Unit& unit) {
  const std::lock_guard lock(mutex_);
  // An error in a template may appear only when it is instantiated, which not every test does.
  if (!error_ || error_->is_in_instantiation) return std::nullopt;
  if (unit.kind != UnitKind::tests && unit.kind != UnitKind::given) return std::nullopt;
  if (std::ranges::count(unit.closure, error_->path, &SourceFile::path) == 0) return std::nullopt;
  // If the unit joins several files, report it as failed without confirming the error. That is
  // safe, because the build then retries the unit's files one by one.
  if (!unit.is_one_file()) return error_->line;
  const Prelude* const prelude = unit.task != nullptr ? unit.task : unit.base;
  std::string text;
  for (const std::string& include : leading_includes(*unit.files.front(), *prelude)) {
    text += include;
    const Beginning beginning(unit.toolchain, prelude, text);
    if (!checks_.contains(beginning)) checks_[beginning] = store_.check_syntax(unit, text);
    const os::Completed& check = checks_[beginning];
    if (check.status == 0) continue;
    const std::optional<LearnersError> found = learners_error(check.output, root_);
    if (found && found->line == error_->line) return check.output;
    break;
  }
  return std::nullopt;
}

}  // namespace grader
