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

#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/steady_timer.hpp>

#include <chrono>
#include <cstdint>
#include <deque>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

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
  static constexpr std::size_t queue_bytes_max = frame_bytes_max;
  static constexpr std::chrono::milliseconds silence_max{5000};

  AsioLink(asio::ip::tcp::socket connection, LinkOwner& owner);
  AsioLink(const AsioLink&) = delete;
  AsioLink& operator=(const AsioLink&) = delete;

  void open();
  void open_with(std::string first);

  void send(std::string frame);

  void close(const std::string& why);
  // Not at once: a socket that closes before it has read everything takes back what it has said.
  void end_with(std::string last);
  void let_go();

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
  static constexpr std::size_t hello_room = 2 << 10;     // read at once from a stranger
  static constexpr std::size_t kept_bytes_max = 2 << 20;  // a larger buffer is freed after use

  void drop_oldest();
  void write();
  void read();
  void decipher(std::size_t bytes);
  void distrust(std::string why);
  void make_room(std::size_t wanted);
  std::size_t next_frame_size() const;
  bool take_frames();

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
