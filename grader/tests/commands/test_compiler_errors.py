# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""For typical compiler errors in the stretch tasks, the report says what to do, and names the learner's line."""

import re

import pytest
from course_files import slip

full = pytest.mark.full
NAMESPACE = r"(?m)^namespace patina::raft \{$"


@pytest.mark.parametrize("test, file, pattern, replacement, advice", [
    ("1h.04", "rc_cyclic.hpp", r"value\.\*member", "(*whole).*member", "The type in the angle brackets is const"),
    ("1h.10", "ref_split.hpp", r"std::move\(other\)\};", "other};", "Write std::move(...) around each"),
    ("3f.01", "membership.hpp", NAMESPACE, r"\g<0> inline Proposed no() { return refused(Refusal::busy); }",
     "<patina/raft/raft.hpp> defines it only after it has included your file"),
    pytest.param("3f.01", "membership.hpp", NAMESPACE, r"\g<0> inline Proposed refused(Refusal) { return {}; }",
                 "Rename your own definition", marks=full),
], ids=["const inside", "no move in braces", "given function", "given name"])
def test_the_error_says_what_to_do(course, grade, test, file, pattern, replacement, advice):
    place = slip(course, test[:2], file, pattern, replacement)
    printed = " ".join(grade("run", test, course=course, status=3).stdout.split())
    assert advice in printed and re.search(rf"where \S+{place} ", printed), printed


def test_an_error_that_stops_only_some_tests_says_what_to_do(course, grade):
    """With `auto` in place of `auto&`, the learner's code copies the second half of the split value. The mistake
    compiles unless that half is const, so only some of the tests fail to build.
    """
    slip(course, "1h", "ref_split.hpp", r"auto& second = ", "auto second = ")
    done = grade("run", "1h.07", "1h.17", course=course, status=None)
    print(done.stdout, done.stderr)
    assert re.search(r"FAIL 1h.07 (WRONG|CRASH)", done.stdout)
    assert re.search(r"fails too, at \S+ref_split.hpp:\d+\n.*\n.*write auto& to refer to the original", done.stdout)
    assert re.search("error: could not convert this value from", done.stderr)


def test_an_error_under_the_title_of_another_test_names_the_test_that_met_it(course, grade):
    slip(course, "1a", "box.hpp", r"(  T\* operator->\(\) \{\n(?:.*//.*\n)*    return )", r"\1*")
    assert "the test 1a.03 uses this code" in grade("run", "1a.01", course=course, status=3).stdout
    assert "uses this code" not in grade("run", "1a.03", course=course, status=3).stdout
