// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Line: the connection to one client, with TLS or without, and how long the client may hesitate.
//
// Interface:
//   Line line(socket, tls)           tls may be null
//   co_await line.hear(part)         what the client says next; nothing: the connection is over.
//                                    `part` numbers the command that is here in part; 0: none is
//   co_await line.say(replies)       false: the client has gone
//   co_await line.end()              all is said: waits for the client to close
//   line.trouble()                   why the client did not get in; empty: it did
//
// Between two commands a client may be silent for as long as it likes. What it has begun it has to
// end within `patience`: its TLS handshake, each command, and its goodbye. Otherwise anybody could
// fill a node's memory with halves of commands.
// Thread rule: the executor's thread.
#pragma once

#include <patina/async/asio.hpp>
#include <patina/async/patience.hpp>
#include <patina/task.hpp>
#include <patina/timer.hpp>
#include <server/net/tls.hpp>
#include <server/resp/reply.hpp>

#include <asio/ip/tcp.hpp>
#include <asio/write.hpp>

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

  Line(Socket socket, std::unique_ptr<access::TlsSession> tls)
      : socket_(std::move(socket)), tls_(std::move(tls)) {
    asio::error_code ignored;
    socket_.set_option(asio::ip::tcp::no_delay(true), ignored);
  }

  Task<std::optional<std::string_view>> hear(std::uint64_t part) {
    while (true) {
      const auto size = co_await read(has_come_in() ? part : handshake);
      if (!size) co_return std::nullopt;
      const std::string_view heard(room_->data(), *size);
      if (!tls_) co_return heard;
      const bool is_welcome = co_await decipher(heard);
      if (!is_welcome) co_return std::nullopt;
      if (!plain_.empty()) co_return plain_;
    }
  }

  Task<bool> say(std::string replies) {
    if (tls_) replies = access::sealed(*tls_, replies);
    const auto sent = co_await asio::async_write(socket_, asio::buffer(replies), as_future);
    co_return sent.has_value();
  }

  // A client whose command is too long may still be sending it. If the socket were closed now, the
  // reply would be lost on its way.
  Task<void> end() {
    asio::error_code ignored;
    socket_.shutdown(Socket::shutdown_send, ignored);
    const auto is_gone = co_await timeout(patience, hear_out());
    static_cast<void>(is_gone);  // one that stays loses its connection all the same
  }

  const std::string& trouble() const { return trouble_; }

 private:
  static constexpr std::uint64_t handshake = std::numeric_limits<std::uint64_t>::max();
  static constexpr std::size_t heard_bytes_max = 512 << 20;  // the most that Redis' clients send

  bool has_come_in() const { return !tls_ || tls_->is_up(); }

  // The size of what has arrived. `part` is what the client has begun; for each it has time anew.
  Task<std::optional<std::size_t>> read(std::uint64_t part) {
    auto reading = socket_.async_read_some(asio::buffer(*room_), as_future);
    if (part == 0) {
      const auto size = co_await std::move(reading);
      co_return size.has_value() ? std::optional(size.value()) : std::nullopt;
    }
    const Time now = co_await time_now();
    if (std::exchange(begun_, part) != part) end_ = now + patience;
    const auto size = co_await timeout(end_ - now, std::move(reading));
    if (size.has_value()) co_return size->has_value() ? std::optional(size->value()) : std::nullopt;
    if (part == handshake)
      trouble_ = "it has not ended its handshake in time";
    else
      static_cast<void>(co_await say(error("ERR the rest of this command is late")));
    co_return std::nullopt;
  }

  // The handshake, and then what the client says. false: it does not belong here.
  Task<bool> decipher(std::string_view heard) {
    plain_.clear();
    const bool is_trusted = tls_->hear(heard, plain_);
    std::string owed = tls_->take_wire();
    if (!is_trusted && owed.empty())  // it speaks no TLS, and so there is no alert for it
      owed = error("ERR this port speaks TLS only: a client needs a certificate");
    if (!is_trusted) trouble_ = tls_->trouble();
    if (!owed.empty()) {
      const auto sent = co_await asio::async_write(socket_, asio::buffer(owed), as_future);
      if (!sent.has_value()) co_return false;
    }
    co_return is_trusted;
  }

  Task<void> hear_out() {
    for (std::size_t heard = 0; heard < heard_bytes_max;) {
      const auto size = co_await socket_.async_read_some(asio::buffer(*room_), as_future);
      if (!size.has_value()) break;
      heard += size.value();
    }
  }

  Socket socket_;
  std::unique_ptr<access::TlsSession> tls_;  // null: the connection is not secret
  // Without a value at first: a client that says little costs a page of memory, and not 64 KB.
  const std::unique_ptr<std::array<char, 64 << 10>> room_ =
      std::make_unique_for_overwrite<std::array<char, 64 << 10>>();
  std::string plain_;        // was deciphered last
  std::uint64_t begun_ = 0;  // the part for which `end_` counts
  Time end_{};
  std::string trouble_;
};

}  // namespace patina::resp
