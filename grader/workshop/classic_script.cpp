// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/classic_script.hpp>

#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>

#include <fmt/format.h>

#include <set>

namespace grader::workshop {
namespace {

// Converts a module into a function call that returns the module's exports. The modules that it
// imports are converted first, and come before it in the result.
std::string with_imports(const std::string& name, const ReadModule& read,
                         std::set<std::string>& seen) {
  static const Pattern imported(R"re(import (.+) from "\./([\w.-]+)".*;)re");
  static const Pattern exported(R"(^export (?:const|function|async function|class) (\w+))");
  if (!seen.insert(name).second) return "";
  if (name.ends_with(".json")) return fmt::format("modules[\"{}\"] = {};\n", name, read(name));
  std::string earlier, body, exports;
  for (std::string line : lines_of(read(name))) {
    if (line.starts_with("import ")) {
      const Pattern::Found found = imported.match(line).value();
      earlier += with_imports(found[2], read, seen);
      line = fmt::format("const {} = modules[\"{}\"];", found[1], found[2]);
    } else if (line.starts_with("export ")) {
      exports += exported.find(line).value()[1] + ", ";
      line.erase(0, line.find(' ') + 1);
    }
    body += line + "\n";
  }
  return fmt::format("{}modules[\"{}\"] = (() => {{\n{}return {{ {}}};\n}})();\n", earlier, name,
                     body, exports);
}

}  // namespace

std::string classic_script(const std::string& name, const ReadModule& read) {
  std::set<std::string> seen;
  return "\"use strict\";\nconst modules = {};\n" + with_imports(name, read, seen);
}

}  // namespace grader::workshop
