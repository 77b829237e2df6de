// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/line.hpp>

#include <patina/async/beside.hpp>
#include <patina/async/patience.hpp>
#include <patina/future.hpp>
#include <server/resp/reply.hpp>

#include <asio/write.hpp>

#include <linux/sockios.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/ioctl.h>

#include <algorithm>

namespace patina::resp {

Line::Line(Socket socket, std::unique_ptr<access::TlsSession> tls)
    : socket_(std::move(socket)), tls_(std::move(tls)) {
  asio::error_code ignored;
  socket_.set_option(asio::ip::tcp::no_delay(true), ignored);
  socket_.non_blocking(true, ignored);
  // With TCP keepalive, the connection of a client whose machine has vanished ends after 60 + 3 *
  // 10 seconds. That frees the client's locks and its connection slot.
  socket_.set_option(Socket::keep_alive(true), ignored);
  for (const auto& [option, value] :
       {std::pair(TCP_KEEPIDLE, 60), std::pair(TCP_KEEPINTVL, 10), std::pair(TCP_KEEPCNT, 3)})
    ::setsockopt(socket_.native_handle(), IPPROTO_TCP, option, &value, sizeof value);
}

Task<std::optional<std::string_view>> Line::hear(std::uint64_t part, std::size_t bytes) {
  for (;; bytes = 0) {
    forget();
    if (tls_ && tls_->has_peer_closed()) co_return std::nullopt;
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

std::string Line::peer() const {
  asio::error_code ignored;
  const asio::ip::tcp::endpoint peer = socket_.remote_endpoint(ignored);
  return peer.address().to_string() + ":" + std::to_string(peer.port());
}

std::size_t Line::backlog() {
  if (spool_ && spool_->size() > 0) return std::min(spool_->size(), piece_bytes);
  asio::error_code ignored;
  return has_filled_room_ ? std::min(socket_.available(ignored), piece_bytes) : 0;
}

std::string_view Line::hear_backlog(std::size_t bytes) {
  if (tls_ || is_discarding_ || (spool_ && spool_->size() > 0)) return {};
  large_room_.resize(bytes);
  asio::error_code ignored;  // a read error shows up again in the next hear()
  return std::string_view(large_room_)
      .substr(0, socket_.read_some(asio::buffer(large_room_), ignored));
}

void Line::spool_into(const std::shared_ptr<SpoolSpace>& space) {
  if (!spool_) spool_.emplace(space);
}

void Line::forget() {
  std::string().swap(large_room_);
  std::string().swap(plain_);
}

Task<bool> Line::say(std::string replies) {
  if (!tls_) co_return co_await write_in_time(replies);
  for (std::size_t at = 0; at < replies.size(); at += piece_bytes) {
    const auto piece = access::sealed(*tls_, std::string_view(replies).substr(at, piece_bytes));
    const bool is_there = co_await write_in_time(piece);
    if (!is_there) co_return false;
  }
  co_return true;
}

Task<bool> Line::write_in_time(std::string_view bytes) {
  asio::error_code error;  // try a direct write first: usually it needs no timer and no wait
  bytes.remove_prefix(socket_.write_some(asio::buffer(bytes.data(), bytes.size()), error));
  if (error && error != asio::error::would_block) co_return false;
  while (!bytes.empty()) {
    const std::size_t spooled = spooled_;
    auto writable = socket_.async_wait(Socket::wait_write, as_future);
    auto waiting = beside(timeout(patience, std::move(writable)), spool_input());
    const auto woken = co_await std::move(waiting);
    if (!woken.has_value() && is_spool_full_ && !is_discarding_) {
      is_discarding_ = true;
    } else if (!woken.has_value() && spooled_ == spooled) {
      co_return false;
    }
    bytes.remove_prefix(socket_.write_some(asio::buffer(bytes.data(), bytes.size()), error));
    if (error && error != asio::error::would_block) co_return false;
  }
  co_return true;
}

// Moves the client's input into the spool while a write is blocked. It waits 20 ms first, so a
// client that reads its replies promptly does not need the spool. Bytes are removed from the socket
// only once the spool has stored them.
Task<void> Line::spool_input() {
  is_spool_full_ = false;
  if (!spool_) co_return;
  co_await sleep_for(std::chrono::milliseconds(20));
  for (std::size_t discarded = 0; discarded < heard_bytes_max;) {
    const auto is_readable = co_await socket_.async_wait(Socket::wait_read, as_future);
    if (!is_readable.has_value()) co_return;
    std::string piece(piece_bytes, '\0');
    asio::error_code error;
    piece.resize(socket_.receive(asio::buffer(piece), Socket::message_peek, error));
    if (error && error != asio::error::would_block) co_return;
    is_spool_full_ = !is_discarding_ && !spool_->append(piece);
    if (is_spool_full_) co_return;
    spooled_ += socket_.read_some(asio::buffer(piece), error);
    discarded += is_discarding_ ? piece.size() : 0;
  }
}

Task<std::optional<std::size_t>> Line::read_spool(asio::mutable_buffer room) {
  co_await yield_now();
  if (spool_->size() > 0)
    if (const auto size = spool_->take({static_cast<char*>(room.data()), room.size()}))
      co_return size;
  is_discarding_ = true;
  spool_->clear();
  static_cast<void>(co_await say(
      error("ERR this pipeline is too long, and its other commands have not run: read the replies "
            "while you send, or send fewer commands at a time")));
  co_return std::nullopt;
}

// Sends close_notify without waiting: if the socket is full, the client is not reading anyway.
void Line::close_tls() {
  if (!tls_) return;
  tls_->close();
  const std::string alert = tls_->take_wire();
  asio::error_code ignored;
  if (!alert.empty()) socket_.write_some(asio::buffer(alert), ignored);
}

// Is it safe to close the socket? Input that arrives at a closed socket resets the connection,
// which discards unsent replies.
bool Line::is_settled() {
  constexpr unsigned quiet_ms = 100;
  int unsent = 0;
  tcp_info info{};
  socklen_t size = sizeof info;
  ::ioctl(socket_.native_handle(), SIOCOUTQ, &unsent);
  if (::getsockopt(socket_.native_handle(), IPPROTO_TCP, TCP_INFO, &info, &size) != 0) return true;
  return unsent == 0 && info.tcpi_last_data_recv >= quiet_ms;
}

// POLLRDHUP reports the client's FIN even while earlier bytes are unread.
bool Line::has_input_ended() {
  if (tls_ && tls_->has_peer_closed()) return true;
  pollfd closed{socket_.native_handle(), POLLRDHUP, 0};
  return ::poll(&closed, 1, 0) > 0;
}

Task<void> Line::end() {
  close_tls();
  asio::error_code ignored;
  socket_.shutdown(Socket::shutdown_send, ignored);
  const auto is_gone = co_await timeout(patience, hear_out());
  static_cast<void>(is_gone);  // the connection closes even if the client has not closed it
}

// Reads into `room`, and returns the number of bytes. `part` identifies the handshake or command
// that the client has begun to send; each has its own deadline. If `part` is 0, the client is idle,
// and there is no deadline.
Task<std::optional<std::size_t>> Line::read(std::uint64_t part, asio::mutable_buffer room) {
  if (is_discarding_ || (spool_ && spool_->size() > 0)) co_return co_await read_spool(room);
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

// Feeds received bytes to TLS, which runs the handshake and then decrypts into plain_. Returns
// false if the client is rejected or the connection fails.
Task<bool> Line::decipher(std::string_view heard) {
  plain_.clear();
  const bool is_trusted = tls_->hear(heard, plain_);
  std::string owed = tls_->take_wire();
  if (!is_trusted && owed.empty())  // the client does not speak TLS, so there is no alert to send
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
