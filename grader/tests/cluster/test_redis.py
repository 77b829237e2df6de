# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Can client programs use `patina` in place of Redis?

Generated commands go to both, and the replies may differ only as docs/redis.md says. Then a first program runs with
redis-py, and with npm's redis and ioredis, all with their default settings. PATINA_PROGRAM=FILE tests that program
instead of the reference. For another seed, run compare.py PROGRAM COMMANDS SEED.
"""

import os
import sys

import pytest
from client_libraries import CLIENTS, SCRIPTS, debians_python, npm_modules
from course_files import ROOT

TARGET = "patina_05_solutions_on_solutions_app_patina"


@pytest.fixture(scope="module")
def script(run, build):
    program = ROOT / (os.environ.get("PATINA_PROGRAM") or build(TARGET) / "bin" / TARGET)
    return lambda name, *words, **options: run(sys.executable, "-B", SCRIPTS / name, program, *words, **options)


@pytest.mark.parametrize("commands", [5_000, pytest.param(100_000, marks=pytest.mark.full)])
def test_replies_are_those_of_redis(run, need, script, commands):
    if " v=7.0." not in run(need("redis-server"), "--version").stdout:
        pytest.skip("the replies are those of Redis 7.0, and this is another version")
    script("compare.py", commands, 1)


def test_debians_redis_py_speaks_resp2(run, need, script):
    script("servers.py", debians_python(run, need), SCRIPTS / "first_program.py")


@pytest.mark.full
def test_current_redis_py(run, script):
    if run(sys.executable, "-m", "pip", "install", "--retries", 1, "--upgrade", "--target", CLIENTS / "python",
           "redis==8.*", status=None).returncode != 0:
        pytest.skip("pip cannot install redis-py 8")
    script("servers.py", sys.executable, SCRIPTS / "first_program.py", env={"PYTHONPATH": CLIENTS / "python"})


@pytest.mark.full
def test_current_npm_clients(run, need, script):
    script("servers.py", "node", SCRIPTS / "first_program.js", env={"NODE_PATH": npm_modules(run, need)})
