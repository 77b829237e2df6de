// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// One run, told in the words of whoever asked: a person, a script, a course platform.
//
// Interface: write_report(run, options) returns the whole text of the report; each format is one
// file of this folder, and each is written from RunResult alone. Whoever takes time for a run asks
// require_format() first: the everyday program has the text alone (cli/everyday.cpp), and starts
// a larger one for the other formats.
// Thread rule: pure functions of their arguments and the catalogue.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/report/result.hpp>

#include <string>

namespace grader {

enum class Format { text, json, junit, gradescope, exercism, github, autolab };

struct ReportOptions {
  bool color = false;
  bool verbose = false;  // text: unfold what is folded
  int columns = 100;
  bool is_plain = false;  // text: no terminal; nothing is cut, every test has a line of its own
  bool has_totals = true;  // text: the table of tasks, and the points
  int rows = 0;            // text: if not 0, one failure alone, cut to this height
  int screen_rows = 0;     // text: if not 0, the first failure is cut to fit this height
  bool lists_all = false;  // text: every test has a line, in a terminal too
};

std::string text_report(const RunResult& run, const Course& course, const ReportOptions& options);
std::string json_report(const RunResult& run);
std::string junit_report(const RunResult& run, const Course& course);
std::string gradescope_report(const RunResult& run, const Course& course);
std::string exercism_report(const RunResult& run, const Course& course);
std::string github_report(const RunResult& run, const Course& course);
std::string autolab_report(const RunResult& run, const Course& course);

void require_format(Format format);
std::string write_report(Format format, const RunResult& run, const Course& course,
                         const ReportOptions& options);

}  // namespace grader
