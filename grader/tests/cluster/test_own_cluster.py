# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Does a cluster run on a learner's own code after just one finished task, if the reference fills in the other tasks?
"""

import functools
import re
import shutil

import pytest
from course_files import TASKS, solve


@pytest.mark.full
def test_a_cluster_runs_after_one_task(grade, copy_course, scratch):
    course = copy_course(scratch("own-cluster"))
    program = course / "build/release/bin/patina_05_labs_on_auto_demo"
    (course / "script").write_text("put k seven\nscan\n")
    demo = functools.partial(grade, "demo", "--tree", "labs", course / "script", course=course, merged=True)

    def append(header, line):
        with open(course / "labs/05-cluster/src/patina/cluster" / header, "a") as file:
            print(line, file=file)

    solve(course, "5b")
    solve(course, "5d")
    append("regions.hpp", 'namespace patina { [[gnu::used]] inline const char mark[] = "written by the learner"; }')
    append("region_map.hpp", "this is not C++")
    output = demo().stdout
    assert "Your code runs for: 5b." in output
    assert "does not compile: 5d." in output
    assert re.search("not done yet: .*3f.*5f", output)
    assert "k = seven" in output
    assert b"written by the learner" in program.read_bytes()

    built_at = program.stat().st_mtime_ns
    append("run_plan.hpp", "// begun")
    assert "Judging" not in demo().stdout, "a task that has not changed is judged again"
    assert program.stat().st_mtime_ns == built_at, "an edit of an undone task builds the program again"

    shutil.rmtree(course / "solutions")  # as in a handout
    refused = demo(status=None)
    assert refused.returncode > 0
    assert re.search(r"still to do: 1e, .*5e\.", refused.stdout)
    assert "no reference" in refused.stdout
    shutil.rmtree(course)


@pytest.mark.full
def test_the_store_runs_on_other_right_solutions_of_labs_01_and_02(root, run, need, grade, copy_course, scratch):
    course = copy_course(scratch("own-types"))
    for task in (task for task in TASKS if task < "3"):
        solve(course, task)
        for alternate in sorted(root.glob(f"grader/alternates/*/{task}-*"))[-1:]:
            if (files := alternate / "src").exists():
                shutil.copytree(files, course / "labs" / TASKS[task]["lab"] / "src", dirs_exist_ok=True)
            if (patch := alternate / "patch.diff").exists():
                run(need("patch"), "-p2", "-d", course / "labs", "-i", patch)
    output = grade("demo", "--tree", "labs", "labs/05-cluster/apps/patina/tour.txt", course=course, merged=True).stdout
    assert "Your code runs for: 1a, 1b, 1c, 1e, 1f, 2a, 2b, 2c, 2f." in output
    assert "weather = rain" in output
    program = (course / "build/release/bin/patina_05_labs_on_auto_demo").read_bytes()
    # Assertions embed the paths of their source files in the program, so these paths show which tree was compiled.
    assert set(re.findall(rb"(labs|solutions)/0[12]-\w+/src/", program)) == {b"labs"}
    symbols = set(re.findall(rb"(?:6patina|NS\d*_)\d+([A-Za-z]+?)I", program))  # the templates in mangled names
    assert {b"Box", b"Rc", b"RefCell", b"Arc", b"Mutex", b"LockedFlavour"} <= symbols
    shutil.rmtree(course)
