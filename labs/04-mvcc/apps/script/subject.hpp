// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The code under judgement, as a player of scripts.
// Interface: play(script) returns the script with what came of each command after it.
// Thread rule: one thread.
#pragma once

#include <string>

std::string play(const std::string& script);
