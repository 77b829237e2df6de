// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The values from which the grades of a class are computed (docs/decisions/0097).
//
//   Term            what the course and the stored uploads say: the scale, learners and uploads
//   UploadEntries   what the teachers have typed about one upload, in all sheets together
//
// An upload is known by its *stamp*, such as "u3fa2c109be47". Everything that a teacher types
// belongs to a stamp, so nobody has to guess which work an entry was meant for.
// Thread rule: plain values.
#pragma once

#include <grader/engine/class/hundredths.hpp>

#include <map>
#include <set>
#include <vector>

namespace grader {

struct ScalePart {
  std::string file;  // of the questions, as the assignment names it
  Hundredths max;
};

struct Scale {
  Hundredths tests;
  std::vector<ScalePart> parts;

  [[nodiscard]] Hundredths max() const;
};

struct Learner {
  std::string key;       // stays the same in later downloads (HandedIn::key())
  std::string name;      // printable, on one line
  std::string id;        // on the platform; empty if there is none
  std::string platform;  // "canvas", "moodle" or "blackboard"; empty for a plain folder
  bool is_importable = false;
  std::string reply_to;  // as in HandedIn
  std::string report;    // the name of the learner's file in reports/

  [[nodiscard]] std::string label() const;  // "Ada (101)"
};

using Learners = std::map<std::string, Learner>;  // by key

// What an upload's stamp is computed from. The learner's name is not among these facts.
struct UploadIdentity {
  std::string assignment;
  std::string learner;  // the key
  std::string order;    // the platform's number or time; compares greater if later. May be empty
  bool is_late = false;
  bool is_draft = false;
  std::string content;  // a digest of the files

  [[nodiscard]] std::string stamp() const;
};

struct TermUpload {
  std::string stamp;
  std::string order;         // as in UploadIdentity
  bool is_stand_in = false;  // for an upload that an older release graded; older than all others
  bool is_late = false;
  bool is_in_download = false;
  std::string review;                // why it needs review, such as "draft"; empty if it does not
  std::optional<Hundredths> tested;  // none if it was not judged, or if the grader failed
  std::vector<std::string> answers;  // for each part of the scale, a digest of the answer
};

using TermUploads = std::vector<TermUpload>;

struct Term {
  Scale scale;
  Learners learners;
  std::map<std::string, TermUploads> uploads;  // by the learner's key; none is empty
};

struct SheetRow {
  std::string sheet;    // "decisions-1.csv"
  std::size_t row = 0;  // as a spreadsheet counts

  [[nodiscard]] std::string text() const;  // "decisions-1.csv, row 5"
  friend auto operator<=>(const SheetRow&, const SheetRow&) = default;
};

enum class Decision { accept, ignore, wait };

std::string decision_word(Decision decision);

// The different values that were typed for one cell, each with the rows that have it.
template <class Value>
using Typed = std::map<Value, std::set<SheetRow>>;

struct UploadEntries {
  Typed<Decision> decision;
  Typed<Hundredths> score;
  Typed<Adjustment> adjust;
  Typed<std::string> remark;
  std::map<std::size_t, Typed<Hundredths>> points;  // by the part's index in the scale

  [[nodiscard]] bool is_ignored() const { return decision.contains(Decision::ignore); }
  [[nodiscard]] bool is_approved() const {
    return decision.contains(Decision::accept) || !score.empty();
  }
};

using EntriesByUpload = std::map<std::string, UploadEntries>;  // by stamp

const UploadEntries& entries_of(const EntriesByUpload& entries, const std::string& stamp);

}  // namespace grader
