// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The text of --help. Only arguments.cpp includes this file, because CLI11 is slow to compile.
//
// Interface: HelpFormatter(lists_all). Unless `lists_all` is true, the program's help has only the
// first two groups of commands, so that it fits 24 rows of 80 columns. grader/cmake/help.sh prints
// the same text before the grader is built.
// Thread rule: the main thread.
#pragma once

#include <grader/course/catalogue.hpp>
#include <grader/report/terminal/layout.hpp>

#include <CLI/CLI.hpp>

#include <string>
#include <utility>

namespace grader {

class HelpFormatter : public CLI::Formatter {
 public:
  explicit HelpFormatter(bool lists_all) : lists_all_(lists_all) {}

  // Newer versions of CLI11 reflow a footer as one paragraph. Ours are examples in columns.
  std::string make_footer(const CLI::App* /*app*/) const override { return ""; }

  std::string make_help(const CLI::App* app, std::string name,
                        CLI::AppFormatMode mode) const override {
    if (app->get_parent() != nullptr)
      return Formatter::make_help(app, std::move(name), mode) + Formatter::make_footer(app);
    std::string text = app->get_description() + "\n" + say("main.usage") + "\n";
    std::string group;
    int groups = 0;
    for (const CLI::App* verb : app->get_subcommands({})) {
      if (std::exchange(group, verb->get_group()) != verb->get_group()) {
        if (++groups > first_groups && !lists_all_)
          return text + "\n" + app->get_footer() + "\n" + say("main.more") + "\n";
        text += "\n" + group + ":\n";
      }
      std::string lead = "  " + verb->get_name();
      for (const std::string& line : wrap(verb->get_description(), about_columns))
        text += pad(std::exchange(lead, ""), name_columns) + line + "\n";
    }
    return text + make_groups(app, mode) + "\n" + app->get_footer() + "\n";
  }

 private:
  static constexpr int first_groups = 2;
  static constexpr std::size_t name_columns = 16;
  static constexpr std::size_t about_columns = 63;

  bool lists_all_;
};

}  // namespace grader
