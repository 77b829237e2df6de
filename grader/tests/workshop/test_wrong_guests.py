# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Code that passes the path of lab 03's workshop (its list of tests) also works in the finale.

A "wrong guest" is a faulty version of the functions that guests write: a mutant, or the reference with one statement
left out. All versions are compiled into one handout, and the variable GUEST selects one at run time.
"""

import os
import re
import shutil
from unittest import mock

import pytest
from rooms import ROOT, WORK, FinaleTest, until
from test_paths import REGION

RAFT = "03-raft/src/patina/raft"
FILES = ("election.hpp", "terms.hpp", "timer.hpp", "votes.hpp")
# Matches the statements that may be left out. Declarations and a function's last return stay, or it would not compile.
STATEMENT = re.compile(r"^(?!  return|.*voters.empty) +(?!const |Message |PATINA_)[\w+](?:.*\+\n)?.*;.*\n", re.M)


def bodies_in(course):
    """Maps each stub to the reference's code that replaces it."""
    text = "".join((course / "solutions" / RAFT / file).read_text() for file in FILES)
    return {region[1].replace("// STUB: ", ""): region[2] for region in REGION.finditer(text)}


def wrong_guests(stubs, run, scratch):
    """Yields the name of each wrong guest, and the function bodies that it changes."""
    right = bodies_in(ROOT)
    for stub in stubs:
        for found in STATEMENT.finditer(body := right[stub]):
            yield f"without {found[0].strip()}", {stub: body[:found.start()] + ";\n" + body[found.end():]}
    for diff in sorted(ROOT.glob("grader/mutants/03-raft/3a-*.diff")):
        tree = scratch(f"{WORK.name}/patched")
        shutil.copytree(ROOT / "solutions" / RAFT, tree / "solutions" / RAFT)
        run("patch", "-p1", "-i", diff, cwd=tree)
        changed = {stub: body for stub, body in bodies_in(tree).items() if body != right[stub]}
        if changed and set(changed) <= set(stubs):
            yield diff.stem, changed


def write_guests(folder, run, scratch):
    right = bodies_in(ROOT)
    texts = {file: (folder / "labs" / RAFT / file).read_text() for file in FILES}
    stubs = [stub for stub in right if stub in "".join(texts.values())]
    guests = list(wrong_guests(stubs, run, scratch))
    for file, text in texts.items():
        for stub in stubs:
            cases = "".join(f"if (guest == {number}) return [&] {{\n{bodies[stub]}}}();\n"
                            for number, (_, bodies) in enumerate(guests, 1) if stub in bodies)
            choice = 'static const int guest = std::getenv("GUEST") ? std::atoi(std::getenv("GUEST")) : 0;\n'
            text = text.replace(stub, choice + cases + right[stub])
        (folder / "labs" / RAFT / file).write_text(text)
    return [name for name, _ in guests]


def survives(program):
    """Runs five nodes of this program. Returns whether they replace a partitioned or stopped leader ten times, without
    the referee ejecting a node.
    """
    room = FinaleTest()
    try:
        room.open_room("--program", program, "--tick", 2)
        room.deal(0)
        for fault, repair in [("/cut", "/heal"), ("/stop", "/restart")] * 5:
            leader = until(lambda: room.is_united() and room.leader(), 5)
            assert not any(node["is_stopped"] for node in room.nodes())
            room.host.ask(fault, cluster=0, id=leader["id"])
            until(lambda: room.leader(leader["term"]), 5)
            room.host.ask(repair, cluster=0, id=leader["id"])
        return not any(node["is_stopped"] for node in room.nodes())
    except AssertionError:
        return False
    finally:
        room.doCleanups()


@pytest.mark.full
def test_a_guest_who_passes_the_path_survives_the_finale(grade, run, scratch, labs, record_property):
    folder = scratch(f"{WORK.name}/wrong-guests")
    grade("handout", folder, "--through", "03", "--workshop", "03")
    names = write_guests(folder, run, scratch)
    path = labs["03-raft"]["workshop"]
    grade("run", *path, course=folder)
    tests = sorted(folder.glob("build/plain/bin/*_3a_public_*"))
    node = grade("play", "03", "room-node", "--", "--where", course=folder).stdout.splitlines()[-1]

    def passes():
        tags = ",".join(f"[{test}]" for test in path)
        return all(run("timeout", 20, test, "--abort", tags, cwd=folder, status=None).returncode == 0 for test in tests)

    assert tests and passes() and survives(node)
    with mock.patch.dict(os.environ, GUEST=str(names.index("3a-keeps-old-votes") + 1)):
        assert not survives(node)
    fates = []
    for number, name in enumerate(names, 1):
        with mock.patch.dict(os.environ, GUEST=str(number)):
            if passes():
                fates.append((name, survives(node)))
    record_property("wrong guests", len(names))
    record_property("stopped by the path", len(names) - len(fates))
    assert [name for name, has_survived in fates if not has_survived] == []
