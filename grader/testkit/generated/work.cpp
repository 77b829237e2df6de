// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/check.hpp>
#include <testkit/notes.hpp>
#include <testkit/work.hpp>

#include <string>

namespace testkit {
namespace {

constexpr std::uint64_t growth_max = 3;
// Extra allowance per item, because a container may happen to reallocate only in the larger run.
constexpr std::uint64_t slack_blocks = 200;
constexpr std::uint64_t slack_bytes = 512;

thread_local std::uint64_t blocks_run = 0;
thread_local std::uint64_t bytes_touched = 0;
thread_local std::uint64_t interrupted_block = 0;  // 0 if no block is to be interrupted
thread_local const std::function<void()>* on_interrupt = nullptr;

std::string describe(const Meter::Reading& reading, int size) {
  return std::string(reading.operation) + ", n = " + std::to_string(size) + ": " +
         std::to_string(reading.blocks) + " basic blocks and " + std::to_string(reading.bytes) +
         " bytes moved or compared, per item";
}

}  // namespace

void Meter::each(const char* operation, const std::function<void(int)>& call,
                 std::source_location where) {
  const auto calls = [&] {
    for (int i = 0; i < size_; ++i) call(i);
  };
  all(operation, calls, where);
}

void Meter::all(const char* operation, const std::function<void()>& call,
                std::source_location where) {
  blocks_run = 0;
  bytes_touched = 0;
  call();
  const auto items = static_cast<std::uint64_t>(size_);
  readings_.push_back({operation, where, blocks_run / items, bytes_touched / items});
  if (smaller_ != nullptr) compare_last_reading();
}

// The kill matrix (the record of which tests catch which mutants) stores the text of the last step
// before a failure. That text must be the same with every compiler, but the measured figures are
// not. So the figures go into earlier steps, and the last step has none.
void Meter::compare_last_reading() {
  const Reading& few = smaller_->readings().at(readings_.size() - 1);
  const Reading& many = readings_.back();
  if (many.blocks <= growth_max * few.blocks + slack_blocks &&
      many.bytes <= growth_max * few.bytes + slack_bytes)
    return;
  step(describe(few, smaller_->size()), few.where);
  step(describe(many, size_), few.where);
  step(std::string("compare the work of: ") + few.operation, few.where);
  check(false, "with ten times as many items, the work per item at most triples", few.where);
  smaller_ = nullptr;
  ask_rule();  // ends the failed test, whose remaining operations could take many seconds
}

void check_work(const std::function<void(Meter&)>& scenario, int size, std::source_location where) {
  const NotesPaused paused;
  Meter small(size);
  Meter large(10 * size, small);
  for (Meter* meter : {&small, &large}) {
    step("count the work with n = " + std::to_string(meter->size()), where);
    scenario(*meter);
  }
  check(blocks_run > 0, "the test is compiled with -fsanitize-coverage=trace-pc", where);
}

void interrupt_at_block(std::uint64_t block, const std::function<void()>& call,
                        const std::function<void()>& interrupt) {
  const struct Disarm {
    ~Disarm() { interrupted_block = 0; }
  } disarm{};
  on_interrupt = &interrupt;
  interrupted_block = blocks_run + block;
  call();
}

// The compiler and the linker choose these names (grader/cmake/lab_tests.cmake).
extern "C" {
void* __real_memmove(void* target, const void* source, std::size_t size);
void* __real_memcpy(void* target, const void* source, std::size_t size);
void* __real_memset(void* target, int byte, std::size_t size);
int __real_memcmp(const void* left, const void* right, std::size_t size);

void __sanitizer_cov_trace_pc() {
  if (++blocks_run == interrupted_block) (*on_interrupt)();
}

void* __wrap_memmove(void* target, const void* source, std::size_t size) {
  bytes_touched += size;
  return __real_memmove(target, source, size);
}

void* __wrap_memcpy(void* target, const void* source, std::size_t size) {
  bytes_touched += size;
  return __real_memcpy(target, source, size);
}

void* __wrap_memset(void* target, int byte, std::size_t size) {
  bytes_touched += size;
  return __real_memset(target, byte, size);
}

int __wrap_memcmp(const void* left, const void* right, std::size_t size) {
  bytes_touched += size;
  return __real_memcmp(left, right, size);
}
}

}  // namespace testkit
