// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "allocator.hpp"

#include <malloc.h>

// If jemalloc is linked, it reads its options from this variable. It then puts blocks of 256 KiB or
// more into a separate arena, and returns them to the system as soon as they are freed.
extern "C" {
const char* malloc_conf = "oversize_threshold:262144";
}

namespace patina::app {

// glibc returns blocks above this threshold to the system when they are freed. Unless the threshold
// is set explicitly, glibc raises it to the size of the largest freed block (mallopt(3)).
void return_large_blocks() {
#ifdef M_MMAP_THRESHOLD
  ::mallopt(M_MMAP_THRESHOLD, 256 << 10);
#endif
}

}  // namespace patina::app
