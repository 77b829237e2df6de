// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The function that the WebAssembly module exports to the game's page. ../game.py compiles this
// file together with the sources of task 3j.
// Thread rule: one thread.
#include <patina/base/assert.hpp>
#include <testkit/attack/script_view.hpp>
#include <testkit/check.hpp>

// In the browser there is no test runner that could report a broken rule, so this function fails an
// assertion instead.
void testkit::broke_rule_in_step(std::string_view sentence) { patina::fail_assertion(sentence); }

// The answer is valid until the next call.
extern "C" const char* view(const char* request) {
  static std::string answer;
  answer = testkit::attack::view_of(request);
  return answer.c_str();
}
