# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Each package is used as its platform's documentation says. Only task 1a is tested, as an example."""

import json
import re
import shutil

import pytest
from classroom import BOX, GOOD, write, zip_of


@pytest.fixture
def machine(tmp_path):
    """The root folder of the platform's machine."""
    (tmp_path / "root").mkdir()
    yield tmp_path / "root"
    shutil.rmtree(tmp_path / "root")  # it holds whole builds


@pytest.fixture
def on_platform(root, run, need, machine, tmp_path):
    """Returns a function that runs a shell line in a sandbox, which has this machine's system folders but no user
    files. Its /usr/local has only micromamba, and the grader, which therefore need not be built. So a GCC in
    /usr/local does not count, and the package has to get its toolchain from conda-forge.
    """
    if run(need("bwrap"), "--ro-bind", "/", "/", "true", status=None).returncode != 0:
        pytest.skip("bubblewrap does not start here")
    cache = root / "build/platforms/ccache"
    cache.mkdir(parents=True, exist_ok=True)
    run("cmake", "--install", root / "build/grader", "--prefix", tmp_path / "local")
    (tmp_path / "local/bin").mkdir(exist_ok=True)
    shutil.copy(need("micromamba"), tmp_path / "local/bin")
    system = """--ro-bind /etc /etc --ro-bind /var/lib/dpkg /var/lib/dpkg --dev /dev --tmpfs /tmp --die-with-parent
        --symlink usr/bin /bin --symlink usr/sbin /sbin --symlink usr/lib /lib --symlink usr/lib64 /lib64 --clearenv
        --setenv HOME /root --setenv PATH /usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin --setenv CI true
        --setenv CCACHE_DIR /ccache"""

    def run_line(folder, line, has_sandbox=False, status=0):
        # `has_sandbox` says whether the grader can start its own sandbox on the imitated machine. It can if that
        # machine uses the host's /proc. It cannot if the machine has its own /proc, as a container does.
        proc = "--bind /proc /proc" if has_sandbox else "--unshare-pid --proc /proc"
        return run("bwrap", "--bind", machine, "/", "--ro-bind", "/usr", "/usr", "--bind", tmp_path / "local",
                   "/usr/local", "--bind", cache, "/ccache", *system.split(), *proc.split(), "--chdir", folder,
                   "sh", "-c", "exec 2>&1\n" + line, status=status).stdout

    return run_line


@pytest.fixture
def unpack(grade, run, tmp_path):
    def unpack_package(platform, folder):
        grade("package", platform, "--lab", "01", "--tasks", "1a", "-o", tmp_path / "package")
        folder.mkdir(parents=True, exist_ok=True)
        run("cmake", "-E", "tar", "xf", tmp_path / "package", cwd=folder)
        return folder

    return unpack_package


@pytest.fixture
def check_points(root, labs, mutant, record_property):
    """Returns a function that checks a platform's points: all for the reference, none for the starter, and some for a
    mistake. Its argument `hand_in` submits the text of box.hpp and returns the points.
    """

    def check(hand_in, top=labs["01-ownership"]["tasks"][0]["points"]):
        assert hand_in(GOOD) == top
        assert hand_in((root / "labs" / BOX).read_text()) == 0
        points = hand_in(mutant("assign-leaks"))
        assert 0 < points < top
        record_property("a mistake", f"{points:.2f} of {top}")

    return check


def found_in(file, pattern):
    return re.search(pattern, file.read_text(), re.M)[1]


@pytest.mark.parametrize("platform, limit", [("gradescope", 40), ("autolab", 15)])
def test_minutes_have_a_limit(grade, tmp_path, platform, limit):
    words = ("package", platform, "--lab", "01", "-o", tmp_path / "package", "--minutes")
    assert f"{limit} minutes at most" in grade(*words, limit + 1, status=2).stderr
    grade(*words, limit)


@pytest.mark.full
def test_gradescope(root, machine, on_platform, unpack, check_points):
    top = machine / "autograder"
    shutil.copy(unpack("gradescope", top / "source") / "run_autograder", top)
    on_platform("/autograder", "bash /autograder/source/setup.sh", has_sandbox=True)

    def hand_in(text):
        write(top, {"submission/box.hpp": text, "results/results.json": ""})
        on_platform("/autograder", "/autograder/run_autograder", has_sandbox=True)
        return json.loads((top / "results/results.json").read_text())["score"]

    compiled = top / "source/course/build/judge/build/plain/store/times.log"
    prepared = compiled.read_text()
    hand_in((root / "labs" / BOX).read_text())
    assert compiled.read_text() == prepared, "an untouched task is compiled once, when the machine is set up"
    check_points(hand_in)


@pytest.mark.full
def test_autolab(run, machine, on_platform, unpack, check_points, tmp_path):
    lab, job, course = unpack("autolab", tmp_path) / "patina01", machine / "home/autograde", machine / "opt/patina"
    name = found_in(lab / "patina01.yml", "handin_filename: (.*)")
    assert name.endswith(".zip"), "Autolab warns about another ending than that of ./grade submit"

    def make(text, status=0):
        shutil.rmtree(job, ignore_errors=True)
        write(job, {name: zip_of({"labs/" + BOX: text}), "Makefile": (lab / "autograde-Makefile").read_bytes()})
        shutil.copy(lab / "autograde.tar", job)
        return on_platform("/home/autograde", "make", status=status)

    assert "NOT JUDGED" in make(GOOD, status=2)
    course.mkdir(parents=True)
    run("cmake", "-E", "tar", "xf", lab / "image/course.tar", cwd=course)
    on_platform("/home", found_in(lab / "image/Dockerfile", "^RUN (sh .*) && chown "))
    check_points(lambda text: json.loads(make(text).splitlines()[-1])["scores"]["1a"])
    write(course / "labs/01-ownership/lab.json", "damaged")
    assert "NOT JUDGED" in make(GOOD, status=2)


@pytest.mark.full
def test_github_classroom(run, machine, on_platform, unpack, check_points, tmp_path):
    clone = machine / "home/learner"
    run("git", "clone", unpack("github-classroom", tmp_path) / "patina", clone)

    def hand_in(text):
        write(clone / "labs" / BOX, text)
        step = found_in(clone / ".github/workflows/classroom.yml", "- run: (.*)")
        log = on_platform("/home/learner", step, status=None)  # a run with failing tests reports points too
        points = re.search(r"^::notice title=Autograding complete::Points ([\d.]+)/([\d.]+)", log, re.M)
        assert points, log
        return float(points[1]) / float(points[2])

    check_points(hand_in, 1)


@pytest.mark.full
def test_exercism(labs, machine, on_platform, unpack, check_points):
    runner = (unpack("exercism", machine / "opt") / "patina-test-runner").rename(machine / "opt/test-runner")
    on_platform("/opt/test-runner", found_in(runner / "Dockerfile", "^RUN (sh .*)"))

    def hand_in(text):
        write(machine, {"solution/box.hpp": text, "output/results.json": ""})
        on_platform("/opt/test-runner", "/opt/test-runner/bin/run.sh patina-1a /solution/ /output/")
        report = json.loads((machine / "output/results.json").read_text())
        return sum(test["status"] == "pass" for test in report.get("tests", []))

    tests = labs["01-ownership"]["tests"]
    check_points(hand_in, sum(test["task"] == "1a" and test["visibility"] == "public" for test in tests))
