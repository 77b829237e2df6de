# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Writes the backup that test_backup.py restores: old_backups.py PROGRAM old_backups/VERSION.backup.xz"""

import lzma
import subprocess
import sys
import tempfile
from pathlib import Path

from real_nodes import Nodes

OLD_ROWS = {b"": b"no name", b"\0\r\n\xff": b"", b"l" * 4096: b"\0", b"large": b"v" * (1 << 20),
            **{b"k%d" % number: b"v%d" % (number % 7) for number in range(2500)}}


def write_backup(program, archive, folder):
    with Nodes(program, folder, 1) as nodes:
        nodes.start_all()
        nodes.client(1).fill(OLD_ROWS)
        subprocess.run([program, "backup", folder / "shop", nodes.servers()], check=True)
    archive.write_bytes(lzma.compress((folder / "shop").read_bytes()))


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as temporary:
        write_backup(Path(sys.argv[1]).resolve(), Path(sys.argv[2]), Path(temporary))
