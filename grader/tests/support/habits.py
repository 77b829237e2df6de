# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Rewrites the reference with a student's harmless habits: many includes, using-directives, and helper functions whose
names also occur in the tests.
"""

import ctypes
import re

from course_files import ROOT, TASKS

HEADERS = """
    algorithm any array atomic barrier bit bitset cassert cctype cerrno cfloat charconv chrono climits cmath compare
    complex concepts condition_variable csignal cstdio cstdlib cstring ctime deque exception filesystem format
    forward_list fstream functional future iomanip iostream iterator latch limits list locale map memory mutex numbers
    numeric optional queue random ranges ratio regex semaphore set shared_mutex span sstream stack stdexcept string
    thread tuple typeinfo unordered_map unordered_set utility valarray variant vector
""".split()
HABITS = "#pragma once\n#include <patina/my_helpers.hpp>\nusing namespace std;\nusing namespace std::chrono;\n"
NAMESPACES = ["patina", "patina::raft", "patina::mvcc", "patina::cluster"]


def names_in(*patterns):
    """The names of the functions, variables and namespaces that these files declare outside of any class."""
    declaration = re.compile(r"^[\w\[](?:[^=(){\n]*[ &*>])?\b([a-z]\w*)(?:\(| = |\[| ?\{)", re.M)
    return {name for pattern in patterns for file in ROOT.glob(pattern)
            for name in declaration.findall(file.read_text())}


def helper_names():
    """Returns the names that the tests and the testkit declare, and that a learner may also give to a helper. This
    excludes the names that the contracts, libc and C++ itself have taken.
    """
    ours = names_in("labs/*/tests/**/*.cpp", "grader/hidden/**/*.cpp", "grader/testkit/include/**/*.hpp")
    taken = names_in("labs/*/include/**/*.hpp", "labs/*/server/*/*.hpp", "solutions/*/src/**/*.hpp")
    taken |= {"chrono", "cluster", "kv", "mvcc", "raft", "rt", "storage", "store", "testkit", "this_thread"}
    taken |= {"alignas", "decltype", "final", "operator", "requires", "swap", "void"}
    return sorted(name for name in ours - taken if not hasattr(ctypes.CDLL("libm.so.6"), name))


def helpers_header():
    """Returns a header that declares a helper for each of helper_names(). Each global helper takes any arguments and
    has no body, so a test that calls it by mistake does not link.
    """
    names = helper_names()
    lines = ["#pragma once"]
    lines += [f"#if __has_include(<{header}>)\n#include <{header}>\n#endif" for header in HEADERS]
    lines += [f"template <class... Any> void {name}(Any&&...);" for name in names]
    lines.append("struct MyOwn;")
    for namespace in NAMESPACES:
        lines += [f"namespace {namespace} {{", *(f"void {name}(MyOwn&);" for name in names), "}"]
    return "\n".join(lines) + "\n"


def solve_with_habits(course):
    (course / "labs/01-ownership/src/patina/my_helpers.hpp").write_text(helpers_header())
    for task in TASKS.values():
        for file in task["files"]:
            text = (ROOT / "solutions" / task["lab"] / file).read_text()
            (course / "labs" / task["lab"] / file).write_text(text.replace("#pragma once\n", HABITS))
    return course
