// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Fleet's header has moved to patina/fleet/fleet.hpp. This file keeps its old path working, because
// the tests of 5h and 5i include that path. The build generates other such forwarding headers from
// server/moved.txt. This one is a real file, so that an editor finds it before the first build.
// Thread rule: the same as for Fleet.
#pragma once

#include <patina/fleet/fleet.hpp>
