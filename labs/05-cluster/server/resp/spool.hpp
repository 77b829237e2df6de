// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Spool: buffers, in an unlinked temporary file, the input that a client sends while it is not
// reading its replies.
//
// Many clients send a whole pipeline before they read. If the node stopped reading whenever it
// cannot write, both sides would wait forever. Redis solves this by keeping the replies in memory.
// A node keeps the commands on disk instead, in $TMPDIR or /var/tmp, and runs them once the client
// reads.
//
// Interface:
//   Spool spool(space)        all spools of a node share the space
//   spool.append(bytes)       false: there is no space or the write failed, and nothing was added
//   spool.take(room)          moves the oldest bytes into `room`, and returns their number. Returns
//                             nothing if the read failed
//   spool.size(), clear()
// Thread rule: the executor's thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <utility>

namespace patina::resp {

struct SpoolSpace {
  std::size_t bytes_max = std::size_t{1} << 30;  // as Redis' client-query-buffer-limit
  std::size_t used = 0;
  std::size_t files_max = SIZE_MAX;
  std::size_t files = 0;
};

class Spool {
 public:
  explicit Spool(std::shared_ptr<SpoolSpace> space) : space_(std::move(space)) {}
  Spool(const Spool&) = delete;
  Spool& operator=(const Spool&) = delete;
  Spool(Spool&&) = delete;
  Spool& operator=(Spool&&) = delete;
  ~Spool() { clear(); }

  [[nodiscard]] std::size_t size() const { return written_ - taken_; }
  [[nodiscard]] bool append(std::string_view bytes);
  [[nodiscard]] std::optional<std::size_t> take(std::span<char> room);
  void clear();

 private:
  std::shared_ptr<SpoolSpace> space_;
  int file_ = -1;
  std::size_t written_ = 0, taken_ = 0;
};

}  // namespace patina::resp
