# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Installs Redis' client libraries under build/. Each function skips the test where that is impossible."""

import pytest
from course_files import ROOT

CLIENTS = ROOT / "build/redis-clients"
SCRIPTS = ROOT / "labs/05-cluster/server/tests/redis"


def debians_python(run, need):
    python = need("/usr/bin/python3")
    if run(python, "-c", "import redis", status=None).returncode != 0:
        pytest.skip("there is no redis-py here (Debian: python3-redis)")
    return python


def conda_forges_python(run, need):
    python = CLIENTS / "conda/bin/python"
    if not python.exists() and run(need("micromamba"), "create", "--yes", "--prefix", CLIENTS / "conda",
                                   "--override-channels", "--channel", "conda-forge", "redis-py=7",
                                   status=None).returncode != 0:
        pytest.skip("micromamba cannot install redis-py 7")
    return python


def npm_modules(run, need):
    """Returns the folder with the npm packages ioredis, redis (node-redis 6) and redis-4 (node-redis 4)."""
    if int(run(need("node"), "-p", "parseInt(process.versions.node)").stdout) < 20:
        pytest.skip("npm's redis and ioredis need Node.js 20")
    if run(need("npm"), "install", "--prefix", CLIENTS, "--ignore-scripts", "--no-audit", "--prefer-offline",
           "redis@6", "ioredis@6", "redis-4@npm:redis@4", status=None).returncode != 0:
        pytest.skip("npm cannot install redis and ioredis")
    return CLIENTS / "node_modules"
