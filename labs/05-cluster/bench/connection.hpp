// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Connection: a client's socket to a server on loopback that speaks RESP. It counts the replies,
// and discards their contents.
//
// Interface:
//   Connection connection(port)     is_open() says whether the connection succeeded
//   connection.send(bytes)          returns false if the server has gone
//   connection.receive(replies)     reads once, and counts the complete replies in `replies`
//   append_command(bytes, words)    appends a command, encoded as RESP
// It parses only the kinds of reply that the benchmark's commands get: statuses, errors, integers
// and bulk strings.
// Thread rule: one thread.
#pragma once

#include <array>
#include <cstdint>
#include <cstdlib>
#include <initializer_list>
#include <string>
#include <string_view>

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

namespace patina::bench {

inline sockaddr_in loopback(std::uint16_t port) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(port);
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  return address;
}

inline void append_word(std::string& bytes, std::string_view word) {
  bytes.append("$").append(std::to_string(word.size())).append("\r\n").append(word).append("\r\n");
}

inline void append_command(std::string& bytes, std::initializer_list<std::string_view> words) {
  bytes.append("*").append(std::to_string(words.size())).append("\r\n");
  for (const std::string_view word : words) append_word(bytes, word);
}

struct Replies {
  int good = 0;
  int errors = 0;
};

class Connection {
 public:
  explicit Connection(std::uint16_t port)
      : socket_(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
    const sockaddr_in address = loopback(port);
    const int yes = 1;
    const timeval patience{30, 0};
    ::setsockopt(socket_, IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes);
    ::setsockopt(socket_, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
    is_open_ = ::connect(socket_, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
  }
  ~Connection() { ::close(socket_); }
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;

  [[nodiscard]] bool is_open() const { return is_open_; }
  [[nodiscard]] int descriptor() const { return socket_; }

  [[nodiscard]] bool send(std::string_view bytes) const {
    return ::send(socket_, bytes.data(), bytes.size(), MSG_NOSIGNAL) == std::ssize(bytes);
  }

  [[nodiscard]] bool receive(Replies& replies) {
    const ssize_t size = ::recv(socket_, room_.data(), room_.size(), 0);
    if (size <= 0) return false;
    unread_.append(room_.data(), static_cast<std::size_t>(size));
    std::size_t at = 0;
    for (std::size_t end = 0; (end = end_of_reply(at)) <= unread_.size(); at = end)
      ++(unread_[at] == '-' ? replies.errors : replies.good);
    unread_.erase(0, at);
    return true;
  }

 private:
  // Returns the offset just after the reply that begins at `at`. If the reply is incomplete, the
  // result is greater than unread_.size().
  [[nodiscard]] std::size_t end_of_reply(std::size_t at) const {
    const std::size_t line = unread_.find("\r\n", at);
    if (line == std::string::npos) return line;
    const long size = unread_[at] == '$' ? std::strtol(&unread_[at + 1], nullptr, 10) : -1;
    return line + 2 + (size >= 0 ? static_cast<std::size_t>(size) + 2 : 0);
  }

  int socket_;
  bool is_open_ = false;
  std::string unread_;
  std::array<char, 4096> room_{};
};

}  // namespace patina::bench
