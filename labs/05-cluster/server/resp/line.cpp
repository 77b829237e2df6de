// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/line.hpp>

#include <patina/async/patience.hpp>
#include <server/resp/reply.hpp>

#include <asio/write.hpp>

#include <algorithm>

namespace patina::resp {

Line::Line(Socket socket, std::unique_ptr<access::TlsSession> tls)
    : socket_(std::move(socket)), tls_(std::move(tls)) {
  asio::error_code ignored;
  socket_.set_option(asio::ip::tcp::no_delay(true), ignored);
}

Task<std::optional<std::string_view>> Line::hear(std::uint64_t part, std::size_t bytes) {
  for (;; bytes = 0) {
    forget();
    if (bytes > room_bytes) large_room_.resize(bytes);
    const asio::mutable_buffer room =
        bytes > room_bytes ? asio::buffer(large_room_) : asio::buffer(room_);
    const auto size = co_await read(has_come_in() ? part : handshake, room);
    if (!size) co_return std::nullopt;
    has_filled_room_ = *size == room.size();
    const std::string_view heard(static_cast<const char*>(room.data()), *size);
    if (!tls_) co_return heard;
    const bool is_welcome = co_await decipher(heard);
    if (!is_welcome) co_return std::nullopt;
    if (!plain_.empty()) co_return plain_;
  }
}

std::size_t Line::backlog() {
  asio::error_code ignored;
  return has_filled_room_ ? std::min(socket_.available(ignored), piece_bytes) : 0;
}

void Line::forget() {
  std::string().swap(large_room_);
  std::string().swap(plain_);
}

Task<bool> Line::say(std::string replies) {
  if (replies.size() <= room_bytes) {  // the usual case needs no timer
    if (tls_) replies = access::sealed(*tls_, replies);
    const auto sent = co_await asio::async_write(socket_, asio::buffer(replies), as_future);
    co_return sent.has_value();
  }
  if (!tls_) co_return co_await write_in_time(replies);
  for (std::size_t at = 0; at < replies.size(); at += piece_bytes) {
    const auto piece = access::sealed(*tls_, std::string_view(replies).substr(at, piece_bytes));
    const bool is_there = co_await write_in_time(piece);
    if (!is_there) co_return false;
  }
  co_return true;
}

Task<bool> Line::write_in_time(std::string_view bytes) {
  while (!bytes.empty()) {
    auto writing = socket_.async_write_some(asio::buffer(bytes.data(), bytes.size()), as_future);
    const auto sent = co_await timeout(patience, std::move(writing));
    if (!sent.has_value() || !sent->has_value()) co_return false;
    bytes.remove_prefix(sent->value());
  }
  co_return true;
}

Task<void> Line::end() {
  asio::error_code ignored;
  socket_.shutdown(Socket::shutdown_send, ignored);
  const auto is_gone = co_await timeout(patience, hear_out());
  static_cast<void>(is_gone);  // one that stays loses its connection all the same
}

// The size of what has arrived. `part` is what the client has begun; for each it has time anew.
Task<std::optional<std::size_t>> Line::read(std::uint64_t part, asio::mutable_buffer room) {
  auto reading = socket_.async_read_some(asio::buffer(room), as_future);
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
Task<bool> Line::decipher(std::string_view heard) {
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

Task<void> Line::hear_out() {
  for (std::size_t heard = 0; heard < heard_bytes_max;) {
    const auto size = co_await socket_.async_read_some(asio::buffer(room_), as_future);
    if (!size.has_value()) break;
    heard += size.value();
  }
}

}  // namespace patina::resp
