// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Client: one connection to a node, for programs that wait for each answer: the demo's prompt, the
// one-shot verbs, the bank.
//
// Interface:
//   Client client;
//   client.connect("127.0.0.1", 6381, timeout)    false: nobody answers there
//   client.secure(credentials)                    before connect(): by TLS, and only with a node
//   client.trouble()                              why TLS has failed; empty: it has not
//   client.run({"GET", "k"})                      the reply; nothing: the connection is gone, and
//                                                 the command may have been done
//   Reply     kind, text, number, list
// Thread rule: one thread.
#pragma once

#include <patina/storage/posix.hpp>
#include <server/net/tls.hpp>
#include <server/resp/parser.hpp>

#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <sys/time.h>

namespace patina::resp {

struct Reply {
  enum class Kind : std::uint8_t { word, error, number, text, nothing, list };
  Kind kind{};
  std::string text;
  std::int64_t number = 0;
  std::vector<Reply> list;

  bool is_error() const { return kind == Kind::error; }
};

class Client {
 public:
  [[nodiscard]] bool connect(const std::string& address, std::uint16_t port,
                             std::chrono::milliseconds timeout) {
    sockaddr_in to{};
    to.sin_family = AF_INET;
    to.sin_port = htons(port);
    if (::inet_pton(AF_INET, address.c_str(), &to.sin_addr) != 1) return false;
    socket_ = storage::detail::Descriptor(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
    const timeval limit{static_cast<time_t>(timeout.count() / 1000),
                        static_cast<suseconds_t>(timeout.count() % 1000 * 1000)};
    const int yes = 1;
    ::setsockopt(socket_.get(), SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
    ::setsockopt(socket_.get(), SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit);
    ::setsockopt(socket_.get(), IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes);
    bytes_.clear();
    is_open_ = ::connect(socket_.get(), reinterpret_cast<const sockaddr*>(&to), sizeof to) == 0;
    if (is_open_ && credentials_ != nullptr) is_open_ = greet();
    return is_open_;
  }
  void secure(const access::Credentials& credentials) { credentials_ = &credentials; }
  const std::string& trouble() const { return trouble_; }
  // Looks at the connection too: has the other side closed it?
  bool is_open() const {
    char byte = 0;
    return is_open_ && ::recv(socket_.get(), &byte, 1, MSG_PEEK | MSG_DONTWAIT) != 0;
  }

  std::optional<Reply> run(const Words& words) {
    std::string command = "*" + std::to_string(words.size()) + "\r\n";
    for (const std::string& word : words)
      command += "$" + std::to_string(word.size()) + "\r\n" + word + "\r\n";
    if (!is_open() || !send(command)) return lost();
    Reply reply;
    if (!read(reply)) return lost();
    return reply;
  }

 private:
  bool greet() {
    tls_ = credentials_->begin(access::Side::caller);
    if (!send_as_it_is(tls_->take_wire())) return false;
    while (!tls_->is_up())
      if (!fill()) return false;
    if (!tls_->peer().starts_with("node "))
      trouble_ = "its certificate is for \"" + tls_->peer() + "\", which is no node";
    return trouble_.empty();
  }

  std::optional<Reply> lost() {
    is_open_ = false;
    return std::nullopt;
  }

  bool send(std::string_view bytes) {
    return tls_ ? send_as_it_is(access::sealed(*tls_, bytes)) : send_as_it_is(bytes);
  }
  bool send_as_it_is(std::string_view bytes) {
    while (!bytes.empty()) {
      const ssize_t sent = storage::detail::unbroken(
          [&] { return ::send(socket_.get(), bytes.data(), bytes.size(), MSG_NOSIGNAL); });
      if (sent <= 0) return false;
      bytes.remove_prefix(static_cast<std::size_t>(sent));
    }
    return true;
  }

  bool fill() {
    char room[16 << 10];
    const ssize_t size =
        storage::detail::unbroken([&] { return ::recv(socket_.get(), room, sizeof room, 0); });
    if (size <= 0) return false;
    const std::string_view came(room, static_cast<std::size_t>(size));
    if (tls_) return decipher(came);
    bytes_.append(came);
    return true;
  }
  bool decipher(std::string_view came) {
    const bool is_trusted = tls_->hear(came, bytes_);
    const std::string owed = tls_->take_wire();
    trouble_ = tls_->trouble();
    return send_as_it_is(owed) && is_trusted;
  }

  bool read_line(std::string& line) {
    std::size_t end = 0;
    while ((end = bytes_.find("\r\n")) == std::string::npos)
      if (!fill()) return false;
    line = bytes_.substr(0, end);
    bytes_.erase(0, end + 2);
    return true;
  }

  bool read(Reply& reply) {
    std::string line;
    if (!read_line(line) || line.empty()) return false;
    const char kind = line.front();
    line.erase(0, 1);
    if (kind == '+' || kind == '-') {
      reply.kind = kind == '+' ? Reply::Kind::word : Reply::Kind::error;
      reply.text = std::move(line);
      return true;
    }
    reply.number = std::strtoll(line.c_str(), nullptr, 10);
    reply.kind = reply.number < 0 && kind != ':' ? Reply::Kind::nothing : Reply::Kind::number;
    if (kind == ':' || reply.kind == Reply::Kind::nothing) return true;
    return kind == '$' ? read_text(reply) : kind == '*' && read_list(reply);
  }

  bool read_text(Reply& reply) {
    reply.kind = Reply::Kind::text;
    const auto size = static_cast<std::size_t>(reply.number);
    while (bytes_.size() < size + 2)
      if (!fill()) return false;
    reply.text = bytes_.substr(0, size);
    bytes_.erase(0, size + 2);
    return true;
  }

  bool read_list(Reply& reply) {
    reply.kind = Reply::Kind::list;
    for (std::int64_t left = reply.number; left > 0; --left)
      if (!read(reply.list.emplace_back())) return false;
    return true;
  }

  const access::Credentials* credentials_ = nullptr;
  std::unique_ptr<access::TlsSession> tls_;  // null: the connection is not secret
  std::string trouble_;
  storage::detail::Descriptor socket_;
  std::string bytes_;  // that came and were not read
  bool is_open_ = false;
};

}  // namespace patina::resp
