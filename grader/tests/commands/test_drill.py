# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Tests ./grade drill, which runs a learner's own tests against the mutants. The examples come from the book's page."""

import re
import shutil
import signal
import subprocess
import time

import pytest
from course_files import BOX, ROOT, TASKS, append, commands_of, without_progress

PAGE = "docs/book/writing-tests.md"
CORE = [name for name, task in TASKS.items() if task["kind"] == "core"]
INCLUDES = "#include <testkit/catch.hpp>\n#include <patina/box.hpp>\nusing patina::Box;\n"


def folder_of(course, task):
    return course / "labs" / TASKS[task]["lab"] / "my_tests" / task


def save(course, name, text):
    file = folder_of(course, "1a") / name
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(INCLUDES + text)


def add_examples(course, task):
    for block in re.findall(r"```cpp\n(.*?)```", (ROOT / PAGE).read_text(), re.S):
        if f'"[{task}.my' in block:
            append(folder_of(course, task) / ("explore/first.cpp" if "explore::" in block else "first.cpp"), block)


def mutants_of(task):
    return [path.read_text() for path in ROOT.glob(f"grader/mutants/*/{task}-*.diff")]


def caught_in(printed, task):
    """Returns how many mutants the drill reports as caught. Checks that each mutant was either tried or left out."""
    caught, known = map(int, re.search(rf"{task}: your tests catch (\d+) of (\d+) known bugs", printed).groups())
    left_out = re.search(r"Left out: (\d+)", printed)
    assert known + int(left_out[1] if left_out else 0) == len(mutants_of(task))
    return caught


def assert_hides_reference(printed):
    source = (ROOT / "solutions" / BOX).read_text()
    lines = [line.strip() for line in source.splitlines()] + re.findall(r'"([^"\n]* [^"\n]*)"', source)
    assert [line for line in lines if len(line) > 15 and line in printed] == []
    assert "solutions/" not in printed


def test_the_page_on_1a(course, grade):
    sources = {file: file.stat().st_mtime_ns for file in course.glob("labs/*/src/**/*")}
    for shown in commands_of(PAGE, "first drill").split("$ ./grade drill 1a\n")[1:]:
        printed = grade("drill", "1a", course=course).stdout
        assert printed.startswith(shown.removesuffix("...\n"))
    add_examples(course, "1a")
    reports = [grade("drill", "1a", "--reveal", course=course).stdout]
    compiled = (course / "build/plain/store/times.log").read_text()
    reports.append(grade("drill", "1a", "--reveal", course=course).stdout)
    assert (course / "build/plain/store/times.log").read_text() == compiled
    assert caught_in(reports[0], "1a") == caught_in(reports[1], "1a") > caught_in(printed, "1a") > 0
    sentences = {re.search(r"This bug got through: (.*)", report)[1] for report in reports}
    assert len(sentences) == 2 and all(f"what: {one}\n" in "".join(mutants_of("1a")) for one in sentences)
    assert sources == {file: file.stat().st_mtime_ns for file in course.glob("labs/*/src/**/*")}
    assert not (course / ".grader/progress.sqlite3").exists()


def test_a_test_that_fails_on_the_reference_does_not_count(course, grade):
    save(course, "runs.cpp", """
        void use_after_move() { auto a = Box<int>::make(1); auto b = std::move(a); *a = 2; }
        TEST_CASE("wrong", "[1a.my-wrong]") { CHECK(*Box<int>::make(7) == 8); }
        TEST_CASE("asserts", "[1a.my-asserts]") { use_after_move(); }
        TEST_CASE("quotes", "[1a.my-quotes]") { CHECK(testkit::death_of(use_after_move).says("no such words")); }
        TEST_CASE("crashes", "[1a.my-crashes]") { std::abort(); }
        TEST_CASE("empty", "[1a.my-empty]") {}
        TEST_CASE("only a warning", "[1a.my-blind]") { int unused; CHECK(true); }""")
    save(course, "types.cpp", 'TEST_CASE("type", "[1a.my-type]") { Box<int[3]>::make(); }')
    printed = grade("drill", "1a", course=course, status=3, merged=True).stdout
    assert dict(re.findall(r"1a.my-(\w+) does not count: .* with (\w+)\.", printed)) == {
        "wrong": "WRONG", "asserts": "WRONG", "quotes": "WRONG", "crashes": "CRASH", "empty": "WRONG"}
    assert "my_tests/1a/runs.cpp:6\n" in printed and "actual:   7" in printed
    assert "my_tests/1a/types.cpp:4\n" in printed and "The error is inside the reference" in printed
    assert caught_in(printed, "1a") == 0
    assert_hides_reference(printed)


def test_what_cannot_be_drilled_is_explained(course, grade):
    assert "1a" in grade("drill", "1z", course=course, status=2).stderr
    assert "its work is data" in grade("drill", "3j", course=course, status=2).stderr
    assert "needs git" in grade("drill", "1a", course=course, env={"PATH": "/nowhere"}, status=70).stderr
    assert "labs/01-ownership/tests/1g/" in grade("drill", "1g", course=course).stdout
    save(course, "first.cpp", "// Nothing yet.")
    assert "has no TEST_CASE" in grade("drill", "1a", course=course).stdout
    assert "没有 TEST_CASE" in grade("drill", "1a", "--lang", "zh", course=course).stdout
    assert (folder_of(course, "1a") / "first.cpp").read_text().endswith("// Nothing yet.")
    save(course, "other.cpp", 'TEST_CASE("of another task", "[1b.my1]") {}')
    assert "other.cpp:4: This test needs" in grade("drill", "1a", course=course, status=2).stderr
    assert "3a\t" in grade("--complete=drill 3", course=course).stdout


@pytest.mark.parametrize("absent", ["solutions", "grader/mutants"])
def test_a_handout_has_no_drill(course, grade, tmp_path, absent):
    shutil.move(course / absent, tmp_path / "absent")
    try:
        assert "no known bugs of 1a" in grade("drill", "1a", course=course, status=2).stderr
    finally:
        shutil.move(tmp_path / "absent", course / absent)
    assert not folder_of(course, "1a").exists()


def test_each_core_task_has_first_tests():
    assert {path.stem for path in ROOT.glob("grader/drills/**/*.cpp")} == set(CORE)


@pytest.mark.full
def test_a_loop_and_a_typo_leave_nothing_to_count(course, grade):
    save(course, "loop.cpp", 'TEST_CASE("loop", "[1a.my1]") { for (volatile bool on = true; on;) Box<int>::make(1); }')
    save(course, "typo.cpp", 'TEST_CASE("typo", "[1a.my2]") { nothing(); }')
    printed = grade("drill", "1a", course=course, status=3, merged=True).stdout
    assert "with TIMEOUT" in printed and re.search(r"nothing.* declared|undeclared .*nothing", printed)
    assert "None of your tests of 1a counts" in printed
    assert_hides_reference(printed)


@pytest.mark.full
def test_a_type_that_one_mutant_rejects_costs_only_time(course, grade):
    save(course, "lvalue.cpp", """
        struct Counter { explicit Counter(int& count) { ++count; } };
        TEST_CASE("an lvalue", "[1a.my1]") { int count = 0; Box<Counter>::make(count); CHECK(count == 1); }""")
    printed = grade("drill", "1a", course=course).stdout
    assert "built them one by one" in printed and 0 < caught_in(printed, "1a") < 4


@pytest.mark.full
def test_a_drill_goes_on_after_ctrl_c(course, grade):
    grade("drill", "1a", course=course)
    whole = grade("drill", "1a", course=course).stdout
    for seconds in (0.2, 1, 3):
        append(folder_of(course, "1a") / "first.cpp", f"// Edited at {time.time()}.")
        with subprocess.Popen([ROOT / "build/grader/grader", "drill", "1a"], cwd=course) as drill:
            time.sleep(seconds)
            drill.send_signal(signal.SIGINT)
    assert grade("drill", "1a", course=course).stdout == whole


@pytest.mark.full
@pytest.mark.parametrize("task", CORE)
def test_the_first_tests_of_a_core_task_count(course, grade, record_property, task):
    assert "a file of tests to begin with" in grade("drill", task, course=course).stdout
    printed = without_progress(grade("drill", task, course=course, merged=True).stdout)
    assert printed.startswith(f"{task}: your tests catch")
    caught = caught_in(printed, task)
    assert caught > 0
    record_property("caught", caught)


@pytest.mark.full
@pytest.mark.parametrize("task", ["2b", "3a"])
def test_the_examples_of_the_page_catch_more(course, grade, task):
    grade("drill", task, course=course)
    before = caught_in(grade("drill", task, course=course).stdout, task)
    add_examples(course, task)
    assert caught_in(grade("drill", task, course=course).stdout, task) > before
