# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A report names the learner's line that threw an exception or that has undefined behaviour. The grader searches for
undefined behaviour only after it has given the verdict (decision 0065).
"""

import json
import re
import sqlite3

import pytest
from course_files import BOX, TESTS, edit, slip, solve
from watching import PREVIEW, Watching, until

MAKE = r"return Box\(new T"
READ_EMPTY = "std::optional<int> none; *none = 1;"
TIMES = r"Built in .*\n"
full = pytest.mark.full


@pytest.fixture
def rechecks(monkeypatch):
    monkeypatch.delenv("PATINA_RECHECK", raising=False)


def verdicts_recorded(course):
    with sqlite3.connect(course / ".grader/progress.sqlite3") as progress:
        return set(re.findall(r"'(PASS|WRONG|CRASH|UB)'", "\n".join(progress.iterdump())))


def test_run_names_the_line_below_its_unchanged_report(course, grade, rechecks):
    place = slip(course, "1a", "box.hpp", MAKE, rf"{READ_EMPTY} throw 1; \g<0>")
    plain = grade("run", "1a.01", course=course, status=1, env={"PATINA_RECHECK": 0}).stdout
    capsule = (course / ".grader/capsules/1a.01.jsonl").read_text()
    printed = grade("run", "1a.01", course=course, status=1).stdout
    print(printed)
    report, finding = re.split(TIMES, printed)
    assert re.split(TIMES, plain) == [report, ""]
    assert re.match(rf"(?s)\nUndefined behaviour at \S+{place}\n.*empty std::optional.*none = 1.*--checked", finding)
    assert verdicts_recorded(course) == {"WRONG"}
    assert (course / ".grader/capsules/1a.01.jsonl").read_text() == capsule
    for options in (["--format", "json"], ["--out", course / ".grader/report.txt"]):
        done = grade("run", "1a.01", *options, course=course, status=1)
        assert "optional or a bad index" not in done.stderr and "Undefined" not in done.stdout


def test_run_finds_the_memory_error_behind_a_crash(course, grade, rechecks):
    """After the edit, copying a Borrow does not increment the count of holders. The build without sanitizers then
    crashes later, outside the learner's code.
    """
    slip(course, "1d", "owner.hpp", r"\+\+shared_->holders;  // 64.*", "")
    done = grade("run", "1d", course=course, status=1)
    print(done.stdout, done.stderr)
    report, finding = re.split(TIMES, done.stdout)
    assert " CRASH " in report and "UB" not in verdicts_recorded(course)
    assert re.match(r"(?s)\nUndefined behaviour at \S+owner.hpp:\d+\n.*freed.*--sanitize asan", finding)


@full
def test_watch_finds_the_memory_error_behind_a_crash(course, rechecks):
    code = "int* volatile gone = new int; delete gone; if (*gone = 1)"
    place = slip(course, "1a", "box.hpp", MAKE, rf"{code} __builtin_trap(); \g<0>")
    with Watching(course, "1a.01") as watch:
        assert watch.whole_screen().startswith("FAIL 1a.01 CRASH")
        assert re.match(rf"(?s)Undefined behaviour at \S+{place}\n.*freed.*The compiler warns", watch.screen())
    assert verdicts_recorded(course) == {"CRASH"}


@pytest.mark.parametrize("code, options, last_line", [
    ("throw 1;", ["--seed", "2"], "To check: ./grade run 1a.01 --sanitize asan --seed 2"),
    ("throw 1;", ["--sanitize", "asan"], "The library assertions found nothing in your code."),
    ("abort();", [], "AddressSanitizer found no memory error in your code."),
], ids=["wrong", "wrong under the sanitizer", "crash"])
def test_a_search_without_a_result_ends_with_the_check_that_is_left(course, grade, rechecks, code, options, last_line):
    slip(course, "1a", "box.hpp", MAKE, rf"{code} \g<0>")
    assert grade("run", "1a.01", *options, course=course, status=1).stderr.endswith(f"{last_line}\n")


def test_run_searches_no_further_after_a_crash_that_the_library_explains(course, grade, rechecks):
    slip(course, "1a", "box.hpp", MAKE, rf"{READ_EMPTY} __builtin_trap(); \g<0>")
    done = grade("run", "1a.01", course=course, status=1)
    assert "empty std::optional" in done.stdout and "Looking for" not in done.stderr


@pytest.mark.parametrize("null", ["*std::unique_ptr<int>()", "*std::shared_ptr<int>()", "std::unique_ptr<int[]>()[0]"])
def test_a_null_smart_pointer_is_called_null(course, grade, null):
    slip(course, "1a", "box.hpp", MAKE, rf"{null} = 1; \g<0>")
    assert "holds a null pointer" in grade("run", "1a.01", course=course, status=1).stdout


def test_an_assertion_that_blames_no_line_shows_its_callers(course, grade):
    place = slip(course, "1a", "box.hpp", r"other\.take\(where\)", "take(where)")
    assert re.search(rf"#\d Box::Box at \S+{place}\n", grade("run", "1a.07", course=course, status=1).stdout)


def test_a_crash_in_a_library_is_not_explained_by_its_frames(course, grade):
    code = "std::thread(std::fclose, nullptr).join();"
    slip(course, "1a", "box.hpp", MAKE, rf"{code} \g<0>")
    edit(course / "labs" / BOX, "^#include <utility>", r"\g<0>\n#include <thread>")
    assert "It crashed outside your code" in grade("run", "1a.01", course=course, status=1).stdout


def test_run_searches_no_further_after_an_assertion(course, grade, rechecks):
    slip(course, "1a", "box.hpp", MAKE, r'PATINA_ASSERT(false, "planted"); \g<0>')
    done = grade("run", "1a.01", course=course, status=1)
    assert "planted" in done.stdout and "Looking for" not in done.stderr


def test_run_searches_no_further_after_a_schedule_of_the_explorer(course, grade, run, need, rechecks):
    solve(course, "2a")
    mutant = course / "grader/mutants/02-concurrency/2a-clone-loads-then-stores.diff"
    run(need("patch"), "-p2", "-d", course / "labs", "-i", mutant)
    done = grade("run", "2a.32", course=course, status=1)
    assert " WRONG " in done.stdout and "Looking for" not in done.stderr and "None found" not in done.stderr


def test_a_stub_ends_its_test_although_the_code_tries_again_for_ever(course, grade):
    retry = r'for (;;) try { not_implemented("1a", "the rest"); } catch (...) { puts("caught"); } \g<0>'
    slip(course, "1a", "box.hpp", MAKE, retry)
    report = json.loads(grade("run", "1a.01", "--format", "json", course=course, status=1).stdout)
    [test] = report["labs"][0]["tasks"][0]["tests"]
    assert test["verdict"] == "NOT_IMPLEMENTED" and "caught" not in json.dumps(test)


def test_watch_shows_the_verdict_first_and_then_the_line(course, rechecks):
    place = slip(course, "1a", "box.hpp", MAKE, rf"{READ_EMPTY} throw 1; \g<0>")
    with Watching(course, "1a.01") as watch:
        assert watch.whole_screen().startswith("FAIL 1a.01 WRONG")
        assert re.match(rf"(?s)Undefined behaviour at \S+{place}\n.*why 1a.01 fails.*0 of 1 tests", watch.screen())
        assert verdicts_recorded(course) == {"WRONG"}
        edit(course / "labs" / BOX, " throw 1;", "")
        assert re.match(rf"(?s)1a.01 passes.*{PREVIEW}", watch.screen())
        assert "Undefined" not in watch.screen()
        assert re.match(rf"(?s)Undefined behaviour at \S+{place}\n.*passes only by luck", watch.screen())
    assert not verdicts_recorded(course) & {"CRASH", "UB"}


@full
def test_a_task_that_passes_by_luck(course, grade, rechecks):
    place = slip(course, "4d", "status.hpp", r"!lock \|\| (lock->start != request.start\) return \{\};)", r"\1")
    assert "./grade run 4d --checked --sanitize asan" in grade("run", "4d", course=course).stderr
    with Watching(course, "4d") as watch:
        assert "4d is done" in watch.whole_screen()
        screen = watch.screen()
    print(screen)
    assert re.match(rf"(?s)Undefined behaviour at \S+{place}\n.*empty std::optional.*4d is done", screen)
    assert re.search(rf"Undefined behaviour at \S+{place}\n", grade("run", "4d", "--checked", course=course).stdout)


@full
def test_idle_watch_goes_on_with_the_sanitizer_and_a_save_ends_it(course, rechecks):
    code = "int* volatile gone = new int; delete gone; if (*gone != 1) throw 1;"
    place = slip(course, "1a", "box.hpp", MAKE, rf"{code} \g<0>")
    box = course / "labs" / BOX
    with Watching(course, "1a.01") as watch:
        watch.whole_screen()
        until(lambda: (course / "build/asan").exists() and watch.compilers())
        box.write_text(f"{box.read_text()}// Saved.\n")
        assert PREVIEW in watch.screen()
        assert watch.screen().startswith("FAIL 1a.01 WRONG")
        screen = watch.screen()
    print(screen)
    assert re.match(rf"(?s)Undefined behaviour at \S+{place}\n.*freed.*run 1a.01 --sanitize asan", screen)
    assert verdicts_recorded(course) == {"WRONG"}


@pytest.mark.parametrize("task, flavour, file, pattern", [
    ("1a", "plain", "box.hpp", MAKE),
    pytest.param("2a", "explore", "arc.hpp", r"return Arc\(new", marks=full),
    pytest.param("3a", "sim", "election.hpp", r"(?<=inline void become_leader\(State& state\) \{)", marks=full)])
def test_an_exception_names_the_line_that_threw_it(course, grade, task, flavour, file, pattern):
    """The standard library throws. While the stack unwinds, a destructor throws and catches a second exception."""
    code = "struct Late { ~Late() { try { throw 1; } catch (int) {} } } late; (void)std::string().substr(1);"
    place = slip(course, task, file, pattern, rf"{code} \g<0>")
    test = next(test["id"] for test in TESTS if (test["task"], test["flavour"]) == (task, flavour))
    printed = grade("run", test, course=course, status=1).stdout
    print(printed)
    assert re.search(rf"(?s)basic_string::substr.*where +\S+{place}\n", printed) and "~Late" not in printed


def test_show_promises_no_drawing_of_a_test_without_one(course, grade):
    slip(course, "1a", "box.hpp", MAKE, r'PATINA_ASSERT(false, "the Box is full"); \g<0>')
    assert "./grade show" not in grade("run", "1a.01", course=course, status=1).stdout
    capsule = course / ".grader/capsules/1a.01.jsonl"
    assert "nothing to draw" in grade("show", capsule, course=course).stdout
    shown = grade("show", capsule, "--all", course=course)
    assert "not a simulated test" in shown.stderr
    assert re.search("failed here: .*not true: the Box is full", shown.stdout)


@full
@pytest.mark.parametrize("program, script, answer", [
    ("kv", "lock apple 7 pear 8\n", "locked by"), ("script", "prewrite 4 a=x; commit 4@6 a; get 8 a", "committed")])
def test_a_program_of_lab_04_fills_in_skipped_tasks(course, grade, tmp_path, program, script, answer):
    solve(course, "4c")
    file = tmp_path / "script.txt"
    file.write_text(script)
    done = grade("play", "04", program, file if program == "kv" else script, course=course)
    print(done.stdout)
    assert "not done yet: 4a, 4b, 4d" in done.stderr
    assert answer in done.stdout and "not done yet" not in done.stdout
    overlay = course / "build/plain/overlay/04-mvcc" / program / "patina/mvcc"
    assert "/labs/" in (overlay / "prewrite.hpp").read_text() and "/solutions/" in (overlay / "read.hpp").read_text()
