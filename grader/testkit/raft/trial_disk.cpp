// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/storage/trial_disk.hpp>

#include <testkit/notes.hpp>

#include "disk_change.hpp"
#include "file_records.hpp"

#include <algorithm>
#include <utility>

namespace testkit::storage {
namespace {

using patina::base::Random;
using patina::storage::Directory;
using patina::storage::File;

}  // namespace

struct TrialDisk::Inode {
  std::string live, durable;
  std::vector<DiskChange> unsynced;

  void change(DiskChange next) {
    make(live, next);
    unsynced.push_back(std::move(next));
  }

  void sync() {
    for (const DiskChange& each : unsynced) make(durable, each);
    unsynced.clear();
  }

  void crash(const std::string& name, Keep keep, Random& random) {
    const bool is_by_sector = keep == Keep::part && random.chance(1, 2);
    const bool is_prefix = keep == Keep::part && !is_by_sector && !unsynced.empty();
    std::uint64_t whole = keep == Keep::everything ? unsynced.size() : 0;
    if (is_prefix) whole = random.below(unsynced.size());
    for (std::uint64_t i = 0; i < unsynced.size(); ++i) {
      const DiskChange& each = unsynced[i];
      std::uint64_t kept_bytes = 0;
      if (is_by_sector) {
        kept_bytes = make_sectors(durable, each, random);
      } else if (i < whole) {
        kept_bytes = each.is_truncation ? 1 : each.data.size();
        make(durable, each);
      } else if (is_prefix && i == whole && !each.is_truncation) {
        kept_bytes = random.below(each.data.size() + 1);
        make(durable, {each.offset, each.data.substr(0, kept_bytes), false});
      }
      add_note(name + ", " + fate_text(each, kept_bytes));
    }
    unsynced.clear();
    live = durable;
  }
};

class TrialDisk::OpenFile final : public File {
 public:
  OpenFile(TrialDisk& disk, const Files* owner, std::string name, std::shared_ptr<Inode> inode)
      : disk_(disk), owner_(owner), name_(std::move(name)), inode_(std::move(inode)) {}

  Errno read(std::uint64_t offset, std::size_t size, std::string& to) override {
    if (!is_alive()) return Errno::io;
    to = offset < inode_->live.size() ? inode_->live.substr(offset, size) : std::string();
    return Errno::none;
  }

  Errno write(std::uint64_t offset, std::string_view data) override {
    if (!is_alive()) return Errno::io;
    const Fate fate = disk_.begin("write " + name_ + " at byte " + std::to_string(offset), false);
    if (fate.error != Errno::none) data = data.substr(0, data.size() / 2);
    inode_->change({offset, std::string(data), false});
    return fate.is_under_way ? Errno::io : fate.error;
  }

  Errno truncate(std::uint64_t size) override {
    if (!is_alive()) return Errno::io;
    const Fate fate = disk_.begin("truncate " + name_ + " to " + std::to_string(size), false);
    if (fate.error == Errno::none) inode_->change({size, {}, true});
    return fate.is_under_way ? Errno::io : fate.error;
  }

  Errno sync() override {
    if (!is_alive()) return Errno::io;
    const Fate fate = disk_.begin("sync " + name_, true);
    if (fate.error == Errno::none) {
      inode_->sync();
    } else if (!fate.is_under_way) {
      inode_->unsynced.clear();  // the kernel calls its pages clean, and forgets them
    }
    return fate.error;
  }

  std::uint64_t size() const override { return inode_->live.size(); }

 private:
  bool is_alive() const { return disk_.is_alive_ && disk_.files_.get() == owner_; }

  TrialDisk& disk_;
  const Files* owner_;
  std::string name_;
  std::shared_ptr<Inode> inode_;
};

class TrialDisk::Files final : public Directory {
 public:
  explicit Files(TrialDisk& disk) : disk_(disk) {}

  Errno open(std::string_view name, bool create, std::unique_ptr<File>& file) override {
    if (!is_alive()) return Errno::io;
    auto found = disk_.live_.find(name);
    if (found == disk_.live_.end()) {
      if (!create) return Errno::not_found;
      Names names = disk_.live_;
      names.emplace(name, std::make_shared<Inode>());
      const Errno made = disk_.change_names(std::move(names), "make " + std::string(name));
      if (made != Errno::none) return made;
      found = disk_.live_.find(name);
    }
    file = std::make_unique<OpenFile>(disk_, this, std::string(name), found->second);
    return Errno::none;
  }

  Errno remove(std::string_view name) override {
    if (!is_alive()) return Errno::io;
    Names names = disk_.live_;
    const auto found = names.find(name);
    if (found == names.end()) return Errno::not_found;
    names.erase(found);
    const Errno error = disk_.change_names(std::move(names), "remove " + std::string(name));
    if (disk_.has_unsynced_rename_ && !disk_.live_.contains(name))
      disk_.removed_after_rename_.emplace_back(name);
    return error;
  }

  Errno rename(std::string_view from, std::string_view to) override {
    if (!is_alive()) return Errno::io;
    Names names = disk_.live_;
    const auto found = names.find(from);
    if (found == names.end()) return Errno::not_found;
    names.insert_or_assign(std::string(to), found->second);
    names.erase(std::string(from));
    const Errno error = disk_.change_names(std::move(names), "rename " + std::string(from));
    if (!disk_.live_.contains(from)) disk_.has_unsynced_rename_ = true;
    return error;
  }

  Errno sync() override {
    if (!is_alive()) return Errno::io;
    const Fate fate = disk_.begin("sync the directory", true);
    if (fate.error == Errno::none) {
      disk_.durable_ = disk_.live_;
      disk_.forget_unsynced_names();
    }
    return fate.error;
  }

  std::vector<std::string> list() const override { return disk_.names(); }

 private:
  bool is_alive() const { return disk_.is_alive_ && disk_.files_.get() == this; }

  TrialDisk& disk_;
};

TrialDisk::TrialDisk() = default;
TrialDisk::~TrialDisk() { clear_notes(); }

Directory& TrialDisk::start() {
  if (files_ != nullptr) dead_.push_back(std::move(files_));  // somebody may still hold it
  files_ = std::make_unique<Files>(*this);
  is_alive_ = true;
  operations_ = syncs_ = stop_ = failure_ = 0;
  last_.clear();
  note_event("a process starts");
  note_files();
  return *files_;
}

void TrialDisk::fail_at(std::uint64_t nth, Errno error) {
  failure_ = operations_ + nth;
  error_ = error;
}

void TrialDisk::crash(Keep keep, std::uint64_t seed) {
  is_alive_ = false;
  Random random(seed + 1);
  if (keep == Keep::everything) durable_ = live_;
  // Changes of names stay in their order, except that a removal may overtake a rename.
  if (keep == Keep::part && !removed_after_rename_.empty() && random.chance(1, 2)) {
    for (const std::string& name : removed_after_rename_) {
      durable_.erase(name);
      add_note(name + " is removed, although the rename before that is lost: no sync lay between");
    }
  } else if (keep == Keep::part && !unsynced_names_.empty()) {
    const std::uint64_t kept = random.below(unsynced_names_.size() + 1);
    if (kept > 0) durable_ = unsynced_names_[kept - 1];
  }
  forget_unsynced_names();
  for (const auto& [name, inode] : live_)
    if (!durable_.contains(name)) add_note(name + " is lost: the directory was not synced");
  for (const auto& [name, inode] : durable_)
    if (!live_.contains(name)) add_note(name + " is back: the directory was not synced");
  live_ = durable_;
  for (auto& [name, inode] : live_) inode->crash(name, keep, random);
  note_event("the power fails");
  note_files();
  add_note("-- the power failed; the last operation was \"" + last_ + "\"");
}

void TrialDisk::forget_unsynced_names() {
  unsynced_names_.clear();
  has_unsynced_rename_ = false;
  removed_after_rename_.clear();
}

TrialDisk::Fate TrialDisk::begin(std::string what, bool is_sync) {
  ++operations_;
  if (is_sync) ++syncs_;
  last_ = std::move(what);
  if (keeps_notes())
    note_event("  disk: " + last_ + (operations_ == failure_ ? ", which fails" : "") +
               (operations_ == stop_ ? ", and the process stops" : ""));
  if (operations_ == failure_) return {error_, false};
  if (operations_ != stop_) return {};
  is_alive_ = false;
  return {is_sync ? Errno::io : Errno::none, true};
}

Errno TrialDisk::change_names(Names names, std::string what) {
  const Fate fate = begin(std::move(what), false);
  if (fate.error != Errno::none) return fate.error;
  live_ = std::move(names);
  unsynced_names_.push_back(live_);
  note_files();
  return fate.is_under_way ? Errno::io : Errno::none;
}

void TrialDisk::note_files() const {
  if (!keeps_notes()) return;
  note_state("files", [files = live_] {
    std::string text = files.empty() ? "The directory is empty." : "The files:";
    for (const auto& [name, inode] : files) {
      text += "\n  " + name + ": " + std::to_string(inode->live.size()) + " bytes";
      if (!inode->unsynced.empty())
        text += ", changes that are not synced: " + std::to_string(inode->unsynced.size());
      if (const std::string records = records_text(inode->live); !records.empty())
        text += ": " + records;
    }
    return text;
  });
}

std::vector<std::string> TrialDisk::names() const {
  std::vector<std::string> names;
  for (const auto& [name, inode] : live_) names.push_back(name);
  return names;
}

std::string TrialDisk::bytes(std::string_view name) const {
  const auto found = live_.find(name);
  return found == live_.end() ? std::string() : found->second->live;
}

std::uint64_t TrialDisk::used_bytes() const {
  std::uint64_t bytes = 0;
  for (const auto& [name, inode] : live_) bytes += inode->live.size();
  return bytes;
}

void TrialDisk::flip(std::string_view name, std::uint64_t byte, int bit) {
  Inode& inode = *live_.find(name)->second;
  for (std::string* image : {&inode.live, &inode.durable})
    if (byte < image->size()) (*image)[byte] = static_cast<char>((*image)[byte] ^ (1 << bit));
}

void TrialDisk::lose(std::string_view name) {
  for (Names* names : {&live_, &durable_}) names->erase(names->find(name));
}

}  // namespace testkit::storage
