# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""./test reports its stages correctly. The real ./test and ctest run a small course whose stages are one line of sh
each.
"""

import os
import re
import shutil

import pytest
from course_files import ROOT, copy_into, edit, write_script

TABLE = "grader/tests/stages/table/all.ini"
STAGES = "".join(f"[{name}]\nruns = {runs}\nalone = yes\ncommand = {command}\n" for name, runs, command in [
    ("build", "quick default", "true"),
    ("checks", "quick default", """sh -c "echo x >>build/runs && echo 'ok    one' && echo 'skipped: a part'\""""),
    ("silent", "default", "sh -c :"),
    ("no-tool", "default", 'sh -c "echo There is no tool. && exit 77"'),
    ("late", "ci", """sh -c "ls build/fixed && echo 'ok    late'"\npackages = its-package unlisted-package"""),
    ("proof", "release", """sh -c "cp build/stages/proof.passed-tests build/left-out && echo 'ok    proof'\""""),
    ("soak", "full", """sh -c "echo 'ok    soak'\""""),
    ("no-match", "never", '"$GRADER_TESTS" "[no-such-tag]"')])
PROJECT = """
cmake_minimum_required(VERSION 4.4)
project(small NONE)
add_custom_target(grader)
include(grader/cmake/stages.cmake)
"""


@pytest.fixture
def course(scratch):
    """A small course. Its fake apt-get only records its arguments."""
    folder = scratch("stages-course")
    copy_into(folder, "test", ".ci", "CMakePresets.json", "grader/cmake", "grader/tests/packages.txt")
    (folder / TABLE).parent.mkdir(parents=True)
    (folder / TABLE).write_text(STAGES)
    (folder / "CMakeLists.txt").write_text(PROJECT)
    (folder / "grader/cmake/packages.txt").write_text("")
    (folder / "grader/tests/packages.txt").write_text("command:no-such-tool|nor-this its-package\n")
    for tool in ("apt-get", "apt-cache", "sudo"):
        write_script(folder / "build/bin" / tool, f'echo "$*" >>"{folder}/build/installed"')
    return folder


@pytest.fixture
def type_line(course, run):
    def typed(line, passes=True):
        done = run("sh", *line.split(), cwd=course, status=None, merged=True, env={
            "PATH": f"{course}/build/bin:{os.environ['PATH']}", "CI": 1,
            "GRADER_TESTS": ROOT / "build/grader/grader_tests"})
        assert (done.returncode == 0) == passes, done.stdout
        return done.stdout

    return typed


def test_only_a_stage_that_reports_a_check_passes(course, type_line):
    printed = type_line("./test")
    for line in ("takes .* minutes on two cores", r"checks \.* +Passed +[0-9.]+ sec", r"silent \.*\*+Skipped",
                 "^  no-tool: There is no tool", "^  checks: a part"):
        assert re.search(line, printed, re.M), printed
    assert not (course / "build/installed").exists()


def test_a_simulation_that_checks_only_rules_counts_as_a_check(course, type_line):
    edit(course / TABLE, "sh -c :", r"""sh -c "echo 'test cases: 1 | 1 passed'" """)
    assert re.search(r"silent \.* +Passed", type_line("./test --stage silent"))


def test_a_stage_uses_the_conda_environment_but_asks_for_no_other(course, run):
    conda = course / "build/.conda"
    write_script(conda / "bin/g++", f'exec "{shutil.which("g++")}" "$@"')
    write_script(conda / "bin/pytest", "")
    (conda / ".complete").write_text(f"{conda}\n")
    edit(course / TABLE, "sh -c :", 'echo "$CXX ${PATINA_INSTALL-unset}"')
    run("./test", "--stage", "silent", cwd=course, env={"PATINA_INSTALL": "conda"})
    assert (course / "build/stages/silent.log").read_text() == f"{conda}/bin/g++ unset\n"


def test_a_tag_that_matches_no_test_fails(type_line):
    assert "0 passed" in type_line("./test --stage no-match", passes=False)


def test_an_unknown_stage_gets_the_list(type_line):
    assert "\n  no-match\n" in type_line("./test --stage nowhere", passes=False)


def test_ci_runs_both_of_its_parts_and_fails_with_either(course, type_line):
    assert re.search(r"late \.*\*+Failed", type_line(".ci/run", passes=False))
    (course / "build/fixed").touch()
    type_line(".ci/run")
    edit(course / TABLE, "sh -c :", "false")
    assert re.search(r"late \.* +Passed", type_line(".ci/run", passes=False))


def passed_stages(printed):
    return re.findall(r"(checks|late|proof|soak) \.* +Passed", printed)


@pytest.mark.parametrize("flag", ["--release", "--full"])
def test_a_long_run_resumes_on_the_same_files(course, type_line, flag):
    def runs():
        return (course / "build/runs").read_text().count("x")

    type_line(f"./test {flag}", passes=False)
    assert "its-package unlisted-package" in (course / "build/installed").read_text()
    (course / "build/fixed").touch()
    printed = type_line(f"./test {flag}")
    assert passed_stages(printed) == ["late"] and "Resuming" in printed and runs() == 1
    type_line(f"./test {flag} --restart")
    assert runs() == 2
    (course / "README.md").write_text("edited")
    type_line(f"./test {flag}")
    assert runs() == 3


def test_each_command_adds_only_its_own_stages(course, type_line):
    (course / "build/fixed").touch()
    assert passed_stages(type_line(".ci/run")) == ["checks", "late"]
    assert passed_stages(type_line("./test --release")) == ["proof"]
    assert (course / "build/left-out").read_text() == "late\none\n"
    assert passed_stages(type_line("./test --full")) == ["soak"]
    assert passed_stages(type_line("./test")) == ["checks"]


def test_a_twin_inherits_from_its_stage_and_starts_at_its_tiers_place(course, run):
    (course / TABLE).write_text(
        "[a]\nruns = ci\ncommand = $short a\nseconds = 1\npackages = p\nall_runs = full\n"
        "[b]\nruns = ci\ncommand = b\npackages = p\nall_runs = release\nall_seconds = 9\nall_packages = q\n"
        "[twins release]\n[c]\nruns = release\ncommand = c\n[twins full]\n")
    printed = run("sh", course / "grader/cmake/stage_table.sh", "runs", "command", "seconds", "packages").stdout
    assert printed.replace("\t", ",").splitlines() == [
        "a,ci,$short a,1,p", "b,ci,b,,p", "b-all,release,b,9,q", "c,release,c,,", "a-all,full,$pytest a,,p"]


def test_a_stage_can_run_another_without_losing_the_others_record(course, type_line):
    (course / "build/fixed").touch()
    edit(course / TABLE, "echo 'ok    soak'",
         "rm build/fixed; ! PATINA_RECORDS=$PWD/build/inner ./test --stage late && echo 'ok    soak'")
    type_line("./test --full")
    assert "build/fixed" in (course / "build/inner/late.log").read_text()
    assert passed_stages(type_line("./test --full")) == []


def test_a_stage_during_which_a_file_was_edited_does_not_count(course, type_line):
    edit(course / TABLE, "echo x >>build/runs", "echo x >>CMakePresets.json.orig")
    type_line("./test")
    assert not (course / "build/stages/checks.passed").exists()


def test_a_test_that_has_passed_in_another_stage_is_left_out(run, tmp_path):
    tests = [f"stages/test_stages.py::test_{name}" for name in ("an_unknown_stage_gets_the_list", "the_progress_line")]
    (tmp_path / "passed").write_text(f"{tests[0]}; seconds: 3\n")
    listed = run("sh", ROOT / "grader/tests/pytest.sh", "--collect-only", *tests,
                 env={"PATINA_PASSED": tmp_path / "passed"}).stdout
    assert re.findall(r"\S+::\S+", listed) == tests[1:]


THREE_TESTS = """
import os, pytest

@pytest.fixture
def fails_afterwards():
    yield
    assert os.path.exists("{course}/build/fixed")

@pytest.fixture(autouse=True)
def noted(request):
    with open("{course}/build/tests-run", "a") as log:
        print(request.node.name, file=log)

def test_green(): pass
def test_red(): assert os.path.exists("{course}/build/fixed")
def test_red_in_teardown(fails_afterwards): pass
"""


def let_pytest_run_the_proof(course, tests):
    copy_into(course, "grader/tests/conftest.py", "grader/tests/pytest.ini")
    (course / "grader/tests/test_proof.py").write_text(tests.format(course=course))
    edit(course / TABLE, "^command = .*proof.*", f'command = env "PATINA_ROOT={ROOT}" '
         f'sh "{ROOT}/grader/tests/pytest.sh" "{course}/grader/tests/test_proof.py"')


def test_a_stage_resumes_after_its_tests_that_have_passed(course, type_line):
    let_pytest_run_the_proof(course, THREE_TESTS)

    def tests_run_by(line, passes=False):
        (course / "build/tests-run").write_text("")
        type_line(line, passes=passes)
        return (course / "build/tests-run").read_text().split()

    red = ["test_red", "test_red_in_teardown"]
    assert tests_run_by("./test --stage proof") == ["test_green", *red]
    assert tests_run_by("./test --release") == red
    assert tests_run_by("./test --stage proof") == ["test_green", *red]
    assert tests_run_by("./test --release --restart") == ["test_green", *red]
    # A new modification time must discard the saved results, because the file may have had other content while the
    # stage ran.
    (course / "CMakeLists.txt").touch()
    assert tests_run_by("./test --release") == ["test_green", *red]
    (course / "build/fixed").touch()
    assert tests_run_by("./test --release", passes=True) == red


A_FAILURE_AND_A_STOP = """
import os, signal

def test_flaky():
    print("what the test printed")
    assert os.path.exists("{course}/build/fixed"), "why it failed"

def test_stopped():
    if not os.path.exists("{course}/build/fixed"):
        os.kill(os.getpid(), signal.SIGKILL)
"""


def test_the_report_of_a_failure_outlasts_a_stop_and_a_green_second_attempt(course, type_line):
    let_pytest_run_the_proof(course, A_FAILURE_AND_A_STOP)
    failures = course / "build/stages/proof.failures"
    type_line("./test --stage proof", passes=False)
    assert (course / "build/stages/proof.progress").read_text() == "test 1 of 2\ntest 2 of 2, 1 failed\n"
    (course / "build/fixed").touch()
    type_line("./test --release")
    assert re.search(r"(?s)test_flaky.*why it failed.*what the test printed", failures.read_text())
    type_line("./test --stage proof")
    assert not failures.exists()


def test_the_progress_line(course, run):
    """A shell function replaces `date`, and advances the clock by ten seconds for each call of patina_progress."""
    records = course / "build/stages"
    records.mkdir()
    for stage, seconds in {"build": 30, "checks": 200, "late": 60}.items():
        edit(course / TABLE, rf"\[{stage}\]", rf"\g<0>\nseconds = {seconds}")
    for name, text in {"build.ended": "", "checks.began": "0\n", "checks.log": "[3/9] Building CXX object\n",
                       "checks.progress": "test 1 of 2\nBuilding 4/40 ... (15 s so far)\n"}.items():
        (records / name).write_text(text)
    script = """for part in bootstrap testing test_progress; do . grader/cmake/$part.sh; done
                date() { echo "$clock"; }
                for clock in 0 10 20 30 40 50; do patina_progress "$(patina_stages_sentence build checks "$1")"; done"""

    def lines(last_stage):
        return run("sh", "-euc", script, "sh", last_stage, cwd=course, env={"PATINA_ROOT": course}).stderr.splitlines()

    assert lines("late") == ["  1 of 3 stages done, about 5 min left; checks: Building 4/40 (20 s so far)",
                             "  1 of 3 stages done, about 4 min left; checks: Building 4/40 (50 s so far)"]
    assert lines("soak")[0] == "  1 of 3 stages done; checks: Building 4/40 (20 s so far)"


@pytest.mark.parametrize("states, minutes", [
    ("a waiting 0, b waiting 0, c waiting 0", 30),
    # Stages a and b have shared the machine for 10 minutes, so each has done only 5 minutes of its work.
    ("a running 600, b running 600, c waiting 0", 20),
    ("a ended 1200, b ended 1200, c running 0", 20),  # Stages a and b ran side by side. Stage c runs alone.
    ("a ended 2400, b ended 2400, c running 0", 40),  # This machine is half as fast.
])
def test_the_time_left_when_stages_run_side_by_side(course, run, states, minutes):
    (course / TABLE).write_text("".join(f"[{stage}]\nseconds = 599\n" for stage in "abc"))
    script = "for part in bootstrap testing test_progress; do . grader/cmake/$part.sh; done; patina_time_left"
    lines = states.replace(", ", "\n").replace(" ", "\t")
    printed = run("sh", "-euc", script, input=lines, cwd=course, env={"PATINA_ROOT": course}).stdout
    assert abs(int(re.search(r"about (\d+) min", printed)[1]) - minutes) <= 1


def test_shards_run_each_stage_once(course, type_line):
    (course / "build/fixed").touch()
    printed = type_line("./test --full --shard 1/2") + type_line("./test --full --shard 2/2")
    assert passed_stages(printed) == ["late", "soak", "checks", "proof"]
