# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Simulates slow disks: a library that is preloaded into real nodes delays each sync for as long as a test says."""

import os

# The library rereads the delay every 50 ms, so a test can end a hanging sync by setting a shorter delay.
LIBRARY = r"""
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static int delay_ms(void) {
  int ms = 0;
  FILE* file = fopen(getenv("SYNC_MS_FILE"), "r");
  if (file == NULL) return 0;
  if (fscanf(file, "%d", &ms) != 1) ms = 0;
  fclose(file);
  return ms;
}

static int call_slowly(const char* name, int descriptor) {
  for (int waited_ms = 0; waited_ms < delay_ms(); waited_ms += 50) usleep(50 * 1000);
  return ((int (*)(int))dlsym(RTLD_NEXT, name))(descriptor);
}

int fsync(int descriptor) { return call_slowly("fsync", descriptor); }
int fdatasync(int descriptor) { return call_slowly("fdatasync", descriptor); }
"""


class SlowDisks:
    def __init__(self, run, compiler, folder):
        self.folder, self.library = folder, folder / "slow_syncs.so"
        run(compiler, "-shared", "-fPIC", "-xc", "-", "-o", self.library, input=LIBRARY)

    def start(self, nodes, *flags):
        """The log of node N goes to the file logN."""
        for node in nodes.ids:
            variables = {"LD_PRELOAD": str(self.library), "SYNC_MS_FILE": str(self.folder / f"sync_ms{node}")}
            with open(self.folder / f"log{node}", "w") as log:
                nodes.launch(node, [*nodes.command(node), *flags], env={**os.environ, **variables}, stderr=log)

    def set_sync_ms(self, node, sync_ms):
        (self.folder / f"sync_ms{node}").write_text(str(sync_ms))
