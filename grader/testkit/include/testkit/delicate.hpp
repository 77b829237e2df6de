// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Delicate is a move-only value for testing containers. It notices if a container stores it at a
// misaligned address, copies its bytes, or initialises it with braces. Its moves do not throw.
//
// Interface:
//   Delicate a(7);
//   a.state()                  "7", or a description of what has damaged the value
//   Delicate b{std::move(a)};  braces may call the initializer_list constructor, as they do for
//                              std::vector<std::any>
//
// Thread rule: like a plain value.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>

namespace testkit {

class alignas(64) Delicate {
 public:
  explicit Delicate(int number) noexcept : number_(number) {}
  Delicate(std::initializer_list<Delicate>) noexcept : damage_("a list, made by braces") {}
  Delicate(Delicate&& other) noexcept { take(other); }
  Delicate& operator=(Delicate&& other) noexcept {
    take(other);
    return *this;
  }

  std::string state() const { return damage() != nullptr ? damage() : std::to_string(number_); }

 private:
  void take(Delicate& other) noexcept {
    number_ = other.number_;
    damage_ = other.damage();
    other.damage_ = "moved from";
  }
  const char* damage() const noexcept {
    // Volatile, because the compiler would assume that the address is aligned.
    const volatile std::uintptr_t address = reinterpret_cast<std::uintptr_t>(this);
    if (address % alignof(Delicate) != 0) return "stored at a misaligned address";
    return self_ != this ? "copied byte by byte" : damage_;
  }

  int number_ = 0;
  const char* damage_ = nullptr;
  const Delicate* self_ = this;
};

// A test appends this to the text of a step, to explain the type Delicate to the learner.
inline constexpr const char* kDelicate =
    " (the type is aligned to 64 bytes, points to itself, and braces make a list of it)";

}  // namespace testkit
