// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Forwards to Fleet's header from the path under which it was released, which the tests of 5h and
// 5i include. It is a real file, and is not generated from server/moved.txt, so that an editor
// finds it before the first build.
// Thread rule: the same as for Fleet.
#pragma once

#include <patina/fleet/fleet.hpp>
