// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/store_context.hpp>

namespace patina::cluster {

Trouble trouble_of(Trouble::Kind kind, std::string what) {
  Trouble trouble;
  trouble.kind = kind;
  trouble.what = std::move(what);
  return trouble;
}

}  // namespace patina::cluster
