// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/machine_error.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/assessment.hpp>
#include <grader/engine/class/upload_files.hpp>
#include <grader/engine/class/upload_store.hpp>
#include <grader/report/printable.hpp>

#include <nlohmann/json.hpp>

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cassert>

namespace grader {
namespace fs = std::filesystem;
namespace {

constexpr const char* upload_file = "upload.json";
constexpr const char* unfinished_uploads = "unfinished";

bool is_upload_stamp(const std::string& name) {
  return name.size() == UploadIdentity().stamp().size() && name.starts_with('u') &&
         name.find_first_not_of("0123456789abcdef", 1) == std::string::npos;
}

}  // namespace

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(UploadIdentity, assignment, learner, order, is_late, is_draft,
                                   content)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Learner, key, name, id, platform, is_importable, reply_to,
                                   report)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(StoredUpload, stamp, identity, learner, time, modified,
                                   superseded, bytes, is_stand_in)

UploadStore::UploadStore(const fs::path& records) : folder_(records / "uploads") {
  std::error_code absent;
  const std::set<fs::path> sorted(fs::directory_iterator(folder_, absent),
                                  fs::directory_iterator());
  for (const fs::path& folder : sorted)
    if (is_upload_stamp(folder.filename().string())) read_upload(folder);
}

void UploadStore::read_upload(const fs::path& folder) {
  const std::string trouble = say("class.bad-upload", folder.string());
  if (!fs::is_regular_file(folder / upload_file)) throw UsageError(trouble);
  try {
    auto upload = nlohmann::json::parse(read_text(folder / upload_file)).get<StoredUpload>();
    if (upload.stamp != folder.filename()) throw UsageError(trouble);
    contents_[upload.bytes] = upload.identity.content;
    const StoredUpload& stored = uploads_[folder.filename()] = std::move(upload);
    by_learner_[stored.learner.key].push_back(&stored);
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
  upload.modified = from.modified;
  upload.superseded = from.superseded;
  if (from.modified.empty() || uploads_.contains(upload.stamp) || !by_learner_.contains(from.key()))
    return upload;
  // If the worksheet is about another stored upload, its marks must not make these files a new one.
  const StoredUpload* same_files = nullptr;
  bool is_about_other = false;
  for (const StoredUpload* one : by_learner_.at(from.key())) {
    if (one->identity.content == content && one->modified != from.modified) same_files = one;
    if (one->identity.content != content && one->modified == from.modified) is_about_other = true;
  }
  if (same_files != nullptr && is_about_other) return *same_files;
  return upload;
}

bool UploadStore::contradicts(const StoredUpload& upload, const std::string& modified) const {
  if (modified.empty() || !by_learner_.contains(upload.learner.key)) return false;
  return std::ranges::any_of(by_learner_.at(upload.learner.key), [&](const StoredUpload* one) {
    const bool has_same_files = one->identity.content == upload.identity.content;
    return !one->modified.empty() && has_same_files != (one->modified == modified);
  });
}

fs::path UploadStore::begin_upload(const StoredUpload& upload) const {
  assert(upload.stamp == upload.identity.stamp());
  assert(upload.learner.key == upload.identity.learner);
  fs::path folder = folder_ / unfinished_uploads / upload.stamp;
  fs::remove_all(folder);
  fs::create_directories(folder);
  const std::string text =
      nlohmann::json(upload).dump(1, ' ', false, nlohmann::json::error_handler_t::replace);
  if (!write_through(folder / upload_file, text))
    throw MachineError(say("course.unwritable", folder.string()));
  return folder;
}

// Syncing each file by itself would take most of the first run of a large class.
void UploadStore::finish_uploads(const std::vector<std::string>& stamps) {
  if (stamps.empty()) return;
  if (const int descriptor = ::open(folder_.c_str(), O_RDONLY | O_CLOEXEC); descriptor >= 0) {
    ::syncfs(descriptor);
    ::close(descriptor);
  }
  for (const std::string& stamp : stamps) {
    fs::rename(folder_ / unfinished_uploads / stamp, folder_of(stamp));
    read_upload(folder_of(stamp));  // as later runs will find it
  }
  fs::remove_all(folder_ / unfinished_uploads);
  sync_to_disk(folder_);
}

void UploadStore::add(const Course& course,
                      const std::vector<std::pair<StoredUpload, HandedIn>>& uploads) {
  std::vector<std::string> stamps;
  for (const auto& [upload, from] : uploads) {
    assert(!uploads_.contains(upload.stamp));
    UploadFiles(course, from).copy_to(begin_upload(upload));
    stamps.push_back(upload.stamp);
  }
  finish_uploads(stamps);
}

void UploadStore::add_stand_in(const StoredUpload& upload, const Assessment& assessment) {
  assert(upload.is_stand_in);
  if (uploads_.contains(upload.stamp)) return;
  write_text(begin_upload(upload) / stand_in_file, stored_form(assessment));
  finish_uploads({upload.stamp});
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
