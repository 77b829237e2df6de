// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/identity_file.hpp>

#include <patina/cluster/codec.hpp>
#include <patina/storage/crc32c.hpp>
#include <server/raftstore/disk_error.hpp>

namespace patina::cluster {

namespace {

// The contents of an identity file.
struct StoredIdentity {
  FolderState state;
  std::optional<RefusalCause> cause;
};
auto fields(StoredIdentity& s) { return std::tie(s.state, s.cause); }

// Ignores any bytes after the state. They are left over from an earlier, longer state.
std::optional<StoredIdentity> decode_identity(std::string_view bytes) {
  ByteReader reader(bytes);
  const std::uint64_t checksum = reader.number();
  const std::string_view state = reader.text();
  if (!reader.is_whole() || storage::crc32c(state) != checksum) return std::nullopt;
  // Files of 0.7.0 and earlier may lack the cause, and those of 0.2.0 also the cluster id.
  for (const std::size_t missing : {0, 1, 2})
    if (auto stored = from_bytes<StoredIdentity>(std::string(state) + std::string(missing, '\0')))
      return stored;
  return std::nullopt;
}

}  // namespace

IdentityFile::Opened IdentityFile::open(storage::Directory& files, Offload& background) {
  static constexpr std::uint64_t bytes_max = 16 << 20;
  std::unique_ptr<IdentityFile> identity = in_memory(background);
  bool is_first_newer = false;
  for (std::size_t i = 0; i < 2; ++i) {
    const std::string name = "identity." + std::to_string(i);
    std::unique_ptr<storage::File> file;
    std::string bytes;
    storage::Errno result = files.open(name, true, file);
    if (result == storage::Errno::none)
      result = file->read(0, std::min(file->size(), bytes_max), bytes);
    if (result != storage::Errno::none) return unexpected(disk_error(result, "read " + name));
    identity->copies_[i] = std::move(file);
    std::optional<StoredIdentity> stored = decode_identity(bytes);
    if (!stored || stored->state.version <= identity->state_.version) continue;
    identity->state_ = std::move(stored->state);
    identity->refusal_cause_ = stored->cause;
    is_first_newer = i == 0;
  }
  if (is_first_newer) std::swap(identity->copies_[0], identity->copies_[1]);
  if (const storage::Errno result = files.sync(); result != storage::Errno::none)
    return unexpected(disk_error(result, "sync the folder"));
  return identity;
}

std::unique_ptr<IdentityFile> IdentityFile::in_memory(Offload& background) {
  return std::unique_ptr<IdentityFile>(new IdentityFile(background));
}

storage::Errno IdentityFile::write(const Copies& copies, const std::string& bytes) {
  for (const std::shared_ptr<storage::File>& file : copies) {
    storage::Errno result = file->write(0, bytes);
    if (result == storage::Errno::none) result = file->sync();
    if (result != storage::Errno::none) return result;
  }
  return storage::Errno::none;
}

std::string IdentityFile::encode() {
  ++state_.version;
  const std::string state = to_bytes(StoredIdentity{state_, refusal_cause_});
  ByteWriter writer;
  writer.number(storage::crc32c(state));
  writer.text(state);
  return std::move(writer).take();
}

std::optional<NodeError> IdentityFile::save_now() {
  PATINA_ASSERT(!is_saving_, "one save at a time");
  const storage::Errno result = copies_[0] ? write(copies_, encode()) : storage::Errno::none;
  if (result == storage::Errno::none) return std::nullopt;
  return disk_error(result, "write the folder's identity");
}

void IdentityFile::save() {
  if (copies_[0] == nullptr || has_failed_) return;
  is_dirty_ = true;
  if (!is_saving_) begin_save();
}

Task<bool> IdentityFile::saved() {
  if (!is_saving_) co_return !has_failed_;
  auto [sender, receiver] = oneshot<bool>();
  waiting_.push_back(std::move(sender));
  const auto is_done = co_await receiver;
  co_return is_done.has_value() && is_done.value();
}

void IdentityFile::begin_save() {
  is_saving_ = true;
  is_dirty_ = false;
  const auto result = std::make_shared<storage::Errno>();
  background_.start(
      [result, copies = copies_, bytes = encode()] { *result = write(copies, bytes); },
      [this, result, alive = std::weak_ptr(alive_)] {
        if (!alive.expired()) end_save(*result);
      });
}

void IdentityFile::end_save(storage::Errno result) {
  has_failed_ = result != storage::Errno::none;
  if (is_dirty_ && !has_failed_) return begin_save();
  is_saving_ = false;
  for (auto& sender : std::exchange(waiting_, {}))
    static_cast<void>(std::move(sender).send(!has_failed_));
  if (has_failed_ && on_error_) on_error_(disk_error(result, "write the folder's identity"));
}

}  // namespace patina::cluster
