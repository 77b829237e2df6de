// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/class/class_grading.hpp>
#include <grader/engine/class/new_sheets.hpp>

#include <algorithm>
#include <cassert>
#include <utility>

namespace grader {

ClassGrading::ClassGrading(const ClassPlan& plan, const Lab& lab, const UploadStore& store,
                           const Download& download, std::filesystem::path records,
                           ClassProgress tell)
    : plan_(plan),
      lab_(lab),
      store_(store),
      download_(download),
      records_(std::move(records)),
      tell_(std::move(tell)) {}

// A name may change, so the download's counts. Failing that, the latest upload's does.
Learners ClassGrading::learners() const {
  std::multimap<std::pair<bool, std::string>, const Learner*> oldest_first;
  for (const auto& [stamp, upload] : store_.all())
    oldest_first.emplace(std::pair(!upload.is_stand_in, upload.identity.order), &upload.learner);
  Learners learners;
  for (const auto& [order, learner] : oldest_first) learners[learner->key] = *learner;
  for (const auto& [stamp, one] : download_) learners[one.key()] = learner_of(one);
  return learners;
}

ClassJudge& ClassGrading::judge_without(const std::set<std::string>& dropped) {
  if (!judge_ || judge_->dropped() != dropped)
    judge_ = std::make_unique<ClassJudge>(plan_, store_, records_, dropped);
  return *judge_;
}

void ClassGrading::forget(const std::set<std::string>& keys) {
  for (const auto& [stamp, upload] : store_.all())
    if (keys.contains(upload.learner.key)) forgotten_.insert(stamp);
}

void ClassGrading::judge(const std::set<std::string>& stamps) {
  judge_->forget(std::exchange(forgotten_, {}));
  std::multimap<std::string, std::string> keys;
  for (const std::string& stamp : stamps) keys.emplace(store_.all().at(stamp).learner.key, stamp);
  const Learners all = learners();
  std::size_t done = 0;
  for (const Learner* learner : learners_by_name(all)) {
    for (auto [at, end] = keys.equal_range(learner->key); at != end; ++at) {
      const bool was_told = judge_->newly_judged().contains(at->second);
      const Assessment& assessment = judge_->assess(at->second, true);
      ++done;
      if (!was_told && judge_->newly_judged().contains(at->second))
        tell_(*learner, assessment, done, stamps.size());
    }
  }
  assert(done == stamps.size());
}

ClassJudge& ClassGrading::judge_download(const std::set<std::string>& dropped) {
  judge_without(dropped);
  std::set<std::string> stamps;
  for (const auto& [stamp, one] : download_) stamps.insert(stamp);
  judge(stamps);
  return *judge_;
}

// An upload that was stored under a later deadline is late all the same.
Term ClassGrading::unassessed_term(const std::string& due) const {
  Term term{judge_->scale(), learners(), {}};
  for (const auto& [stamp, stored] : store_.all()) {
    TermUpload& upload = term.uploads[stored.learner.key].emplace_back();
    upload.stamp = stamp;
    upload.order = stored.identity.order;
    upload.is_stand_in = stored.is_stand_in;
    upload.is_late = stored.identity.is_late || (!due.empty() && stored.time > due);
    upload.is_in_download = download_.contains(stamp);
  }
  return term;
}

void ClassGrading::assess(ClassResults& results, TermUpload& upload) {
  const Assessment& assessment = judge_->assess(upload.stamp, false);
  results.assessments[upload.stamp] = &assessment;
  upload.tested = assessment.tested;
  upload.answers = assessment.answers;
  upload.review = store_.all().at(upload.stamp).identity.is_draft ? "draft" : assessment.review;
  if (upload.review.empty() && upload.is_in_download)
    upload.review = download_.at(upload.stamp).doubt;
  for (const std::string& task : assessment.with_other_tests)
    if (upload.review.empty() && !results.rulings.accepted.contains(task))
      upload.review = "other-tests";
}

// The sheets are read before anything is judged, so that a mistake in them shows at once.
ClassResults ClassGrading::results(const Sheets& sheets, const std::set<std::string>& dropped,
                                   const std::string& due) {
  ClassResults results;
  results.rulings = test_rulings(sheets, lab_);
  Typed<std::string> all_dropped = results.rulings.dropped;
  for (const std::string& test : dropped) drop_test(lab_, test, all_dropped);
  std::set<std::string> tests;
  for (const auto& [test, rows] : all_dropped) tests.insert(test);
  judge_without(tests);
  results.term = unassessed_term(due);
  results.entries = read_entries(results.term, sheets);
  std::set<std::string> stamps;
  for (const auto& [key, uploads] : results.term.uploads)
    stamps.merge(uploads_to_judge(uploads, results.entries.uploads));
  judge(stamps);
  for (const Learner* learner : learners_by_name(results.term.learners)) {
    TermUploads& uploads = results.term.uploads.at(learner->key);
    for (TermUpload& upload : uploads) assess(results, upload);
    ClassRow& row = results.rows.emplace_back();
    static_cast<Learner&>(row) = *learner;
    row.grade = grade_of(results.term.scale, uploads, results.entries.uploads);
    row.upload = results.upload(row, row.grade.upload);
    row.assessment = results.assessments.at(row.grade.upload);
    row.time = store_.all().at(row.grade.upload).time;
    row.is_in_download = std::ranges::any_of(uploads, &TermUpload::is_in_download);
    assert(row.assessment->is_judged);
  }
  return results;
}

}  // namespace grader
