# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Tests the preview of ./grade watch (decision 0083): its verdicts, the events that interrupt it, and the builds that
`watch` starts ahead of time. No test asserts how long anything takes.
"""

import re

import pytest
from course_files import BOX, ROOT, TASKS, TESTS, append, edit, results_of, slip, solve
from watching import PREVIEW, SLOW_TO_COMPILE, Watching, compiled_units, recorded, until

COMPARED = ["1a", "1b", "2b", "2c", "3b", "4c", "4e", "5c"]
# Tasks whose first header contains only functions, like that of 3a. A preview can compile such a header separately.
SPLIT = ["3b", "4c", "4d"]


def verdict_on(screen):
    if found := re.match(r"FAIL \S+ (\w+)", screen):
        return found[1]
    return "PASS" if re.match(r"\S+ passes\.", screen) else "NOT_IMPLEMENTED"


def versions_of(task, run, course, mutants):
    """Puts the starter, the reference and some mutants into the learner's files in turn, and yields each one's name."""
    yield "the starter"
    solve(course, task)
    yield "the reference"
    patches = sorted((ROOT / "grader/mutants" / TASKS[task]["lab"]).glob(f"{task}-*.diff"))
    patches = [patch for patch in patches if {"mode: plain", "verdict: WRONG"} <= set(patch.read_text().splitlines())]
    for patch in patches[::len(patches) // mutants][:mutants]:
        solve(course, task)
        run("patch", "-p2", "--no-backup-if-mismatch", "--input", patch, cwd=course / "labs")
        yield patch.stem


@pytest.mark.parametrize("task, is_sample", [
    ("1a", True), ("3a", True), *(pytest.param(task, False, marks=pytest.mark.full) for task in COMPARED)])
def test_a_preview_has_the_verdict_of_the_whole_run(course, grade, run, task, is_sample):
    deterministic = {test["id"] for test in TESTS if test["flavour"] not in ("threads", "process")}
    plain = [test["id"] for test in TESTS if test["task"] == task and test["flavour"] == "plain"]
    asked = plain if is_sample else [task]
    for version in versions_of(task, run, course, mutants=1 if is_sample else 3):
        results = results_of(grade("run", *asked, "--format", "json", course=course, status=None))
        whole = {test["id"]: test["verdict"] for test in results
                 if test["id"] in deterministic and test["verdict"] != "SKIPPED"}
        if is_sample:
            whole = {test: verdict for verdict, test in {verdict: test for test, verdict in whole.items()}.items()}
        for test, verdict in whole.items():
            with Watching(course, test) as watch:
                screen = watch.screen()
            assert PREVIEW in screen and verdict_on(screen) == verdict, f"{test} on {version}:\n{screen}"


@pytest.mark.parametrize("task", ["3a", *(pytest.param(task, marks=pytest.mark.full) for task in SPLIT)])
def test_an_edit_of_a_body_compiles_only_its_own_header(course, task):
    """The starter fails its tests, so `watch` does not build the next task in the background. The last unit that was
    compiled is therefore the one that the edit caused.
    """
    test = next(test["id"] for test in TESTS if test["task"] == task)
    header = course / "labs" / TASKS[task]["lab"] / TASKS[task]["files"][0]
    with Watching(course, task) as watch:
        watch.screen()
        before = len(compiled_units(course))
        edit(header, r"^  not_implemented", f"  // {before}\n\\g<0>")
        assert test in watch.screen_with(PREVIEW)
        last = compiled_units(course)[-1]
    assert last.split()[1:] == ["edited", f"{task}/{header.stem}.cpp"]


@pytest.mark.full
def test_an_edit_compiles_no_given_code_that_the_test_on_screen_does_not_call(course):
    """Test 4f.01 does not use the store. Other tests of 4f do, and the store includes the learner's latches.hpp."""
    with Watching(course, "4f.01") as watch:
        watch.screen()
        before = len(compiled_units(course))
        append(course / "labs/04-mvcc/src/patina/mvcc/latches.hpp", f"// {before}")
        watch.screen_with(PREVIEW)
        assert [unit.split()[1:] for unit in compiled_units(course)[before:]] == [["edited", "4f/latches.cpp"]]


def test_a_preview_is_not_recorded_and_keys_work_before_the_whole_run_ends(course):
    solve(course, "1a")
    edit(course / "labs" / BOX, r"^  T& leak\(.*\{", r"\g<0> for (volatile int i = 1; i;) {}")
    with Watching(course, "1a") as watch:
        assert watch.screen().startswith("1a.01 passes.")
        watch.press("q")
        assert watch.process.wait() == 0
        assert watch.processes() == {}
    assert "1a.01" not in recorded(course)


def test_after_a_preview_that_passes_comes_the_next_failure(course):
    box = course / "labs" / BOX
    with Watching(course, "1a.01", "1a.02", "1a.11") as watch:
        assert watch.whole_screen().startswith("1a.01 ")
        watch.await_idle()
        right = (ROOT / "solutions" / BOX).read_text()
        box.write_text(right.replace("return Box(raw);", "throw raw;"))
        assert re.match(rf"(?s)FAIL 1a.11 WRONG.*Passing now: 1a.01 1a.02\n{PREVIEW}", watch.screen())
        assert re.match(r"(?s)FAIL 1a.11 WRONG.*2 of 3 tests pass", watch.screen())


def test_the_start_goes_on_to_the_first_failure_too(course):
    slip(course, "1a", "box.hpp", r"return Box\(raw\);", "throw raw;")
    with Watching(course, "1a.01", "1a.02", "1a.11") as watch:
        assert watch.screen().startswith("1a.01 passes.")
        assert re.match(rf"(?s)FAIL 1a.11 WRONG.*{PREVIEW}", watch.screen())


def test_h_shows_the_rule_that_broke(course, run):
    """The key h must show the rule that the mutant really broke, although the manifest lists a different rule for test
    1a.27.
    """
    solve(course, "1a")
    run("patch", "-p2", "--no-backup-if-mismatch", "--input",
        ROOT / "grader/mutants/01-ownership/1a-self-move-forgets-line.diff", cwd=course / "labs")
    with Watching(course, "1a.27") as watch:
        watch.whole_screen()
        watch.press("h")
        assert watch.screen().startswith("In 1a.27, your code broke the rule own.no-use-after-move:")


def test_a_preview_finds_a_second_definition_of_a_given_function(course):
    header = course / "labs/03-raft/src/patina/raft/timer.hpp"
    edit(header, r"^namespace patina::raft \{\n", r"\g<0>inline Proposed refused(Refusal) { return {}; }\n")
    with Watching(course, "3a.01") as watch:
        assert re.match(rf"(?s)FAIL 3a.01 BUILD.*defined\s+twice.*timer\.hpp:\d+.*{PREVIEW}", watch.screen())


def test_an_error_in_a_header_that_the_test_does_not_include_is_shown(course):
    solve(course, "1c")
    with Watching(course, "1c.01") as watch:
        watch.whole_screen()
        append(course / "labs/01-ownership/src/patina/ref_cell.hpp", "retrun 1;")
        assert re.search(rf"(?s)BUILD.*ref_cell\.hpp:\d+.*{PREVIEW}", watch.screen())


def test_a_typo_does_not_move_the_screen_to_another_test(course, run):
    solve(course, "1a")
    run("patch", "-p2", "--no-backup-if-mismatch", "--input",
        ROOT / "grader/mutants/01-ownership/1a-assign-leaks.diff", cwd=course / "labs")
    wrong = (course / "labs" / BOX).read_text()
    with Watching(course, "1a") as watch:
        assert watch.whole_screen().startswith("FAIL 1a.09 WRONG")
        for text, verdict in ((wrong + "retrun 1;\n", "BUILD"), (wrong, "WRONG")):
            (course / "labs" / BOX).write_text(text)
            assert watch.screen().startswith(f"FAIL 1a.09 {verdict}")
            assert watch.screen().startswith(f"FAIL 1a.09 {verdict}")


def test_saves_and_ctrl_c_stop_the_compilers_and_leave_no_wrong_screen(course, grade):
    solve(course, "1a")
    box = course / "labs" / BOX
    right = box.read_text()
    with Watching(course, "1a") as watch:
        assert "1a is done" in watch.whole_screen()
        watch.await_idle()
        box.write_text(right + SLOW_TO_COMPILE)
        stopped = until(watch.compilers)
        for number in range(20):
            box.write_text(f"{right}{SLOW_TO_COMPILE}// {number}\n")
        box.write_text(f"{right}retrun 1;\n")
        assert re.search(rf"(?s)BUILD.*retrun.*{PREVIEW}", watch.screen())
        assert not stopped & set(watch.processes())
        assert re.search(r"(?s)BUILD.*retrun.*0 of \d+ tests pass", watch.screen())
        watch.await_idle()
        box.write_text(right + SLOW_TO_COMPILE)
        until(watch.compilers)
        watch.press("\x03")
        watch.process.wait()
        until(lambda: not watch.processes())
    box.write_text(right + "// Mended.\n")
    grade("run", "1a", course=course)


def test_the_next_task_is_built_ahead_and_other_commands_come_first(course, grade):
    solve(course, "1a")
    rc = course / "labs/01-ownership/src/patina/rc.hpp"
    starter = rc.read_text()
    rc.write_text(starter + SLOW_TO_COMPILE)
    with Watching(course, "1a") as watch:
        assert "Press n for 1b" in watch.whole_screen()
        until(watch.compilers)
        grade("run", "1a", course=course, timeout=120)
        rc.write_text(f"{starter}// {len(compiled_units(course))}\n")
        watch.whole_screen()
        watch.await_idle()
        built = compiled_units(course)
        watch.press("n")
        assert re.search(r"1b: 0 of \d+ tests pass", watch.whole_screen())
        assert compiled_units(course) == built


def test_run_tells_an_error_in_a_header_once_and_at_once(course, grade):
    solve(course, "1a")
    grade("run", "1a", course=course)
    append(course / "labs" / BOX, "retrun 1;")
    before = len(compiled_units(course))
    done = grade("run", "1a", "--jobs", 1, course=course, status=3)
    assert len(re.findall(r"^labs/\S+/box\.hpp:\d+:1: error: .*retrun", done.stderr, re.M)) == 1
    assert len(compiled_units(course)) == before + 1
    done = grade("run", "1a", "--format", "json", course=course, status=3)
    assert {test["verdict"] for test in results_of(done)} == {"BUILD"} and "error" not in done.stderr


def test_a_run_with_nothing_to_build_starts_no_cmake_and_reads_no_other_tests(course, grade, run, need, tmp_path):
    solve(course, "1a")
    trace = tmp_path / "calls"

    def calls_of_a_run():
        run(need("strace"), "-f", "-e", "trace=%file", "-o", trace, ROOT / "build/grader/grader", "run", "1a.01",
            cwd=course)
        return trace.read_text()

    grade("run", "1a.01", course=course)
    calls = until(lambda: "/cmake\", [" not in (text := calls_of_a_run()) and text)
    assert len(calls.splitlines()) < 3000 and not re.search(r"/tests/(1[b-z]|[2-5][a-z])/", calls)
    (course / "grader/testkit/check.cpp").touch()
    assert "/cmake\", [" in calls_of_a_run()
