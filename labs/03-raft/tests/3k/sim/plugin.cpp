// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3k: the entry point that makes your store a shared library. Each simulated node loads a fresh
// copy of the library whenever it starts.
#include <patina/store/design.hpp>
#include <testkit/store/plugin_entry.hpp>

patina::store::PluginEntry patina::store::plugin_entry() { return {&base::hooks, start_server}; }
