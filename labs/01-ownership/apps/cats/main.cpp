// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ./grade play 01 cats NAME: runs a program from the slides of the ownership workshop
// (docs/workshop-ownership.md). Without a name, it lists the programs.
#include "programs.hpp"

#include <patina/base/hooks.hpp>

#include <array>
#include <cstdio>
#include <cstdlib>
#include <iostream>
#include <source_location>
#include <string_view>

namespace {

struct Program {
  const char* name;
  void (*run)();
};

constexpr std::array programs = {
    Program{"local", plain::local},
    Program{"leak", plain::leak},
    Program{"double-free", plain::double_free},
    Program{"dangling", plain::dangling},
    Program{"basket", plain::basket},
    Program{"two-baskets", plain::two_baskets},
    Program{"unique", plain::unique},
    Program{"unique-moved", plain::unique_moved},
    Program{"aliasing", plain::aliasing},
    Program{"box-leak", with_box::leak},
    Program{"box-double-free", with_box::double_free},
    Program{"box-moved", with_box::moved},
    Program{"box-dangling", with_box::dangling},
    Program{"borrow", checked::borrow},
    Program{"ref-cell", checked::ref_cell},
};

// A stub in a destructor cannot throw its exception to main, so the program ends at the stub.
void stop_at_stub(std::string_view task, std::string_view what, const std::source_location& where) {
  std::cout << where.file_name() << ":" << where.line() << ": task " << task
            << " is still to do: " << what << "\nWrite that first: ./grade next\n";
  std::exit(1);
}

}  // namespace

int main(int count, char** words) {
  std::setvbuf(stdout, nullptr, _IONBF, 0);  // a crash must not lose what was printed before it
  patina::base::hooks.not_implemented = stop_at_stub;
  for (const Program& program : programs) {
    if (count != 2 || words[1] != std::string_view(program.name)) continue;
    program.run();
    return 0;
  }
  std::puts("Name one of these programs. Their code is in labs/01-ownership/apps/cats.");
  for (const Program& program : programs) std::printf("  ./grade play 01 cats %s\n", program.name);
  return count == 1 ? 0 : 2;
}
