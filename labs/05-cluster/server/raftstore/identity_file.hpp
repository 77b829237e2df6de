// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// IdentityFile: what a data folder records about itself and about the other nodes' folders. It is
// stored separately from the rows, because it has to survive a repair of the rows.
//
// Interface:
//   IdentityFile::open(files, background)   reads it; state().folder is 0 if there is none
//   IdentityFile::in_memory(background)     an identity that is never written to disk
//   file.state()                            the state. After changing it, call one of the next two:
//   file.save_now()                         saves it on this thread; for use while the node starts
//   file.save()                             saves it in the background
//   co_await file.saved()                   waits until all earlier saves are durable; false on an
//                                           error
//
// The state is stored twice, in identity.0 and identity.1. Each file has a CRC-32C and then the
// state. They are written one after the other, so one stays intact after a torn write or a flipped
// bit.
// Thread rule: call it on the executor's thread. save() writes the files on the Offload's thread.
#pragma once

#include <patina/async/offload.hpp>
#include <patina/cluster/node_questions.hpp>
#include <patina/oneshot.hpp>
#include <patina/raft/store_files.hpp>
#include <patina/result.hpp>
#include <patina/task.hpp>
#include <server/common/node_error.hpp>

#include <array>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace patina::cluster {

// The last log entry that a replica had, and so may have acknowledged, when its rows were lost.
struct LostReplica {
  std::uint64_t group = 0;
  raft::Term last_term;
  raft::Index last_index;
};
inline auto fields(LostReplica& l) { return std::tie(l.group, l.last_term, l.last_index); }

struct FolderState {
  std::uint64_t format = 1;
  std::uint64_t version = 0;  // counts the saves
  std::string owner;          // "node 1 of cluster patina"
  std::uint64_t folder = 0;   // the folder's random id
  std::vector<Boot> boots;    // the node's most recent starts
  std::vector<Witness> witnessed;
  std::vector<raft::NodeId> founders;  // empty until a node that joins has been accepted
  std::vector<NodeRecord> records;
  std::vector<LostReplica> lost;
  std::string refusal;           // why this folder must not vote; empty: it may
  std::uint64_t cluster_id = 0;  // random; 0 until learned from the placement driver
};
inline auto fields(FolderState& s) {
  return std::tie(s.format, s.version, s.owner, s.folder, s.boots, s.witnessed, s.founders,
                  s.records, s.lost, s.refusal, s.cluster_id);
}

// Which peer has refused this folder, and why. Versions up to 0.3.0 stored only
// FolderState::refusal.
struct RefusalCause {
  raft::NodeId accuser;
  Greeting::Verdict verdict{};
};
inline auto fields(RefusalCause& r) { return std::tie(r.accuser, r.verdict); }

class IdentityFile {
 public:
  using Opened = Result<std::unique_ptr<IdentityFile>, NodeError>;

  static Opened open(storage::Directory& files, Offload& background);
  static std::unique_ptr<IdentityFile> in_memory(Offload& background);

  FolderState& state() { return state_; }
  const FolderState& state() const { return state_; }
  std::optional<RefusalCause>& refusal_cause() { return refusal_cause_; }
  void on_error(std::function<void(const NodeError&)> hear) { on_error_ = std::move(hear); }

  [[nodiscard]] std::optional<NodeError> save_now();
  void save();
  Task<bool> saved();

 private:
  using Copies = std::array<std::shared_ptr<storage::File>, 2>;  // in the order of writing

  explicit IdentityFile(Offload& background) : background_(background) {}
  static storage::Errno write(const Copies& copies, const std::string& bytes);
  std::string encode();
  void begin_save();
  void end_save(storage::Errno result);

  Offload& background_;
  Copies copies_;
  FolderState state_;
  std::optional<RefusalCause> refusal_cause_;
  std::function<void(const NodeError&)> on_error_;
  std::vector<OneshotSender<bool>> waiting_;
  bool is_saving_ = false;
  bool is_dirty_ = false;  // the state has changed since the running save began
  bool has_failed_ = false;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace patina::cluster
