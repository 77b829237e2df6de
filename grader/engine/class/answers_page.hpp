// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Generates answers.html, where a teacher reads the written answers. The page shows the questions
// once, and then a card for each upload, with a section for each part.
//
// Interface: answers_page(assignment, parts, cards). Parts and cards keep their order.
// Invariant: the page loads only the pictures in records/answers, and runs only its own script.
// Thread rule: pure.
#pragma once

#include <grader/engine/submission/written_file.hpp>

#include <string>
#include <vector>

namespace grader {

struct AnswerPart {
  std::string file;    // "why.md"
  std::string column;  // "why.md (of 10)"
  int points = 0;
  std::string question;  // the text of the teacher's file
};

struct AnswerCard {
  std::string anchor;   // the card's id, which is the upload's stamp: answers.html#u3fa2c109be47
  std::string learner;  // "Ada (101)"
  std::string place;    // where the points go: "decisions-1.csv, row 5"
  std::string report;   // a relative address, already escaped; may be empty
  std::string banner;   // a sentence to show prominently; may be empty
  bool is_late = false;
  bool has_score = false;           // a score replaces the grade, so no points are needed
  std::vector<std::string> points;  // one for each part; an empty string if it has none yet
  std::vector<WrittenFile> files;   // the copies are in records/answers/
};

// REQUIRES: each card has as many `points` as there are parts.
std::string answers_page(const std::string& assignment, const std::vector<AnswerPart>& parts,
                         const std::vector<AnswerCard>& cards);

}  // namespace grader
