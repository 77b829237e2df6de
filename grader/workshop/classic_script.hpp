// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Joins JavaScript modules into one classic script, which a browser also runs from file://.
//
// Interface: classic_script("slides.js", read) returns a script with that module and all that it
// imports. `read` returns a module's text, given its file name.
//
// It supports only the forms of import and export that pages/ uses, each at the start of a line:
//   import { a, b } from "./name.js";      import a from "./name.json" with { type: "json" };
//   export const a      export function a      export class A
// No module may await at its top level, or import itself through others.
// Thread rule: may be called from any thread from which `read` may be called.
#pragma once

#include <functional>
#include <string>

namespace grader::workshop {

using ReadModule = std::function<std::string(const std::string& name)>;

std::string classic_script(const std::string& name, const ReadModule& read);

}  // namespace grader::workshop
