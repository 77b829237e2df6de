// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/client.hpp>

#include <cstdlib>

#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <sys/time.h>

namespace patina::resp {

namespace {

// "shop" for "node 1 of shop" or "client of shop"; otherwise empty.
std::string cluster_in(const std::string& name) {
  const std::size_t place = name.find(" of ");
  const bool is_ours = name.starts_with("node ") || name.starts_with("client of ");
  return !is_ours || place == std::string::npos ? "" : name.substr(place + 4);
}

}  // namespace

bool Client::connect(const std::string& address, std::uint16_t port,
                     std::chrono::milliseconds timeout) {
  addrinfo hints{}, *found = nullptr;
  hints.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV;
  hints.ai_socktype = SOCK_STREAM;
  if (::getaddrinfo(address.c_str(), std::to_string(port).c_str(), &hints, &found) != 0)
    return false;
  const std::unique_ptr<addrinfo, void (*)(addrinfo*)> to(found, ::freeaddrinfo);
  socket_ = storage::detail::Descriptor(::socket(to->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0));
  const timeval limit{static_cast<time_t>(timeout.count() / 1000),
                      static_cast<suseconds_t>(timeout.count() % 1000 * 1000)};
  const int yes = 1;
  ::setsockopt(socket_.get(), SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
  ::setsockopt(socket_.get(), SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit);
  ::setsockopt(socket_.get(), IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes);
  bytes_.clear();
  is_open_ = ::connect(socket_.get(), to->ai_addr, to->ai_addrlen) == 0;
  if (is_open_ && credentials_ != nullptr) is_open_ = greet();
  return is_open_;
}

bool Client::is_open() const {
  char byte = 0;
  return is_open_ && ::recv(socket_.get(), &byte, 1, MSG_PEEK | MSG_DONTWAIT) != 0;
}

std::optional<Reply> Client::run(const Words& words) {
  if (!submit({&words, 1})) return std::nullopt;
  return receive();
}

bool Client::submit(std::span<const Words> commands) {
  std::string bytes;
  for (const Words& words : commands) {
    bytes += "*" + std::to_string(words.size()) + "\r\n";
    for (const std::string& word : words)
      bytes += "$" + std::to_string(word.size()) + "\r\n" + word + "\r\n";
  }
  if (is_open() && send(bytes)) return true;
  lost();
  return false;
}

std::optional<Reply> Client::receive() {
  Reply reply;
  if (!read(reply)) return lost();
  return reply;
}

bool Client::greet() {
  tls_ = credentials_->begin(access::Side::caller);
  if (!send_as_it_is(tls_->take_wire())) return false;
  while (!tls_->is_up())
    if (!fill()) return false;
  const std::string cluster = cluster_.empty() ? cluster_in(credentials_->name()) : cluster_;
  if (!tls_->peer().starts_with("node "))
    trouble_ = "its certificate is for \"" + tls_->peer() + "\", which is no node";
  else if (!cluster.empty() && cluster_in(tls_->peer()) != cluster)
    trouble_ = "its certificate is for \"" + tls_->peer() + "\", not for a node of " + cluster;
  return trouble_.empty();
}

std::optional<Reply> Client::lost() {
  is_open_ = false;
  return std::nullopt;
}

bool Client::send(std::string_view bytes) {
  return tls_ ? send_as_it_is(access::sealed(*tls_, bytes)) : send_as_it_is(bytes);
}

bool Client::send_as_it_is(std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t sent = storage::detail::unbroken(
        [&] { return ::send(socket_.get(), bytes.data(), bytes.size(), MSG_NOSIGNAL); });
    if (sent <= 0) return false;
    bytes.remove_prefix(static_cast<std::size_t>(sent));
  }
  return true;
}

bool Client::fill() {
  char room[16 << 10];
  const ssize_t size =
      storage::detail::unbroken([&] { return ::recv(socket_.get(), room, sizeof room, 0); });
  if (size <= 0) return false;
  const std::string_view came(room, static_cast<std::size_t>(size));
  if (tls_) return decipher(came);
  bytes_.append(came);
  return true;
}

bool Client::decipher(std::string_view came) {
  const bool is_trusted = tls_->hear(came, bytes_);
  const std::string owed = tls_->take_wire();
  trouble_ = tls_->trouble();
  return send_as_it_is(owed) && is_trusted;
}

bool Client::read_line(std::string& line) {
  std::size_t end = 0;
  while ((end = bytes_.find("\r\n")) == std::string::npos)
    if (!fill()) return false;
  line = bytes_.substr(0, end);
  bytes_.erase(0, end + 2);
  return true;
}

bool Client::read(Reply& reply) {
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

bool Client::read_text(Reply& reply) {
  reply.kind = Reply::Kind::text;
  const auto size = static_cast<std::size_t>(reply.number);
  while (bytes_.size() < size + 2)
    if (!fill()) return false;
  reply.text = bytes_.substr(0, size);
  bytes_.erase(0, size + 2);
  return true;
}

bool Client::read_list(Reply& reply) {
  reply.kind = Reply::Kind::list;
  for (std::int64_t left = reply.number; left > 0; --left)
    if (!read(reply.list.emplace_back())) return false;
  return true;
}

}  // namespace patina::resp
