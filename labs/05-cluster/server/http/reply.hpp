// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reply: the answer to an HTTP request, and its bytes.
//
// Interface:
//   Reply{200, "text/html; charset=utf-8", body}
//   trouble(404, "there is no such page")     a reply that says what is wrong, as text
//   to_bytes(reply, is_head)                  as it goes over the wire; for HEAD without its body
//
// One connection carries one request: each reply says that the connection ends. The fields tell a
// browser that it may take the body only for what `type` says, may load nothing from elsewhere for
// it, may run no script but the node's own file, and may not use it within another site's page.
// Thread rule: pure functions.
#pragma once

#include <string>
#include <string_view>

namespace patina::http {

struct Reply {
  int status = 200;
  std::string type = "text/plain; charset=utf-8";
  std::string body;
};

std::string_view phrase_of(int status);

Reply trouble(int status, std::string_view why);

std::string to_bytes(const Reply& reply, bool is_head = false);

}  // namespace patina::http
