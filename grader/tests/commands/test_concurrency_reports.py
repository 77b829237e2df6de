# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""After a typical mistake in a stretch task of lab 02, the report shows the call or the step that went wrong."""

import pytest
from course_files import slip

SLIPS = [
    ("2g.09", "rwlock.hpp", r"^  PATINA_UNSAFE_SEND\(RwLock.*", "", "the two lines at the end of class RwLock"),
    ("2g.16", "lock_order.hpp", r"open\.push_back.*", "", "acquire(a) -> no Inversion"),
    ("2i.05", "deque.hpp", r"->get\(top\)", "->get(top + 1)", "steal() -> item 1"),
    ("2j.02", "epoch.hpp", r"state != pinned_at\(now\)", "false", "the collector makes a deferred call"),
    ("2k.03", "async_mutex.hpp", r"^    release\(\);", "", "third drops its future, which calls give_up()"),
    ("2k.21", "async_mutex.hpp", r"(Waker old;).*\n(.*lock\(mutex_\);)", r"\2 \1",
     "the lock mutex_, which it holds itself"),
    ("2l.02", "reactor.hpp", r"if \(trigger_ == Trigger::level\) would_block", "would_block", "poll read(2 bytes)"),
]


@pytest.mark.full
@pytest.mark.parametrize("test, file, pattern, replacement, cause", SLIPS, ids=[row[0] for row in SLIPS])
def test_the_report_names_the_cause(course, grade, test: str, file: str, pattern: str, replacement: str,
                                    cause: str) -> None:
    slip(course, test[:2], file, pattern, replacement)
    report = grade("run", test, "--base", "solutions", course=course, status=1).stdout
    assert cause in " ".join(report.split())
