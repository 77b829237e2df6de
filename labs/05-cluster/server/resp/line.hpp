// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Line: the connection to one client, with TLS or without, and how long the client may hesitate.
//
// Interface:
//   Line line(socket, tls)           tls may be null
//   co_await line.hear(part)         what the client says next; nothing: the connection is over.
//                                    `part` numbers the command that is here in part; 0: none is
//   line.backlog()                   how much has arrived, if the last hear() may have left some
//   co_await line.hear(part, bytes)  reads up to so many bytes of it, and not only room_bytes
//   line.hear_backlog(bytes)         the same without waiting; with TLS it gives nothing
//   line.spool_into(space)           from now on say() takes in what the client sends meanwhile
//   line.forget()                    frees what hear() has returned
//   co_await line.say(replies)       false: the client has gone
//   co_await line.end()              all is said: waits for the client to close
//   line.is_settled()                the client's kernel has all replies, and nothing is arriving
//   line.has_input_ended()           the client has closed its side; hear() may still have more
//   line.trouble()                   why the client did not get in; empty: it did
//
// Between two commands a client may be silent for as long as it likes. What it has begun it has to
// end within `patience`: its TLS handshake, each command, and its goodbye. Otherwise anybody could
// fill a node's memory with halves of commands. For the same reason a client loses its connection
// if it takes nothing of a large reply for `patience`, and sends nothing that can be spooled. If
// the spool is full by then, the rest of the pipeline is discarded, and its last reply says so.
// Thread rule: the executor's thread.
#pragma once

#include <patina/async/asio.hpp>
#include <patina/task.hpp>
#include <patina/timer.hpp>
#include <server/net/tls.hpp>
#include <server/resp/spool.hpp>

#include <asio/ip/tcp.hpp>

#include <array>
#include <chrono>
#include <cstdint>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace patina::resp {

class Line {
 public:
  using Socket = asio::ip::tcp::socket;

  static constexpr auto patience = std::chrono::seconds(30);
  static constexpr std::size_t room_bytes = 2 << 10;
  static constexpr std::size_t piece_bytes = 64 << 10;  // the most that is read or sealed at once

  Line(Socket socket, std::unique_ptr<access::TlsSession> tls);
  ~Line() { close_tls(); }

  Task<std::optional<std::string_view>> hear(std::uint64_t part, std::size_t bytes = 0);
  std::size_t backlog();
  std::string_view hear_backlog(std::size_t bytes);
  void forget();
  void spool_into(const std::shared_ptr<SpoolSpace>& space);

  Task<bool> say(std::string replies);

  // A client whose command is too long may still be sending it. If the socket were closed now, the
  // reply would be lost on its way.
  Task<void> end();
  bool is_settled();
  bool has_input_ended();

  std::string peer() const;  // the client's address and port
  const std::string& trouble() const { return trouble_; }

 private:
  static constexpr std::uint64_t handshake = std::numeric_limits<std::uint64_t>::max();
  static constexpr std::size_t heard_bytes_max = 512 << 20;  // the most that Redis' clients send

  bool has_come_in() const { return !tls_ || tls_->is_up(); }

  Task<std::optional<std::size_t>> read(std::uint64_t part, asio::mutable_buffer room);
  Task<bool> write_in_time(std::string_view bytes);
  Task<std::optional<std::size_t>> read_spool(asio::mutable_buffer room);
  Task<void> spool_input();
  Task<bool> decipher(std::string_view heard);
  Task<void> hear_out();
  void close_tls();

  Socket socket_;
  std::unique_ptr<access::TlsSession> tls_;  // null: the connection is not secret
  std::array<char, room_bytes> room_{};  // all that an idle client needs
  std::string large_room_;
  bool has_filled_room_ = false;
  std::string plain_;        // was deciphered last
  std::uint64_t begun_ = 0;  // the part for which `end_` counts
  Time end_{};
  std::optional<Spool> spool_;
  std::size_t spooled_ = 0;  // bytes so far, discarded ones too
  bool is_spool_full_ = false, is_discarding_ = false;
  std::string trouble_;
};

}  // namespace patina::resp
