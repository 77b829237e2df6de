// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Client: one connection to a node, for programs that wait for each answer: the demo's prompt, the
// one-shot verbs, the bank.
//
// Interface:
//   Client client;
//   client.connect("127.0.0.1", 6381, timeout)    false: nobody answers there
//   client.secure(credentials)                    before connect(): by TLS, and only with a node
//   client.expect_cluster(name)                   and only with one of this cluster. The default is
//                                                 the cluster in the own certificate, if any
//   client.trouble()                              why TLS has failed; empty: it has not
//   client.run({"GET", "k"})                      the reply; nothing: the connection is gone, and
//                                                 the command may have been done
//   client.submit(commands), receive()            a pipeline: sends all, then takes each reply
//   Reply     kind, text, number, list
// Thread rule: one thread.
#pragma once

#include <patina/storage/posix.hpp>
#include <server/net/tls.hpp>
#include <server/resp/parser.hpp>

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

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
                             std::chrono::milliseconds timeout);
  void secure(const access::Credentials& credentials) { credentials_ = &credentials; }
  void expect_cluster(std::string name) { cluster_ = std::move(name); }
  const std::string& trouble() const { return trouble_; }
  // Looks at the connection too: has the other side closed it?
  bool is_open() const;

  std::optional<Reply> run(const Words& words);
  [[nodiscard]] bool submit(std::span<const Words> commands);
  std::optional<Reply> receive();

 private:
  bool greet();
  std::optional<Reply> lost();
  bool send(std::string_view bytes);
  bool send_as_it_is(std::string_view bytes);
  bool fill();
  bool decipher(std::string_view came);
  bool read_line(std::string& line);
  bool read(Reply& reply);
  bool read_text(Reply& reply);
  bool read_list(Reply& reply);

  const access::Credentials* credentials_ = nullptr;
  std::unique_ptr<access::TlsSession> tls_;  // null: the connection is not secret
  std::string trouble_;
  std::string cluster_;
  storage::detail::Descriptor socket_;
  std::string bytes_;  // that came and were not read
  bool is_open_ = false;
};

}  // namespace patina::resp
