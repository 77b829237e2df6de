// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/node/tests/faulty_machine.hpp>

#include <server/node/data_folder.hpp>

namespace testkit::cluster {

namespace {

using patina::storage::Errno;

void must_work(Errno result) { PATINA_ASSERT(result == Errno::none, "the test's own I/O works"); }

std::string read_whole(Directory& files, const std::string& name) {
  std::unique_ptr<patina::storage::File> file;
  std::string bytes;
  if (files.open(name, false, file) == Errno::none) must_work(file->read(0, file->size(), bytes));
  return bytes;
}

void write_durably(Directory& files, const std::string& name, std::uint64_t offset,
                   std::string_view bytes) {
  std::unique_ptr<patina::storage::File> file;
  must_work(files.open(name, true, file));
  must_work(file->write(offset, bytes));
  must_work(file->sync());
}

}  // namespace

FolderCopy copy_folder(Directory& files) {
  FolderCopy copy;
  for (const std::string& name : files.list()) copy[name] = read_whole(files, name);
  return copy;
}

void restore_folder(Directory& files, const FolderCopy& copy) {
  for (const std::string& name : files.list()) must_work(files.remove(name));
  for (const auto& [name, bytes] : copy) write_durably(files, name, 0, bytes);
  must_work(files.sync());
}

bool flip_bit(Directory& files, const std::string& name, std::uint64_t draw) {
  const std::string bytes = read_whole(files, name);
  const std::size_t last = bytes.find_last_not_of('\0');
  if (last == std::string::npos) return false;
  const std::size_t offset = draw / 8 % (last + 1);
  const auto flipped = static_cast<char>(bytes[offset] ^ (1 << draw % 8));
  write_durably(files, name, offset, std::string(1, flipped));
  return true;
}

void StallingOffload::start(std::function<void()> work, std::function<void()> then) {
  if (stall_ && !stall_->until && stall_->skips-- == 0)
    stall_->until = world_.now() + stall_->length;
  if (held_.empty() && !(stall_ && stall_->until))
    below_.start(std::move(work), std::move(then));
  else
    held_.emplace_back(std::move(work), std::move(then));
}

void StallingOffload::release() {
  if (!is_due()) return;
  for (auto& [work, then] : std::exchange(held_, {}))
    below_.start(std::move(work), std::move(then));
}

Host::Host(Surroundings& around, Executor& executor, const NodeConfig& config, Machine& machine,
           const sim::World& world)
    : log_work(around.offload, machine.log_stall, world),
      background_work(around.background, machine.background_stall, world),
      around_(around),
      executor_(executor),
      ahead_ms_(machine.is_day_ahead ? 24 * 3'600'000 : 0),
      vfs_(around.files, {config.boot_id, {}}) {  // SQLite's WAL needs new salts after each restart
  if (const auto change = std::exchange(machine.before_start, nullptr)) change(around.files);
  patina::storage::SqliteOptions options;
  options.vfs = &vfs_;
  options.checkpoint_pages = 32;  // checkpoint early, so rows move from the WAL to rows.db
  options.young_table_from_pages = 12;
  auto rows = patina::cluster::open_rows(config, around.files, "rows.db", options);
  if (!rows.has_value()) {
    error_ = rows.error();
    return;
  }
  rows_ = std::move(rows.value());
  const Surroundings faulty{around.id,    around.driver, *this,          around.transport,
                            around.files, log_work,      background_work};
  auto node = patina::cluster::Node::start(config, faulty, executor, *rows_);
  if (!node.has_value()) {
    error_ = node.error();
    return;
  }
  node_ = std::move(node.value());
  node_->service().enable_async_commit();
  front_ = std::make_unique<RespFront>(*node_, executor);
}

}  // namespace testkit::cluster
