// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/http/client.hpp>

#include <patina/storage/posix.hpp>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/time.h>

namespace patina::http {

std::optional<std::string> get(std::uint16_t port, std::string_view path,
                               std::chrono::seconds timeout) {
  sockaddr_in to{};
  to.sin_family = AF_INET;
  to.sin_port = htons(port);
  to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  const storage::detail::Descriptor socket(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  const timeval limit{static_cast<time_t>(timeout.count()), 0};
  ::setsockopt(socket.get(), SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
  ::setsockopt(socket.get(), SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit);
  if (::connect(socket.get(), reinterpret_cast<const sockaddr*>(&to), sizeof to) != 0)
    return std::nullopt;
  std::string request = "GET ";
  request += path;
  request += " HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n";
  const ssize_t sent = ::send(socket.get(), request.data(), request.size(), MSG_NOSIGNAL);
  if (sent != static_cast<ssize_t>(request.size())) return std::nullopt;
  std::string answer;
  for (ssize_t size = 1; size > 0;) {
    char room[16 << 10];
    size = storage::detail::unbroken([&] { return ::recv(socket.get(), room, sizeof room, 0); });
    if (size < 0 || answer.size() > answer_bytes_max) return std::nullopt;
    answer.append(room, static_cast<std::size_t>(size));
  }
  const std::size_t head = answer.find("\r\n\r\n");
  if (!answer.starts_with("HTTP/1.1 200 ") || head == answer.npos) return std::nullopt;
  return answer.substr(head + 4);
}

}  // namespace patina::http
