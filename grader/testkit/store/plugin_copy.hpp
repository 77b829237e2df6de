// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Gives each node its own copy of the plugin, the shared library with the learner's design. Every
// time a node starts, the static variables of its copy have their initial values.
//
// A copy stays loaded until its node restarts, because an exception that its code has thrown may
// outlive the Server.
// Thread rule: one thread.
#pragma once

#include <testkit/store/plugin_entry.hpp>

namespace testkit::store {

// REQUIRES: the node's last Server is destroyed.
patina::store::PluginEntry fresh_plugin(patina::store::NodeId node);

}  // namespace testkit::store
