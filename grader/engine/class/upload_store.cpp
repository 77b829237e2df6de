// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/assessment.hpp>
#include <grader/engine/class/upload_files.hpp>
#include <grader/engine/class/upload_store.hpp>
#include <grader/report/printable.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cassert>

namespace grader {
namespace fs = std::filesystem;
namespace {

constexpr const char* upload_file = "upload.json";
constexpr const char* unfinished_upload = "unfinished";

bool is_upload_stamp(const std::string& name) {
  return name.size() == UploadIdentity().stamp().size() && name.starts_with('u') &&
         name.find_first_not_of("0123456789abcdef", 1) == std::string::npos;
}

}  // namespace

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(UploadIdentity, assignment, learner, order, is_late, is_draft,
                                   content)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Learner, key, name, id, platform, is_importable, reply_to,
                                   report)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(StoredUpload, stamp, identity, learner, time, superseded, bytes,
                                   is_stand_in)

UploadStore::UploadStore(const fs::path& records) : folder_(records / "uploads") {
  std::error_code absent;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder_, absent))
    if (is_upload_stamp(entry.path().filename().string())) read_upload(entry.path());
}

void UploadStore::read_upload(const fs::path& folder) {
  const std::string trouble = say("class.bad-upload", folder.string());
  if (!fs::is_regular_file(folder / upload_file)) throw UsageError(trouble);
  try {
    auto upload = nlohmann::json::parse(read_text(folder / upload_file)).get<StoredUpload>();
    if (upload.stamp != folder.filename()) throw UsageError(trouble);
    contents_[upload.bytes] = upload.identity.content;
    uploads_[folder.filename()] = std::move(upload);
  } catch (const nlohmann::json::exception&) {
    throw UsageError(trouble);
  }
}

StoredUpload UploadStore::identify(const Course& course, const std::string& assignment,
                                   const HandedIn& from) const {
  const UploadFiles files(course, from);
  StoredUpload upload;
  upload.bytes = files.bytes_digest();
  const auto known = contents_.find(upload.bytes);
  const std::string content = known == contents_.end() ? files.content_digest() : known->second;
  upload.identity = {assignment, from.key(), from.order, from.is_late, from.is_draft, content};
  upload.stamp = upload.identity.stamp();
  upload.learner = learner_of(from);
  upload.time = from.time;
  upload.superseded = from.superseded;
  return upload;
}

fs::path UploadStore::begin_upload() const {
  fs::remove_all(folder_ / unfinished_upload);
  return folder_ / unfinished_upload;
}

void UploadStore::finish_upload(const StoredUpload& upload) {
  assert(upload.stamp == upload.identity.stamp());
  assert(upload.learner.key == upload.identity.learner);
  write_synced(
      folder_ / unfinished_upload / upload_file,
      nlohmann::json(upload).dump(1, ' ', false, nlohmann::json::error_handler_t::replace));
  fs::rename(folder_ / unfinished_upload, folder_of(upload.stamp));
  sync_to_disk(folder_);
  read_upload(folder_of(upload.stamp));  // as later runs will find it
}

void UploadStore::add(const StoredUpload& upload, const Course& course, const HandedIn& from) {
  if (uploads_.contains(upload.stamp)) return;
  UploadFiles(course, from).copy_to(begin_upload());
  finish_upload(upload);
}

void UploadStore::add_stand_in(const StoredUpload& upload, const Assessment& assessment) {
  assert(upload.is_stand_in);
  if (uploads_.contains(upload.stamp)) return;
  write_synced(begin_upload() / stand_in_file, stored_form(assessment));
  finish_upload(upload);
}

Learner learner_of(const HandedIn& handed_in) {
  constexpr std::size_t report_name_bytes_max = 200;
  Learner learner;
  learner.key = handed_in.key();
  learner.name = one_line(handed_in.name);
  learner.id = one_line(handed_in.id);
  learner.platform = handed_in.platform;
  learner.is_importable = handed_in.is_importable;
  learner.reply_to = handed_in.reply_to;
  const std::string id = handed_in.id.empty() ? "" : "_" + handed_in.id;
  std::string stem = cut_bytes(learner.name + one_line(id), report_name_bytes_max);
  std::ranges::replace(stem, '/', '_');
  // Two names that print alike still get two reports.
  learner.report = stem + (stem == handed_in.name + id ? "" : "-" + learner.key) + ".txt";
  return learner;
}

}  // namespace grader
