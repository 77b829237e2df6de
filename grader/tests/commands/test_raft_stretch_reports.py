# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The reports of tasks 3f to 3i show the state that a typical mistake has corrupted."""

import pytest
from course_files import slip

SLIPS = [
    ("3f.18", "membership.hpp", r"peer\.session = .*", "",
     ["node 3 had session 0 before its removal, and has session 0 now", "the sessions are equal"]),
    ("3g.09", "flow.hpp", r"sent\.messages\(\) <", "sent.messages() <=",
     ["inflight_messages_max is 4", "peer 2 has 4 unacknowledged messages"]),
    ("3h.16", "chunked.hpp", r" \|\| answer\.round < out\.round", "",
     ["peer 3 was last sent a piece at tick", "ChunkResponse 3>1 term 5 has 2 bytes of 6 round"]),
    ("3i.11", "lease.hpp", r"round->began_at \+", "state.now +", ["now is tick", "peer 2 has echoed round"]),
]


@pytest.mark.full
@pytest.mark.parametrize("test, file, pattern, replacement, phrases", SLIPS, ids=[each[0] for each in SLIPS])
def test_the_report_shows_the_cause(course, grade, test: str, file: str, pattern: str, replacement: str,
                                    phrases: list[str]) -> None:
    slip(course, test[:2], file, pattern, replacement)
    report = " ".join(grade("run", test, "--base", "solutions", course=course, status=1).stdout.split())
    assert [phrase for phrase in phrases if phrase not in report] == []
