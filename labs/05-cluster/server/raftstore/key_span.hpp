// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// span_of(request): the smallest range with all keys of a request. A region can serve the request
// only if it contains this whole range.
// Thread rule: a pure function.
#pragma once

#include <patina/cluster/region.hpp>
#include <patina/mvcc/requests.hpp>

#include <algorithm>
#include <string>
#include <variant>

namespace patina::cluster {

KeyRange span_of(const mvcc::Request& request);

}  // namespace patina::cluster
