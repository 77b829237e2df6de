# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""./grade step on a learner's code. The code is the reference with one mutant applied, or a test that the learner
wrote.
"""

import json
import re
import shlex
import shutil

import pytest
from course_files import ROOT
from scheduler import STEP, view_of
from stepper import stepper

SOURCES = "labs/02-concurrency/src/patina"

# Together these mutants cover weak memory, a spurious wake-up, a timeout, unfair scheduling, a failure in a later call
# of explore(), and long schedules.
MUTANTS = {
    "2a-drop-is-relaxed": "2a.14",
    "2a-looks-again": "2a.01",
    "2a-upgrade-checks-then-acts": "2a.15",
    "2b-if-instead-of-while": "2b.20",
    "2b-spins-then-sleeps-unannounced": "2b.01",
    "2b-timeout-clears-waiters": "2b.32",
    "2b-never-sleeps": "2b.32",
    "2c-announces-relaxed": "2c.01",
    "2c-receiver-polls": "2c.35",
    "2c-timed-send-does-not-wait": "2c.30",
}

OWN_TEST = """
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>
#include <patina/rt/atomic.hpp>
#include <patina/rt/thread.hpp>
#include <cstdlib>

TEST_CASE("2a.my1 Trouble in the second exploration", "[2a.my1]") {
  testkit::explore::explore([] {});
  testkit::explore::explore([] {
    patina::rt::atomic<int> visitors{0};
    patina::rt::thread other([&] {
      if (++visitors == 2) *static_cast<volatile int*>(nullptr) = 1;
    });
    ++visitors;
    other.join();
  });
}

TEST_CASE("2a.my2 A loop and an exit", "[2a.my2]") {
  testkit::explore::explore({.plan = testkit::explore::Plan::random, .executions_max = 0}, [] {
    patina::rt::atomic<int> turn{0};
    patina::rt::thread other([&] {
      for (volatile bool is_early = turn.load() == 0; is_early;) {}
      turn.load();
      turn.load();
      std::_Exit(3);
    });
    turn.store(1);
    other.join();
  });
}
"""


@pytest.fixture
def course(copy_course, run):
    """A copy of the course, in the folder that the site's build also uses, so that the code compiled there is reused.
    """
    run("cmake", "--build", ROOT / "build/grader", "--target", "workshop")
    return copy_course(ROOT / "build/site/course")


@pytest.fixture
def make_mistake(course, run, need):
    def copy_reference(mutant):
        shutil.copytree(course / "solutions", course / "labs", dirs_exist_ok=True)
        patch = (course / f"grader/mutants/02-concurrency/{mutant}.diff").read_text()
        run(need("patch"), "-p1", input=patch.replace("/solutions/", "/labs/"), cwd=course)

    return copy_reference


def words_of_command(report):
    return shlex.split(re.search(r"\./grade step (\S+( '[^']*')?( --\w+ \w+)*)", report)[1])


@pytest.mark.parametrize("mutant", MUTANTS)
def test_the_command_in_a_report_opens_the_failing_step(mutant, course, make_mistake, grade, browse):
    make_mistake(mutant)
    report = grade("run", MUTANTS[mutant], "--base", "labs", course=course, status=1).stdout
    header, *events = map(json.loads, (course / f".grader/capsules/{MUTANTS[mutant]}.jsonl").read_text().splitlines())
    with stepper(*STEP, *words_of_command(report), course=course) as page:
        view = view_of(page)
        shown = browse("scheduler_failure.mjs", page.url)
    assert view["text"] and view["text"] in header["message"] and view["text"] in shown["verdict"]
    assert shown["isGoneAfterUndo"]
    own = [place for place in shown["marked"] if place.startswith(SOURCES)]
    assert own
    broken = {f"{event['file']}:{event['line']}" for event in events if event.get("broken") and event.get("file")}
    assert {place for place in broken if place.startswith(SOURCES)} <= set(own)


def test_each_report_has_the_command_with_the_options_of_its_run(course, make_mistake, grade):
    make_mistake("2a-drop-is-relaxed")
    options = ["--base", "labs", "--seed", "7"]
    words = words_of_command(grade("run", "2a.14", *options, course=course, status=1).stdout)
    assert words[0] == "2a.14" and re.match("(weak|sequential); 0x", words[1]) and words[2:] == options
    capsule = ".grader/capsules/2a.14.jsonl"
    for command in (["show", capsule], ["show", capsule, "--text"], ["replay", capsule]):
        assert words_of_command(grade(*command, course=course, status=None).stdout) == words
    assert "./grade step 2a.14" in (course / ".grader/show/2a.14.html").read_text()


def test_a_schedule_from_before_an_edit_opens_as_far_as_it_fits(course, make_mistake):
    make_mistake("2a-drop-is-relaxed")
    for schedule, notice in [("sequential; 0x1 1x40;", "no-longer-fits"), ("sequential; 0x1;", "no-longer-fails")]:
        with stepper(*STEP, "2a.14", schedule, "--base", "labs", course=course) as page:
            assert json.loads(page.send("/test.json"))["notice"] == f"step.{notice}"
            assert 0 < view_of(page)["played"] < 40 and "edited" not in view_of(page)
    with stepper(*STEP, "2a.14", "--base", "labs", course=course) as page:
        (course / SOURCES / "arc_block.hpp").write_text("// Begun again.\n")
        assert view_of(page)["edited"] == f"{SOURCES}/arc_block.hpp"


def test_the_reference_that_stands_in_for_an_earlier_task_is_not_shown(course):
    lab = json.loads((course / "labs/02-concurrency/lab.json").read_text())
    for file in next(task for task in lab["tasks"] if task["id"] == "2c")["files"]:
        shutil.copy(course / "solutions/02-concurrency" / file, course / "labs/02-concurrency" / file)
    with stepper(*STEP, "2c.01", "--base", "solutions", course=course) as page:
        script, files = "1:sequential:", set()
        while (view := view_of(page, script))["offers"]:
            assert "solutions/" not in json.dumps(view) and "word_" not in [value["name"] for value in view["values"]]
            files |= set(view["sources"])
            script += view["offers"][0]["move"]
    assert view["end"] == "passed" and any(file.startswith(f"{SOURCES}/channel") for file in files)


def test_a_crash_a_hang_and_an_exit_cost_one_click(course):
    folder = course / "labs/02-concurrency/my_tests/2a/explore"
    folder.mkdir(parents=True)
    (folder / "trouble.cpp").write_text(OWN_TEST)
    with stepper(*STEP, "2a.my1", "--base", "labs", course=course) as page:
        assert json.loads(page.send("/setup.json"))["script"] == "2:sequential:ab"
        crashed = view_of(page)
        assert crashed["end"] == "crash" and crashed["culprits"][0]["stack"][0].endswith("trouble.cpp:13")
        assert [(value["name"], value["value"]) for value in crashed["values"]] == [("visitors", "2")]
        assert view_of(page, "1:weak:")["end"] == "passed"
    with stepper(*STEP, "2a.my2", "--base", "labs", course=course) as page:
        hung = view_of(page, "1:sequential:b")
        assert hung["end"] == "livelock" and hung["culprits"][0]["stack"][0].endswith("trouble.cpp:24")
        for script in ("", "a", "ab", "abb"):
            assert view_of(page, f"1:sequential:{script}")["offers"]
        assert "exit code 3" in view_of(page, "1:sequential:abbb")["records"][0]["text"]
        assert view_of(page, "1:sequential:b") == hung
