# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A result is shown as soon as it is known, and no command waits in silence. No test asserts how long anything takes.
"""

import fcntl
import re
import shutil
import time

import pytest
from course_files import BOX, ROOT, append, edit, results_of, solve
from page_steps import files_after
from watching import PREVIEW, SLOW_TO_COMPILE, Watching, compiled_units, recorded, until


@pytest.fixture
def dear_test(course):
    """Makes the test file box_value.cpp need six given sources that were never compiled. Yields one of them."""
    lab = course / "labs/01-ownership"
    test, header = lab / "tests/1a/box_value.cpp", lab / "include/patina/dear.hpp"
    text = test.read_text()
    header.write_text("#pragma once\n")
    (lab / "given/dear").mkdir(parents=True)
    for number in range(6):
        (lab / f"given/dear/{number}.cpp").write_text(f"#include <patina/dear.hpp>\n// {time.time_ns()}\n")
    edit(test, "^#include <patina/box.hpp>", r"\g<0>\n#include <patina/dear.hpp>")
    yield lab / "given/dear/0.cpp"
    test.write_text(text)
    header.unlink()
    shutil.rmtree(lab / "given")


def break_from_raw(course):
    solve(course, "1a")
    edit(course / "labs" / BOX, r"return Box\(raw\);", f"throw raw;  // {time.time_ns()}: in no cache")


def test_the_save_that_ends_a_step_shows_the_next_stub_in_one_preview(course):
    def write_steps(count):
        for name, text in files_after("1h", count).items():
            (course / "labs/01-ownership" / name).write_text(text)

    with Watching(course, "1h") as watch:
        watch.whole_screen()
        write_steps(1)
        preview, whole = watch.screen(), watch.screen()
    assert PREVIEW in preview and PREVIEW not in whole and "Passing now: 1h.01 1h.02" in preview
    assert preview.split("\n\n")[:2] == whole.split("\n\n")[:2] and "1h.01" not in whole


def test_watch_shows_a_cheap_failure_before_it_builds_what_is_dear(course, dear_test):
    break_from_raw(course)
    append(dear_test, SLOW_TO_COMPILE)
    with Watching(course, "1a.14", "1a.18", "1a.11") as watch:
        assert re.match(rf"(?s)FAIL 1a.11 WRONG.*{PREVIEW}", watch.screen_with("FAIL"))
    assert "1a.11" not in recorded(course)


def test_watch_shows_a_late_crash_before_it_looks_for_the_cause(course):
    """Only a self-assignment crashes. Its test comes so late that the previews do not reach it."""
    solve(course, "1a")
    edit(course / "labs" / BOX, r"if \(this == &other\)", r"\g<0> std::vector<int>()[0] = 1; \g<0>")
    edit(course / "labs" / BOX, "^#include <utility>", r"\g<0>\n#include <vector>")
    with Watching(course, "1a") as watch:
        early, whole = watch.screen_with("FAIL"), watch.whole_screen()
    print(early, whole)
    assert re.match(rf"(?s)FAIL 1a.\d+ CRASH.*{PREVIEW}", early) and "index" not in early
    assert "index" in whole


def test_rounds_give_the_verdicts_of_a_single_build(course, grade, dear_test):
    break_from_raw(course)
    before = len(compiled_units(course))
    printed = grade("run", "1a.01", "1a.11", "1a.14", "--list", course=course, status=1).stdout
    assert any(unit.split()[2:] == ["1a/box_value.cpp"] for unit in compiled_units(course)[before:])
    results = results_of(grade("run", "1a.01", "1a.11", "1a.14", "--format", "json", course=course, status=1))
    assert {test["id"]: test["verdict"] for test in results} == {"1a.01": "PASS", "1a.11": "WRONG", "1a.14": "PASS"}
    assert "FAIL 1a.11 WRONG" in printed and len(re.findall(r"\bPASS\b", printed)) == 2


def test_a_test_links_with_given_code_that_only_other_tests_include(course, grade, dear_test):
    solve(course, "1a")
    append(dear_test, 'extern "C" int dear_number() { return 1; }\n')
    test = course / "labs/01-ownership/tests/1a/box_moves.cpp"
    text = test.read_text()
    append(test, 'extern "C" int dear_number();\nextern const int number = dear_number();\n')
    try:
        grade("run", "1a.09", course=course)
    finally:
        test.write_text(text)


@pytest.mark.full
def test_next_finds_a_small_failure_of_lab_05_without_building_a_cluster(course, grade):
    solve(course, "5i")
    zones = course / "labs/05-cluster/src/patina/cluster/zones.hpp"
    edit(zones, r"^inline .* is_worth_moving\([^{]*\{", r"\g<0> throw 1;")
    before = len(compiled_units(course))
    assert "FAIL 5i." in grade("next", "5i", course=course, status=1).stdout
    assert not re.search("fleet|whole.cpp", "".join(compiled_units(course)[before:]))


def test_watch_looks_for_undefined_behaviour_after_a_broken_rule(course, run, monkeypatch):
    monkeypatch.delenv("PATINA_RECHECK", raising=False)
    solve(course, "1a")
    run("patch", "-p2", "--no-backup-if-mismatch", "--input",
        ROOT / "grader/mutants/01-ownership/1a-self-move-forgets-line.diff", cwd=course / "labs")
    edit(course / "labs" / BOX, r"return Box\(new T", r"std::optional<int> none; *none = 1; \g<0>")
    with Watching(course, "1a.27") as watch:
        assert re.match(r"(?s)FAIL 1a.27 WRONG.*own.no-use-after-move", watch.whole_screen())
        assert watch.screen().startswith("Undefined behaviour at ")


def test_watch_lets_a_second_terminal_build_first(course, grade):
    solve(course, "1a")
    append(course / "labs/01-ownership/src/patina/cell.hpp", SLOW_TO_COMPILE)
    with Watching(course, "1c.01") as watch:
        stopped = until(watch.compilers)
        grade("run", "1a.01", course=course, timeout=120)
        assert not stopped & set(watch.processes())
        until(watch.compilers)


def test_a_command_says_that_it_waits_for_the_build_folder(course):
    (course / "build/plain").mkdir(parents=True, exist_ok=True)
    with (course / "build/plain/grader.lock").open("a") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        with Watching(course, "1a.01") as watch:
            watch.await_text("Waiting for another ./grade")
            fcntl.flock(lock, fcntl.LOCK_UN)
            assert watch.screen().startswith("1a.01 ")


@pytest.mark.full
def test_n_goes_on_to_the_bonus_of_an_evening(grade, scratch):
    evening = scratch("watched-evening") / "evening"
    grade("handout", evening, "--through", "01", "--workshop", "01")
    (evening / "labs" / BOX).write_text((ROOT / "solutions" / BOX).read_text())
    with Watching(evening) as watch:
        assert "Press n to go on with a bonus" in watch.whole_screen()
        watch.press("n")
        assert re.match(r"(?s)todo 1b\.\d+.*Bonus: 0 of", watch.whole_screen())
