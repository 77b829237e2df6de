// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "allocator.hpp"

#include <malloc.h>

// jemalloc reads this, where it is linked. It purges the arena of oversize blocks at once.
extern "C" {
const char* malloc_conf = "oversize_threshold:262144";
}

namespace patina::app {

// A fixed threshold also stops glibc from raising it to the largest block freed (mallopt(3)).
void return_large_blocks() {
#ifdef M_MMAP_THRESHOLD
  ::mallopt(M_MMAP_THRESHOLD, 256 << 10);
#endif
}

}  // namespace patina::app
