# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The report of a typical mistake in 5f to 5j shows the learner's call, and the state that explains the failure."""

from collections.abc import Callable
from pathlib import Path
from subprocess import CompletedProcess

import pytest
from course_files import slip

SLIPS = {
    "5f.22": ("plan_pages.hpp", r"page.next \? page.next : asked.keys.end", "page.next",
              ["next: nullopt)", "with is_done() true"]),
    "5g.08": ("slow_node.hpp", r"stack.back\(\)", "stack.front()", ["main;serve;sort: 60", '"main"']),
    "5g.16": ("slow_node.hpp", r"guilty_function\(node.profile, others\)", '""',
              ["node 12 {main;parse: 50, main;sort: 50}", "find_slow(nodes)"]),
    "5h.24": ("placement.hpp", r"\+\+loads\[node\].replicas, ", "",
              ["replicas  2  2  0  0", "region 1: learner on 3; region 2: learner on 3"]),
    "5i.09": ("zones.hpp", r"target.zone, moved", "source.zone, {}",
              ["node 1, 5 replicas; node 2, 4 replicas", "is_worth_moving(voters {1, 3, 5}, from 1, to 2)"]),
    "5j.02": ("leader_lease.hpp", r"asked \+ leadership", "leadership.now() + leadership",
              ["at 0 ms: ask_others()", "called at 351 ms in term 3, returns true without asking"]),
    "5j.06": ("replica_reads.hpp", r"leader.proposed\(\)", "leader.committed()",
              ["committed() returns 1", "your read_point(at 100) returns: from entry 1 on"]),
}


@pytest.mark.full
@pytest.mark.parametrize("test", SLIPS)
def test_the_report_shows_the_cause(course: Path, grade: Callable[..., CompletedProcess[str]], test: str) -> None:
    file, pattern, replacement, causes = SLIPS[test]
    slip(course, test[:2], file, pattern, replacement)
    report = grade("run", test, "--base", "solutions", course=course, status=1).stdout
    assert [cause for cause in causes if cause not in report] == [], report
