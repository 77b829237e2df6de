// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "level.hpp"

#include "../explore/schedule.hpp"

namespace testkit::scheduler {

// Adds a scheduling point. The search is told that all these points write to the same object, so
// that it tries them in every order.
void before_access() {
  constexpr std::uint32_t plain_memory = UINT32_MAX - 1;
  explore::point({plain_memory, 0, explore::Access::write, false, false});
}

void note_value(const std::string& value) {
  if (explore::is_traced())
    explore::append_value(static_cast<std::uint32_t>(explore::trace().size()), value);
}

void before_delete(const void* block) {
  before_access();
  explore::note([=] {
    const std::string name = explore::print_address(block);  // "block 1"
    const auto number = static_cast<std::uint32_t>(std::stoul(name.substr(name.find(' '))));
    return explore::Event{0, "delete", "block", number, "", "", {}, 0, 0, ""};
  });
}

ValueLabel label(const char* name, const mutex& shared) {
  return {name, "mutex", "mutex", &shared};
}

ValueLabel label(const char* name, const condition_variable& shared) {
  return {name, "condition_variable", "condition", &shared};
}

ValueLabel label_block(const char* name, const char* type, const void* block) {
  return {name, type, "block", block};
}

std::vector<GameLevel>& game_levels() {
  static std::vector<GameLevel> levels;
  return levels;
}

}  // namespace testkit::scheduler
