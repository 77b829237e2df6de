"""In labs 03 to 05, the report of a wrong answer shows the state that the failed check examined (decision 0088)."""

import re

import pytest
from course_files import results_of, slip

pytestmark = pytest.mark.full
COPIED_PEER = ("3b", "replication.hpp", r"(?<=void on_agreed\(State& state, )Peer& peer", "Peer peer")


@pytest.mark.parametrize("test, mistake, state", [
    ("3b.16", COPIED_PEER, r"peer 2: match_index 0, next_index .*gets AppendResponse 2>1 [^\n]*\n[^\n]*no change of"),
    ("3b.16", ("3b", "replication.hpp", r"void on_agreed\(.*\{", r'\g<0> PATINA_ASSERT(false, "no");'),
     r"node 1: leader .*gets AppendResponse 2>1 [^\n]*\n[^\n]*has not returned"),
    ("3b.16", ("3b", "replication.hpp", r"void on_agreed\(.*\{", r"\g<0> throw 1;"),
     r"node 1: leader .*gets AppendResponse 2>1 [^\n]*\n[^\n]*has not returned"),
    ("4a.12", ("4a", "record.hpp", r"while \(!reader.is_at_end", "if (!reader.is_at_end"),
     r'decode_record\("[^\n]*\*299\}"\)\s[^\n]*returns rollback 2'),
    ("4c.02", ("4c", "prewrite.hpp", r"encode_version\(mutation.key, start\)", "encode_key(mutation.key)"),
     r'\+ data row under encode_key\("a"\)'),
])
def test_a_failure_shows_its_state(course, grade, test, mistake, state):
    slip(course, *mistake)
    for verb, status in [(["run"], 1), (["show", "--text"], 0)]:
        printed = grade(*verb, test, "--base", "solutions", course=course, status=status).stdout
        print(printed)
        assert re.search(rf"(?s)In detail.*{state}", printed)


def test_a_hidden_test_shows_none(course, grade):
    slip(course, *COPIED_PEER)
    done = grade("run", "3b.h03", "--base", "solutions", "--format", "json", course=course, status=1)
    assert [result["failure"]["detail"] for result in results_of(done)] == [None]
