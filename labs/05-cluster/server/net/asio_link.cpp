// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/net/asio_link.hpp>

#include <asio/buffer.hpp>
#include <asio/post.hpp>
#include <asio/write.hpp>

#include <algorithm>
#include <cstring>

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

namespace patina::cluster {

AsioLink::AsioLink(asio::ip::tcp::socket connection, LinkOwner& owner)
    : socket(std::move(connection)), timer(socket.get_executor()), owner_(&owner) {}

void AsioLink::open() {
  asio::error_code ignored;
  socket.set_option(asio::ip::tcp::no_delay(true), ignored);
  socket.set_option(asio::socket_base::keep_alive(true), ignored);
  const unsigned patience = silence_max.count();
  ::setsockopt(socket.native_handle(), IPPROTO_TCP, TCP_USER_TIMEOUT, &patience, sizeof patience);
  is_open_ = true;
  read();
  write();
}

void AsioLink::open_with(std::string first) {
  queued_bytes_ += first.size();
  queue_.push_front(std::move(first));
  open();
}

void AsioLink::send(std::string frame) {
  queued_bytes_ += frame.size();
  queue_.push_back(std::move(frame));
  while (queued_bytes_ > queue_bytes_max && queue_.size() > 1) drop_oldest();
  if (std::exchange(will_write_, true)) return;
  asio::post(socket.get_executor(), [self = shared_from_this()] {
    self->will_write_ = false;
    self->write();
  });
}

void AsioLink::close(const std::string& why) {
  asio::error_code ignored;
  is_open_ = false;
  timer.cancel();
  socket.close(ignored);
  if (LinkOwner* const owner = std::exchange(owner_, nullptr))
    owner->ended(*this, is_trusted() ? why : distrust_);
}

void AsioLink::end_with(std::string last) {
  is_ending_ = true;
  send(std::move(last));
}

void AsioLink::let_go() {
  owner_ = nullptr;
  close("");
}

void AsioLink::drop_oldest() {
  queued_bytes_ -= queue_.front().size();
  queue_.pop_front();
}

// Copies the queued frames into one buffer, which costs less than a system call for each small
// frame.
void AsioLink::write() {
  if (!is_open_ || is_writing_) return;
  if (out_.capacity() > kept_bytes_max) std::string().swap(out_);
  out_.clear();
  const bool may_speak = !tls || (tls->is_up() && is_trusted());
  while (may_speak && !queue_.empty() && out_.size() < write_at_once) {
    const auto size = static_cast<std::uint32_t>(queue_.front().size());
    for (int shift = 0; shift < 32; shift += 8) out_ += static_cast<char>(size >> shift);
    out_ += queue_.front();
    drop_oldest();
  }
  if (tls) {
    if (!out_.empty()) tls->say(out_);
    out_ = tls->take_wire();
  }
  if (out_.empty()) {
    asio::error_code ignored;
    if (is_ending_) socket.shutdown(asio::socket_base::shutdown_send, ignored);
    return;
  }
  is_writing_ = true;
  asio::async_write(socket, asio::buffer(out_),
                    [self = shared_from_this()](const asio::error_code& error, std::size_t) {
                      self->is_writing_ = false;
                      if (error) return self->close(error.message());
                      self->write();
                    });
}

void AsioLink::read() {
  if (begin_ == end_) begin_ = end_ = 0;
  make_room(standing == Standing::welcome ? room : hello_room);
  socket.async_read_some(
      asio::buffer(in_.data() + end_, std::min(in_.size() - end_, 4 * room)),
      [self = shared_from_this()](const asio::error_code& error, std::size_t bytes) {
        if (error == asio::error::eof) return self->close("the other side has closed");
        if (error) return self->close(error.message());
        if (self->is_ending_) return self->read();
        if (self->tls) return self->decipher(bytes);
        self->end_ += bytes;
        if (self->take_frames()) self->read();
      });
}

// Decrypts the `bytes` that have just arrived. The plaintext replaces the ciphertext in `in_`.
void AsioLink::decipher(std::size_t bytes) {
  plain_.clear();
  if (!tls->hear({in_.data() + end_, bytes}, plain_)) return distrust(tls->trouble());
  if (tls->is_up() && !name_wanted.empty() && tls->peer() != name_wanted)
    return distrust("its certificate is for \"" + tls->peer() + "\", and not for \"" + name_wanted +
                    "\"");
  if (in_.size() - end_ < plain_.size()) in_.resize(end_ + plain_.size());
  std::memcpy(in_.data() + end_, plain_.data(), plain_.size());
  end_ += plain_.size();
  write();  // sends the next handshake step, or the frames that waited for the handshake
  if (take_frames()) read();
}

// Rejects the peer. Pending TLS output, such as an alert with the reason, is still sent, and the
// peer gets one second to close the connection.
void AsioLink::distrust(std::string why) {
  distrust_ = std::move(why);
  is_ending_ = true;
  timer.expires_after(std::chrono::seconds(1));
  timer.async_wait([self = shared_from_this()](const asio::error_code& error) {
    if (!error) self->close("");
  });
  write();
  read();
}

// The buffer grows with the bytes that have arrived. A frame's announced size alone allocates
// nothing, because the peer could lie about it.
void AsioLink::make_room(std::size_t wanted) {
  const std::size_t held = end_ - begin_;
  const std::size_t needed = 4 + (held >= 4 ? next_frame_size() : 0) + wanted;
  const bool is_oversized = in_.size() > kept_bytes_max && in_.size() > 2 * (held + needed);
  if (in_.size() - end_ >= wanted && !is_oversized) return;
  if (in_.size() - held >= wanted && !is_oversized) {
    std::memmove(in_.data(), in_.data() + begin_, held);
  } else {
    std::vector<char> other(std::clamp(needed, held + wanted, 2 * held + wanted));
    std::copy_n(in_.data() + begin_, held, other.data());
    in_.swap(other);
  }
  begin_ = 0;
  end_ = held;
}

// REQUIRES: the four bytes of the frame's length prefix have arrived.
std::size_t AsioLink::next_frame_size() const {
  std::size_t size = 0;
  for (std::size_t i = 0; i < 4; ++i)
    size |= std::size_t{static_cast<std::uint8_t>(in_[begin_ + i])} << (8 * i);
  return size;
}

// Delivers the complete frames in the buffer. Returns false iff the connection has ended meanwhile.
bool AsioLink::take_frames() {
  while (is_open_ && !is_ending_ && end_ - begin_ >= 4) {
    const std::size_t size = next_frame_size();
    if (size > frame_limit) {
      close("a frame of " + std::to_string(size) + " bytes is too long");
      return false;
    }
    if (end_ - begin_ - 4 < size) break;
    std::string frame(in_.data() + begin_ + 4, size);
    begin_ += 4 + size;
    if (owner_ != nullptr) owner_->arrived(*this, std::move(frame));
  }
  return is_open_;
}

}  // namespace patina::cluster
