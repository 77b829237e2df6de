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


def from_conda_forge(run, need, package, program):
    if not program.exists() and run(need("micromamba"), "create", "--yes", "--prefix", program.parents[1],
                                    "--override-channels", "--channel", "conda-forge", package,
                                    status=None).returncode != 0:
        pytest.skip(f"micromamba cannot install {package}")
    return program


def conda_forges_python(run, need):
    return from_conda_forge(run, need, "redis-py=7", CLIENTS / "conda/bin/python")


def go_module(run, need, folder):
    """Makes the folder a Go module that requires go-redis, and returns the program `go`. Debian 12's is too old."""
    go = from_conda_forge(run, need, "go-nocgo>=1.24", CLIENTS / "go/bin/go")
    run(go, "mod", "init", "transfers", cwd=folder)
    if run(go, "get", "github.com/redis/go-redis/v9@v9.22.0", cwd=folder, status=None).returncode != 0:
        pytest.skip("go cannot install go-redis 9")
    return go


def npm_modules(run, need):
    """Returns the folder with the npm packages ioredis and redis (node-redis)."""
    if run(need("npm"), "install", "--prefix", CLIENTS, "--ignore-scripts", "--no-audit", "--prefer-offline",
           "redis@6", "ioredis@6", status=None).returncode != 0:
        pytest.skip("npm cannot install redis and ioredis")
    return CLIENTS / "node_modules"
