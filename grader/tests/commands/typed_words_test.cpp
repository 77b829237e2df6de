// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Operands and option values reach the grader exactly as they were typed, even those that the
// argument parser CLI11 would treat specially, such as "[a,b]".
#include <grader/cli/arguments.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/manifest.hpp>

#include <catch2/catch.hpp>

#include <string>
#include <vector>

using namespace grader;

namespace {

using CommandWords = std::vector<std::string>;

struct Received {
  std::string first, out;
  CommandWords rest;
  bool is_verbose = false;
};

Received receive(CommandWords words) {
  Received received;
  Arguments arguments("./grade", "about", "footer");
  arguments.verb("list", "about");
  arguments.verb("run", "about")
      .operand("first", received.first, "about", "FIRST", true)
      .operand("rest", received.rest, "about", "[REST...]")
      .path("--out,-o", received.out, "about")
      .flag("--verbose,-v", received.is_verbose, "about");
  words.insert(words.begin(), {"./grade", "run"});
  std::vector<char*> pointers;
  for (std::string& word : words) pointers.push_back(word.data());
  arguments.parse(static_cast<int>(pointers.size()), pointers.data());
  return received;
}

// Returns each of the pieces below and every concatenation of two pieces, both as it is and inside
// square brackets.
CommandWords generated_words() {
  const CommandWords pieces = {"",   "[",  "]", "a,b",  "{}", "%%", "++",   "-",    "--",  "=",
                               "\"", "\\", " ", "\x01", "5",  "o",  "help", "list", "[aa]"};
  CommandWords words;
  for (const std::string& left : pieces)
    for (const std::string& right : pieces)
      words.insert(words.end(), {left + right, "[" + left + right + "]"});
  return words;
}

}  // namespace

TEST_CASE("arguments: an operand arrives as typed, and after -- it may begin with a dash") {
  load_catalogue(PATINA_ROOT);
  for (const std::string& word : generated_words()) {
    INFO(word);
    std::vector<CommandWords> lines = {{"--", word, word}, {"-v", "--", word, word}};
    if (!word.starts_with('-')) lines.insert(lines.end(), {{word, word}, {word, "--", word}});
    for (const CommandWords& line : lines) {
      const Received received = receive(line);
      CHECK(received.first == word);
      CHECK(received.rest == CommandWords{word});
    }
    CHECK(receive({"a", "--", "{}", word}).rest == CommandWords{"{}", word});
  }
  CHECK(receive({"-", "-5", "-.5"}).rest == CommandWords{"-5", "-.5"});
}

TEST_CASE("arguments: a value arrives as typed, however it is joined to its option") {
  load_catalogue(PATINA_ROOT);
  for (const std::string& word : generated_words()) {
    INFO(word);
    if (word.empty()) continue;
    const std::vector<CommandWords> lines = {{"--out", word, "a", "-v"},
                                             {"-v", "--out=" + word, "a"},
                                             {"-vo", word, "a"},
                                             {"-vo" + word, "a"},
                                             {"-o" + word, "-v", "a"}};
    for (const CommandWords& line : lines) {
      const Received received = receive(line);
      CHECK(received.out == word);
      CHECK(received.first == "a");
      CHECK(received.is_verbose);
    }
  }
}

TEST_CASE("arguments: an unknown option and a missing value are refused") {
  load_catalogue(PATINA_ROOT);
  CHECK_THROWS_WITH(receive({"a", "-x"}), Catch::Contains("not expected: -x"));
  CHECK_THROWS_WITH(receive({"a", "--out"}), Catch::Contains("--out"));
  CHECK_THROWS_WITH(receive({"a", "--out", ""}), Catch::Contains("--out: is empty"));
  CHECK_THROWS_WITH(receive({"--out=", "a"}), Catch::Contains("--out: is empty"));
  CHECK_THROWS_WITH(receive({"--"}), Catch::Contains("needs an argument, FIRST"));
}
