// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Finds the network addresses at which guests can connect to a room (the workshop's server).
//
// Interface:
//   published_addresses()                the addresses of the laptop that runs our container; empty
//                                        outside a container
//   addresses_of_machine(listen, port)   the addresses for guests to type, the most likely first.
//                                        Loopback is listed only if there is no other
// Thread rule: the main thread.
#pragma once

#include <string>
#include <vector>

namespace grader::workshop {

std::vector<std::string> published_addresses();
std::vector<std::string> addresses_of_machine(const std::string& listen, int port);

}  // namespace grader::workshop
