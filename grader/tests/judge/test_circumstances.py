# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A verdict depends only on the learner's file, and not on the state of the machine. These tests use a course whose
path contains spaces and parentheses.
"""

import ctypes
import errno
import os
import platform
import re
import shlex
import shutil
import struct
import time

import pytest
from course_files import BOX, ROOT

SOLUTION = (ROOT / "solutions" / BOX).read_text()
WRONG = SOLUTION.replace("std::swap(pointer_, taken.pointer_);", "pointer_ = std::exchange(taken.pointer_, nullptr);")
GRADER = ROOT / "build/grader/grader"
OWN_TESTS = r"""
#include <testkit/catch.hpp>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <fstream>
#include <future>
#include <thread>

TEST_CASE("writes down what a dangling pointer and an uninitialised variable would see", "[1a.my1]") {
  std::ofstream seen("SEEN", std::ios::app);
  std::uint64_t* volatile freed = new std::uint64_t[2];
  delete[] freed;
  const std::uint64_t key = freed[1];
  seen << std::hex << &seen << ' ' << std::uint32_t(std::uintptr_t(freed)) << ' ' << key << '\n';
  const auto dump = [&](const volatile std::uint64_t* words, int count) {
    for (int i = 0; i < count; ++i) seen << words[i] << ' ';
  };
  dump(freed - 512, 1024);
  dump(reinterpret_cast<const std::uint64_t*>(&seen) - 2048, 2048);
  seen << '\n';
  CHECK(seen.good());
}

TEST_CASE("two threads wait for each other", "[1a.my2]") {
  std::promise<void> never;
  std::thread([&] { never.get_future().wait(); }).join();
}

TEST_CASE("all threads sleep, but one has a deadline", "[1a.my3]") {
  std::promise<void> never;
  std::thread([&] { never.get_future().wait_for(std::chrono::milliseconds(300)); }).join();
  CHECK(true);
}
"""


@pytest.fixture(scope="module")
def copy(copy_course):
    return copy_course(ROOT / "build/circumstances/my course (1)")


@pytest.fixture
def course(copy, run):
    run("rm", "-rf", copy / ".grader")
    (copy / "labs" / BOX).write_text(SOLUTION + "// more, so that there is something to compile\n")
    return copy


def test_submissions_that_are_unpacked_over_each_other_with_old_times(course, grade):
    yesterday = time.time() - 24 * 3600
    for content, status, line in [(SOLUTION.encode(), 0, "ok *1a.09 *PASS"),
                                  (WRONG.encode(), 1, "FAIL *1a.09 *WRONG"),
                                  (f"{SOLUTION}int x\n".encode(), 3, "FAIL *1a.09 *BUILD"),
                                  (SOLUTION.encode("utf-16"), 3, "Save the file as UTF-8")]:
        submission = course.parent / "submission"
        submission.write_bytes(content)
        os.utime(submission, (yesterday, yesterday))
        shutil.move(submission, course / "labs" / BOX)
        assert re.search(line, grade("run", "1a.09", course=course, status=status, merged=True).stdout)


def test_no_home(course, grade):
    assert "PASS" in grade("run", "1a.09", course=course, env={"HOME": os.devnull, "CCACHE_DIR": None}).stdout


def test_no_place_for_records(course, grade):
    (course / ".grader").touch()
    assert "can't add to your progress" in grade("run", "1a.09", course=course, merged=True).stdout
    assert "Ownership" in grade(course=course).stdout


@pytest.mark.parametrize("size", ["16k", "1m"])
def test_a_full_disk(course, run, may_mount, size):
    line = f'mkdir -p build/plain; mount -t tmpfs -o size={size} small build/plain; exec "$0" run 1a.09'
    done = run("unshare", "--mount", "sh", "-euc", line, GRADER, cwd=course, status=70, merged=True)
    assert "The disk is full" in done.stdout


def test_what_must_not_compile(course, grade):
    assert re.search("ok *1a.15 *PASS", grade("run", "1a.15", "1a.16", "--tree", "solutions", course=course).stdout)


def test_a_terminal_without_escapes(course, run, need):
    line = f"{shlex.quote(str(GRADER))} run 1a.09"
    printed = run(need("script"), "-qec", line, os.devnull, cwd=course, env={"TERM": "dumb"}).stdout
    assert "\x1b" not in printed and "1 passed, 1 run" in printed


@pytest.fixture
def seen(course):
    """Adds OWN_TESTS to the course, and returns the file that the first of them writes."""
    file = course.parent / "seen.txt"
    file.unlink(missing_ok=True)
    source = course / "labs/01-ownership/my_tests/1a/circumstances.cpp"
    source.parent.mkdir(parents=True, exist_ok=True)
    source.write_text(OWN_TESTS.replace("SEEN", str(file)))
    yield file
    source.unlink()


def refuse_personality():
    """Installs a seccomp filter that refuses this system call, as Docker's does."""
    load_number, jump_if_equal, answer = 0x20, 0x15, 0x06
    number = {"x86_64": 135, "aarch64": 92}[platform.machine()]
    rules = [(load_number, 0, 0, 0), (jump_if_equal, 0, 1, number), (answer, 0, 0, 0x50000 | errno.EPERM),
             (answer, 0, 0, 0x7fff0000)]
    code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *rule) for rule in rules))
    no_new_privileges, set_seccomp, filter_mode = 38, 22, 2
    prctl = ctypes.CDLL(None).prctl
    assert prctl(no_new_privileges, *map(ctypes.c_long, (1, 0, 0, 0))) == 0
    assert prctl(set_seccomp, filter_mode, struct.pack("HP", len(rules), ctypes.addressof(code))) == 0


def test_freed_and_uninitialised_memory_is_the_same_in_every_run(course, grade, run, seen):
    if platform.machine() != "x86_64" or run("setarch", "-R", "true", status=None).returncode != 0:
        pytest.skip("this machine keeps a random stack canary or random addresses")
    for _ in range(5):
        grade("run", "1a.my1", course=course)
    first, *others = (line.split() for line in seen.read_text().splitlines()[1::2])
    assert others == [first] * 4


def test_stack_and_heap_keep_their_places_where_addresses_cannot_be_fixed(course, grade, seen):
    for _ in range(2):
        grade("run", "1a.my1", course=course, preexec_fn=refuse_personality)
    first, second = seen.read_text().splitlines()[::2]
    assert first == second


def test_a_deadlock_does_not_wait_for_the_time_limit(course, grade, seen):
    report = grade("run", "1a.my2", "1a.my3", "--timeout", 86400, course=course, status=1, timeout=1800).stdout
    assert re.search("1a.my2 +DEADLOCK", report) and re.search("1a.my3 +PASS", report)
