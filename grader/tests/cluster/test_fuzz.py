# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Does a node survive arbitrary input from the network? Each input format has a fuzzer, which runs for a minute.

PATINA_FUZZ_SECONDS changes that time. An input that fails is saved in build/fuzz, and `build/fuzz/NAME FILE` replays
it.
"""

import os
import re

import pytest
from course_files import ROOT

pytestmark = pytest.mark.full
SOURCES = ROOT / "labs/05-cluster/server/tests/fuzz"
WORK = ROOT / "build/fuzz"


@pytest.fixture(scope="module", autouse=True)
def configure(run, need):
    compiler = need("clang++-16", "clang++-22", "clang++-19", "clang++-18", "clang++-17", "clang++")
    if "There are no fuzzers" in run("cmake", "-S", SOURCES, "-B", WORK, f"-DCMAKE_CXX_COMPILER={compiler}").stdout:
        pytest.skip("there is no clang 16 or newer with libFuzzer here (Debian: clang-16, libclang-rt-16-dev)")


@pytest.mark.parametrize("name", sorted(source.stem for source in SOURCES.glob("*.cpp")))
def test_fuzzer_finds_nothing(run, name, record_property):
    run("cmake", "--build", WORK, "--target", name)
    corpus = WORK / f"{name}.corpus"
    corpus.mkdir(exist_ok=True)
    done = run(WORK / name, f"-max_total_time={os.environ.get('PATINA_FUZZ_SECONDS', 60)}", "-timeout=10",
               "-rss_limit_mb=1024", "-print_final_stats=1", f"-artifact_prefix={WORK / name}.", corpus)
    record_property("inputs", re.search(r"number_of_executed_units: *(\d+)", done.stderr)[1])
