// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// kv: a prompt on the keys and values in one file (prompt.hpp). `help` says what there is to type.
//
//   ./grade play 04 kv [db=FILE] [SCRIPT]
#include "prompt.hpp"

#include <iostream>
#include <optional>

namespace {

std::optional<kv::PromptOptions> read_options(int count, char** words) {
  kv::PromptOptions options;
  for (int i = 1; i < count; ++i) {
    const std::string word = words[i];
    if (word == "--db" && i + 1 < count && *words[i + 1] != '\0')
      options.file = words[++i];
    else if (word.starts_with("db=") && word.size() > 3)
      options.file = word.substr(3);
    else if (options.script.empty() && !word.empty() && !word.starts_with("-") && word != "db=")
      options.script = word;
    else
      return std::nullopt;
  }
  return options;
}

}  // namespace

int main(int count, char** words) {
  if (const auto options = read_options(count, words)) return kv::run_prompt(*options);
  std::cerr << "It is written: kv [--db FILE] [SCRIPT]\n";
  return 2;
}
