// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Where guests reach a room.
//
// Interface:
//   published_addresses()                those of the laptop that runs our container, if one does
//   addresses_of_machine(listen, port)   as guests type them, the likeliest first; loopback only
//                                        if there is no other
// Thread rule: the main thread.
#pragma once

#include <string>
#include <vector>

namespace grader::workshop {

std::vector<std::string> published_addresses();
std::vector<std::string> addresses_of_machine(const std::string& listen, int port);

}  // namespace grader::workshop
