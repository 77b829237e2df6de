# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Writes the data folders that test_operator.py upgrades: old_folders.py PROGRAM old_folders/VERSION.tar.xz

Three nodes hold three regions. They are killed while some rows are in SQLite, and the latest only in the log.
"""

import sys
import tarfile
import tempfile
import time
from pathlib import Path

from real_nodes import Nodes

ROWS = {f"k{number:02}": f"v{number}" * (1 + 10 * number) for number in range(60)}


def write_archive(program, archive, folder):
    with Nodes(program, folder) as nodes:
        nodes.start_all()
        writes = [f"SET {key} {value}" for key, value in ROWS.items()]
        assert all(nodes.ask(1, line) == "OK" for line in ["MSET gone 1 k01 old", *writes[::2], "SPLIT k20"])
        time.sleep(12)  # gives the nodes time to flush these rows to SQLite
        assert all(nodes.ask(2, line) == "OK" for line in ["SPLIT k40", *writes[1::2]])
        assert nodes.ask(3, "DEL gone") == "1"
    with tarfile.open(archive, "w:xz") as packed:
        packed.add(folder, ".")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as temporary:
        write_archive(Path(sys.argv[1]).resolve(), sys.argv[2], Path(temporary))
