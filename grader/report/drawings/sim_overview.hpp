// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// An overview of a whole simulated run on one timeline: which node leads in which term, which nodes
// are down, which links are cut, and where the test failed. It is at the top of the run's web page.
//
// Interface:
//   overview_of(capsule)       computes the overview from the capsule's timeline, or from its
//                              events if it has no timeline
//   overview_section(capsule)  the overview as HTML: a picture, and the same facts as text
// Invariants: the spans of a row are in order and don't overlap. A span's `begin` and `end`, and a
// row's `marks`, are indices into Overview::times.
// Thread rule: pure, except that the message catalogue is read.
#pragma once

#include <grader/report/capsules/capsule.hpp>

#include <cstdint>
#include <string>
#include <vector>

namespace grader {

struct OverviewSpan {
  enum class Kind : std::uint8_t { up, candidate, leader, down, cut };
  Kind kind = Kind::up;
  std::size_t begin = 0;  // `begin` and `end` are indices into Overview::times
  std::size_t end = 0;
  std::string words;  // the label, such as "leader, term 3" or "n1 | n2 n3"
  std::string term;
};

struct OverviewRow {
  std::string name;
  std::vector<OverviewSpan> spans;
  std::vector<std::size_t> marks;  // the times of this row's events that broke the rule
};

struct Overview {
  std::vector<std::int64_t> times;  // microseconds, ascending; the run's end appears twice
  std::vector<OverviewRow> rows;    // the network comes last, if a link was ever cut
  std::size_t rows_left_out = 0;
  bool has_failed = false;  // did the run end in a failure?
};

Overview overview_of(const Capsule& capsule);
std::string overview_section(const Capsule& capsule);

}  // namespace grader
