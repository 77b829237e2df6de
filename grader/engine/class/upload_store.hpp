// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Keeps every upload of a class, in records/uploads/STAMP. A platform exports only the latest
// upload, but a corrected test must also reach a learner whose earlier upload counts.
//
// Interface:
//   UploadStore store(records)
//   store.identify(course, assignment, handed_in)   the upload, with its stamp; nothing is written
//   store.contradicts(upload, modified)             has Moodle given these files another time, or
//                                                   this time to other files of the learner?
//   store.add(course, uploads)                      stores new uploads
//   store.add_stand_in(upload, assessment)          stores one without files (conversion.hpp)
//   store.all(), store.folder_of(stamp)
//   learner_of(handed_in)
//
// Invariant: a stored upload is whole, and is never changed.
// Thread rule: one writer per folder.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/engine/class/handed_in.hpp>
#include <grader/engine/class/term.hpp>

namespace grader {

struct Assessment;

inline constexpr const char* stand_in_file = "stand-in.json";  // its Assessment

struct StoredUpload {
  std::string stamp;
  UploadIdentity identity;
  Learner learner;   // as in the first download that had this upload
  std::string time;  // as in HandedIn, as are the next two
  std::string modified;
  std::vector<std::string> superseded;
  std::string bytes;  // UploadFiles::bytes_digest()
  bool is_stand_in = false;
};

class UploadStore {
 public:
  explicit UploadStore(const std::filesystem::path& records);

  [[nodiscard]] StoredUpload identify(const Course& course, const std::string& assignment,
                                      const HandedIn& from) const;
  [[nodiscard]] bool contradicts(const StoredUpload& upload, const std::string& modified) const;
  void add(const Course& course, const std::vector<std::pair<StoredUpload, HandedIn>>& uploads);
  void add_stand_in(const StoredUpload& upload, const Assessment& assessment);

  [[nodiscard]] const std::map<std::string, StoredUpload>& all() const { return uploads_; }
  [[nodiscard]] std::filesystem::path folder_of(const std::string& stamp) const {
    return folder_ / stamp;
  }

 private:
  [[nodiscard]] std::filesystem::path begin_upload(const StoredUpload& upload) const;
  void finish_uploads(const std::vector<std::string>& stamps);
  void read_upload(const std::filesystem::path& folder);

  std::filesystem::path folder_;
  std::map<std::string, StoredUpload> uploads_;  // by stamp
  std::map<std::string, std::vector<const StoredUpload*>> by_learner_;
  std::map<std::string, std::string> contents_;  // the digest of the content, by that of the bytes
};

Learner learner_of(const HandedIn& handed_in);

}  // namespace grader
