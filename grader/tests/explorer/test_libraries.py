# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Debian's concurrency libraries pass under the explorer unchanged, and fail once their synchronization is weakened."""

import re
import shutil
from pathlib import Path

import pytest

pytestmark = pytest.mark.full
INCLUDE = Path("/usr/include")
MOODYCAMEL = "concurrentqueue/moodycamel/concurrentqueue.h"
if not (INCLUDE / MOODYCAMEL).exists():
    MOODYCAMEL = "concurrentqueue/concurrentqueue.h"  # Debian 12

# The key is the macro that selects the library in libraries.cpp. Each value holds a header, the sed expression that
# weakens a copy of it, a pattern that the report must then match, and parts of the source lines that the report marks.
LIBRARIES = {
    "CONCURRENT_QUEUE": (MOODYCAMEL, "/tailIndex.store(newTailIndex/s/release/relaxed/",
                         "^data race", ["T(std::forward<U>(element))", "element = std::move(el)"]),
    "READER_WRITER_QUEUE": ("readerwriterqueue/readerwriterqueue.h",
                            r"/^\t\t\tfence(memory_order_release);/s/release/relaxed/",
                            "^data race", ["new (location) T("]),
    "BLOCKING_QUEUE": ("readerwriterqueue/atomicops.h", "s/while (sem_post(&m_sema) == -1);//",
                       "wait for ever.*atomicops.h:", []),
    "ATOMIC_QUEUE": ("atomic_queue/atomic_queue.h", "s/state.store(STORED, R)/state.store(STORED, X)/",
                     "^data race", ["q_element = std::forward<U>(element)", "std::move(q_element)"]),
    "BOOST_SPSC_QUEUE": ("boost/lockfree/spsc_queue.hpp", "/write_index_.store(new_write_index/s/release/relaxed/",
                         "^data race", ["std::uninitialized_copy(", "std::copy("]),
    "THREAD_POOL": ("thread_pool/thread_pool.hpp", "/is_ready.notify_all();/d",
                    "wait for ever", ["is_ready.wait(lock)"]),
}


@pytest.fixture
def explore(run, program):
    def report_of(name, header, status, copies=""):
        if not (INCLUDE / header).exists():
            pytest.skip(f"{header} is not installed")
        return run(program("library", f"-DLIBRARY={name}", f"-DSCRATCH={copies}"), status=status, merged=True).stdout

    return report_of


@pytest.mark.parametrize("name", LIBRARIES)
def test_a_library_passes_until_it_is_weakened(run, explore, scratch, name):
    header, edit, shown, marked = LIBRARIES[name]
    explore(name, header, 0)
    copies = scratch("explorer-weakened")
    shutil.copytree((INCLUDE / header).parent, (copies / header).parent)
    run("sed", "-i", edit, copies / header)
    weakened = (copies / header).read_bytes()
    assert weakened != (INCLUDE / header).read_bytes()
    report = explore(name, header, 1, copies)
    assert re.search(shown, report, re.M), report
    lines = [weakened.splitlines()[int(number) - 1] for number in re.findall(rf"^>> .*{header}:(\d+)$", report, re.M)]
    for text in marked:
        assert text.encode() in b"\n".join(lines), report


def test_the_deliberate_race_in_boosts_queue_is_found_and_can_be_accepted(explore):
    """Boost's queue may read a node that another thread is already reusing. It then discards the value that it read."""
    assert re.search("^>> .*/usr/include/boost/lockfree/", explore("BOOST_QUEUE", "boost/lockfree/queue.hpp", 1), re.M)
    explore("BOOST_QUEUE_ACCEPTED", "boost/lockfree/queue.hpp", 0)
