// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// AsioLink: one TCP connection that carries frames. Each frame comes after its size (4 bytes,
// lowest first).
//
// Interface:
//   link->open()            the connection is up: from now on frames are read and written
//   link->open_with(first)  the same, and sends this frame before all queued ones
//   link->send(frame)       queues it. All frames of one turn of the loop are sent in one write
//   link->close(why)        closes at once; the owner learns `why`
//   link->end_with(last)    sends this frame, and then waits for the other side to close
//   link->let_go()          closes, and tells the owner nothing any more
//   LinkOwner               gets each frame, and learns of the end
//
//   link->tls               set before open(): a secret connection, which begins with a handshake
//
// Contract:
//   - the queue holds queue_bytes_max bytes; if it is full, the oldest frames are dropped;
//   - when a connection breaks, frames may be lost, and none arrives in part;
//   - a frame above the limit ends the connection, before any memory is reserved for it;
//   - what the other machine has not taken after silence_max ends the connection: the machine is
//     gone, or the way to it. TCP alone would try for a quarter of an hour, with ever longer
//     pauses;
//   - with tls no frame is sent or read before the peer has proved who it is. If it can't, the peer
//     hears why, and the owner learns it as `why`;
//   - the handlers keep a link alive. After its end they have no owner, and do nothing.
// Rests on: tcp(7), TCP_USER_TIMEOUT.
// Thread rule: the thread that runs the io_context.
#pragma once

#include <patina/cluster/transport.hpp>
#include <server/net/tls.hpp>

#include <asio/buffer.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/post.hpp>
#include <asio/steady_timer.hpp>
#include <asio/write.hpp>

#include <chrono>
#include <cstdint>
#include <cstring>
#include <deque>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

namespace patina::cluster {

class AsioLink;

class LinkOwner {
 public:
  virtual void arrived(AsioLink& link, std::string frame) = 0;
  virtual void ended(AsioLink& link, const std::string& why) = 0;  // once

 protected:
  ~LinkOwner() = default;
};

class AsioLink final : public std::enable_shared_from_this<AsioLink> {
 public:
  static constexpr std::size_t queue_bytes_max = 2 * frame_bytes_max;
  static constexpr std::chrono::milliseconds silence_max{5000};

  AsioLink(asio::ip::tcp::socket connection, LinkOwner& owner)
      : socket(std::move(connection)), timer(socket.get_executor()), owner_(&owner) {}
  AsioLink(const AsioLink&) = delete;
  AsioLink& operator=(const AsioLink&) = delete;

  void open() {
    asio::error_code ignored;
    socket.set_option(asio::ip::tcp::no_delay(true), ignored);
    socket.set_option(asio::socket_base::keep_alive(true), ignored);
    const unsigned patience = silence_max.count();
    ::setsockopt(socket.native_handle(), IPPROTO_TCP, TCP_USER_TIMEOUT, &patience, sizeof patience);
    is_open_ = true;
    read();
    write();
  }
  void open_with(std::string first) {
    queued_bytes_ += first.size();
    queue_.push_front(std::move(first));
    open();
  }

  void send(std::string frame) {
    queued_bytes_ += frame.size();
    queue_.push_back(std::move(frame));
    while (queued_bytes_ > queue_bytes_max && queue_.size() > 1) drop_oldest();
    if (std::exchange(will_write_, true)) return;
    asio::post(socket.get_executor(), [self = shared_from_this()] {
      self->will_write_ = false;
      self->write();
    });
  }

  void close(const std::string& why) {
    asio::error_code ignored;
    is_open_ = false;
    timer.cancel();
    socket.close(ignored);
    if (LinkOwner* const owner = std::exchange(owner_, nullptr))
      owner->ended(*this, is_trusted() ? why : distrust_);
  }
  // Not at once: a socket that closes before it has read everything takes back what it has said.
  void end_with(std::string last) {
    is_ending_ = true;
    send(std::move(last));
  }
  void let_go() {
    owner_ = nullptr;
    close("");
  }

  bool has_owner() const { return owner_ != nullptr; }
  bool is_trusted() const { return distrust_.empty(); }

  // Of the owner, who connects and waits with them.
  asio::ip::tcp::socket socket;
  asio::steady_timer timer;
  NodeId peer{};  // 0: it has not said who it is
  enum class Standing : std::uint8_t { open, welcome, refused } standing = Standing::open;
  std::size_t frame_limit = frame_bytes_max;
  std::unique_ptr<access::TlsSession> tls;  // null: the connection is not secret
  std::string name_wanted;                  // in the peer's certificate; empty: any

 private:
  static constexpr std::size_t room = 64 << 10;          // read at once
  static constexpr std::size_t write_at_once = 1 << 20;  // about

  void drop_oldest() {
    queued_bytes_ -= queue_.front().size();
    queue_.pop_front();
  }

  // One copy of small frames costs less than a system call for each of them.
  void write() {
    if (!is_open_ || is_writing_) return;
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

  void read() {
    if (begin_ == end_) begin_ = end_ = 0;
    if (in_.size() - end_ < room) make_room();
    socket.async_read_some(
        asio::buffer(in_.data() + end_, in_.size() - end_),
        [self = shared_from_this()](const asio::error_code& error, std::size_t bytes) {
          if (error == asio::error::eof) return self->close("the other side has closed");
          if (error) return self->close(error.message());
          if (self->is_ending_) return self->read();
          if (self->tls) return self->decipher(bytes);
          self->end_ += bytes;
          if (self->take_frames()) self->read();
        });
  }

  // In place: what the peer has said takes the room of what has arrived.
  void decipher(std::size_t bytes) {
    plain_.clear();
    if (!tls->hear({in_.data() + end_, bytes}, plain_)) return distrust(tls->trouble());
    if (tls->is_up() && !name_wanted.empty() && tls->peer() != name_wanted)
      return distrust("its certificate is for \"" + tls->peer() + "\", and not for \"" +
                      name_wanted + "\"");
    if (in_.size() - end_ < plain_.size()) in_.resize(end_ + plain_.size());
    std::memcpy(in_.data() + end_, plain_.data(), plain_.size());
    end_ += plain_.size();
    write();  // the next step of the handshake, or what has waited for its end
    if (take_frames()) read();
  }

  // The peer hears why, and has a second to close.
  void distrust(std::string why) {
    distrust_ = std::move(why);
    is_ending_ = true;
    timer.expires_after(std::chrono::seconds(1));
    timer.async_wait([self = shared_from_this()](const asio::error_code& error) {
      if (!error) self->close("");
    });
    write();
    read();
  }

  // Grows with what has arrived, and never by what a size promises.
  void make_room() {
    if (begin_ > 0) std::memmove(in_.data(), in_.data() + begin_, end_ - begin_);
    end_ -= std::exchange(begin_, 0);
    if (in_.size() - end_ < room) in_.resize(2 * in_.size() + room);
  }

  // returns false iff the connection has ended meanwhile.
  bool take_frames() {
    while (is_open_ && !is_ending_ && end_ - begin_ >= 4) {
      std::uint32_t size = 0;
      for (std::size_t i = 0; i < 4; ++i)
        size |= std::uint32_t{static_cast<std::uint8_t>(in_[begin_ + i])} << (8 * i);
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

  LinkOwner* owner_;  // null: nobody wants to hear of it any more
  std::deque<std::string> queue_;
  std::size_t queued_bytes_ = 0;
  std::string out_;    // is being written
  std::string plain_;  // was deciphered last
  std::string distrust_;
  std::vector<char> in_;
  std::size_t begin_ = 0, end_ = 0;  // of what has arrived, in in_
  bool is_open_ = false, is_writing_ = false, will_write_ = false, is_ending_ = false;
};

}  // namespace patina::cluster
