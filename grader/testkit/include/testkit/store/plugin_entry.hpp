// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The only symbol that the plugin of task 3k exports. The plugin is loaded several times, and
// everything else in it is private to each copy.
// Thread rule: one thread.
#pragma once

#include <patina/base/hooks.hpp>
#include <patina/store/host.hpp>

namespace patina::store {

struct PluginEntry {
  base::Hooks* hooks;  // this copy's own hooks, which its assertions and stubs call
  std::unique_ptr<Server> (*start_server)(Host&);
};

// This function is not extern "C", because the grader in judge mode refuses unmangled symbols in a
// learner's code: they could redefine a system function. So it is looked up by its mangled name.
[[gnu::visibility("default")]] PluginEntry plugin_entry();
inline constexpr const char* plugin_entry_symbol = "_ZN6patina5store12plugin_entryEv";

}  // namespace patina::store
