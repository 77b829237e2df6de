// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "prompt.hpp"

#include "console.hpp"

#include <patina/base/not_implemented.hpp>
#include <patina/mvcc/direct_store.hpp>
#include <patina/shell/line_reader.hpp>
#include <patina/storage/memory_engine.hpp>
#include <patina/storage/sqlite_engine.hpp>

#include <chrono>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <memory>

namespace kv {

namespace {

using namespace patina;

class TimeOfDriver final : public mvcc::TimeOfDay {
 public:
  explicit TimeOfDriver(Driver& driver) : driver_(driver) {}
  std::uint64_t milliseconds() override {
    return static_cast<std::uint64_t>(driver_.now().time_since_epoch() /
                                      std::chrono::milliseconds(1));
  }

 private:
  Driver& driver_;
};

int complain(const std::string& why) {
  std::cerr << why << '\n';
  return 2;
}

int serve(std::istream& in, const PromptOptions& options, storage::Engine& engine, Driver& driver,
          mvcc::TimeOfDay& time) {
  Executor executor(driver);
  mvcc::DirectStore store(engine, time);
  const auto print = [](const std::string& line) { std::cout << line << std::endl; };
  Console console(executor, store, engine, print, options.is_read_only);
  shell::LineReader lines(in);
  if (lines.is_terminal()) std::cout << "`help` says what there is to type.\n";
  while (const auto line = lines.read(console.prompt())) {
    if (!options.script.empty()) std::cout << "> " << *line << std::endl;
    if (!console.run(*line)) break;
    // A script would go on to `commit`, and commit only a part of its transaction.
    if (!lines.is_terminal() && console.has_broken_transaction()) break;
  }
  console.end_input();
  return lines.is_terminal() ? 0 : console.exit_code();
}

int run(const PromptOptions& options) {
  std::ifstream script(options.script);
  if (!options.script.empty() && !script)
    return complain("The script " + options.script + " can't be read.");
  std::istream& in = options.script.empty() ? std::cin : script;
  if (options.file.empty()) {
    storage::MemoryEngine engine;
    VirtualTime driver;
    TimeOfDriver time(driver);
    return serve(in, options, engine, driver, time);
  }
  if (options.is_read_only && !std::filesystem::exists(options.file))
    return complain("There is no file " + options.file + ".");
  const auto engine = storage::SqliteEngine::open(options.file);
  if (!engine.has_value()) return complain(engine.error().what);
  RealTime driver;
  mvcc::SystemTimeOfDay time;
  return serve(in, options, **engine, driver, time);
}

}  // namespace

int run_prompt(const PromptOptions& options) {
  try {
    return run(options);
  } catch (const not_implemented_error& undone) {
    return complain(std::string("Not yet: ") + undone.what() +
                    ". With the reference's code: ./grade play 04 kv --tree solutions");
  }
}

}  // namespace kv
