// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/observability/json.hpp>

namespace patina::seeing::json {

std::string text(std::string_view bytes) { return json_text(bytes); }

std::string nothing() { return "null"; }

std::string truth(bool is_so) { return is_so ? "true" : "false"; }

std::string object(std::initializer_list<Field> fields) {
  std::string all;
  for (const auto& [name, value] : fields) {
    all += all.empty() ? "\"" : ",\"";
    all += name;
    all += "\":" + value;
  }
  return '{' + all + '}';
}

std::string list(const std::vector<std::string>& values) {
  std::string all;
  for (const std::string& value : values) all += (all.empty() ? "" : ",") + value;
  return '[' + all + ']';
}

}  // namespace patina::seeing::json
