# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Does a program that was written against a release still build, and mean the same?

The interface of each release is read from its commit (interface.py), and compared with today's.
"""

import collections
import functools
import hashlib
import json
import os
import re
from pathlib import Path

import pytest
from releases import LATEST, RELEASES, WITH_OWN_TESTS, commit_of, parameters_of

HERE = Path(__file__).parent
# These releases promised that all of the server's headers are stable. Later releases promise this only for the headers
# that their library.md names.
WHOLE_SERVER = ("0.1.0", "0.2.0")
PYTHON = "/usr/bin/python3"  # this Python finds the distribution's bindings for libclang
LIBRARIES = [f"patina_{lab}_solutions_on_solutions_given" for lab in ("04", "05")]
LIBRARIES.append("patina_05_solutions_on_solutions_given_core")
FOLDERS = ["labs/*/include", "solutions/*/src", "labs/05-cluster", "grader/testkit/include", "build/plain/moved"]
# These headers declare names that other fixture headers declare too, so they cannot be compiled with those.
CLASHING = ("testkit/cluster/stage.hpp", "testkit/cluster/scripted_node.hpp")
# Each part is one translation unit. The headers of 0.1.0 to 0.3.0 do not compile as a single one.
PARTS = {
    "foundations": ["labs/0[123]*/include/**/*.hpp", "solutions/0[123]*/src/**/*.hpp"],
    "database": ["labs/0[45]*/include/**/*.hpp", "solutions/0[45]*/src/**/*.hpp", "labs/*/server/*/*.hpp",
                 "build/plain/moved/**/*.hpp"],
    "testkit": [f"grader/testkit/include/testkit/{name}.hpp" for name in ("explore", "history", "sim", "check/*")],
    "fixtures": ["grader/testkit/include/testkit/catch.hpp", "grader/testkit/include/**/*.hpp"],
    **{header: [f"grader/testkit/include/{header}"] for header in CLASHING},
}
LIBRARY = ("foundations", "database", "testkit")
FIXTURES = ("fixtures", *CLASHING)
# The first three headers need PATINA_EXPLORE, and each clashing header is compiled as a separate part.
LEFT_OUT = {"fixtures": ("testkit/explore", "testkit/model.hpp", "testkit/drawn_selects.hpp", *CLASHING)}

Interface = collections.namedtuple("Interface", "headers facts includes symbols")


def found(tree, patterns):
    return [path for pattern in patterns for path in sorted(tree.glob(pattern))]


def headers_of(tree, part):
    folders = found(tree, FOLDERS)
    headers = [next(str(path.relative_to(folder)) for folder in folders if path.is_relative_to(folder))
               for path in found(tree, PARTS[part])]
    return [header for header in headers if not header.startswith(LEFT_OUT.get(part, ()))]


def include_flags(tree):
    """The last folder is added with -idirafter, so the compiler uses it only if the system has no Catch2 version 2."""
    return [f"-I{folder}" for folder in found(tree, FOLDERS)] + [f"-idirafter{HERE.parents[1]}/testkit/catch2_v3"]


def internal_headers(tree, version):
    if version in WHOLE_SERVER:
        return set()
    lab = tree / "labs/05-cluster"
    table = (tree / "docs/library.md").read_text().split("| Include from `server/` |")[1].partition("\n\n")[0]
    named = tuple(f"server/{name}" for name in re.findall(r"`(.+?)`", table))  # headers and folders
    headers = {str(path.relative_to(lab)) for path in found(lab, ["server/*/*.hpp", "aliases/*.hpp"])}
    return {header for header in headers if not header.startswith(named)}


def without(headers, interface):
    facts = {header: stated for header, stated in interface.facts.items() if header not in headers}
    return interface._replace(headers=interface.headers - headers, facts=facts)


def reached_from(header, includes):
    reached = [header]
    for each in reached:
        reached += {other for other in includes.get(each, []) if other and other not in reached}
    return reached


def lost_facts(old, new):
    """The facts that a program got by including a header of `old`, and no longer gets from that header in `new`."""
    lost = {f"{header} exists" for header in old.headers - new.headers}
    for header, facts in old.facts.items():
        lost |= facts.difference(*(new.facts.get(each, ()) for each in reached_from(header, new.includes)))
    return lost


def with_indirect_bases(interface):
    """Adds a fact for each base of a base class. If A derives from B and B from C, then "A derives from C" holds too.
    So inserting B between A and C does not count as a breaking change.
    """
    def pairs_in(facts):
        return [fact.split(" derives from ") for fact in facts if " derives from " in fact]

    pairs = pairs_in(set().union(*interface.facts.values()))
    return interface._replace(facts={
        header: stated | {f"{derived} derives from {base}" for derived, direct in pairs_in(stated)
                          for middle, base in pairs if middle == direct}
        for header, stated in interface.facts.items()})


def waived_facts(accepted, old, latest):
    """Returns the facts of the `old` release whose loss is allowed, because they contain a text from the list
    `accepted`. Only facts that the `latest` release had already lost qualify, so the list cannot hide a new break.
    """
    return {fact for fact in lost_facts(old, latest) if any(text in fact for text in accepted)}


@pytest.fixture(scope="module")
def built(build):
    return build(*LIBRARIES)


@pytest.fixture(scope="module")
def tree_of(root, run, tmp_path_factory):
    @functools.cache
    def unpack(version):
        tree = tmp_path_factory.mktemp("release")
        run("git", "archive", "-o", tree / "all.tar", commit_of(version), "*.hpp", "docs/library.md", cwd=root)
        run("tar", "xf", "all.tar", cwd=tree)
        return tree

    return unpack


@pytest.fixture(scope="module")
def read(root, run, need, tmp_path_factory):
    if run(need(PYTHON), "-c", "import clang.cindex", status=None).returncode != 0:
        pytest.skip("there is no libclang for Python here (Debian: python3-clang-16)")
    if not all(Path("/usr/include", name).exists() for name in ("asio/cancellation_signal.hpp", "openssl/provider.h")):
        pytest.skip("some released headers need asio 1.22 and OpenSSL 3 (Debian: libasio-dev, libssl-dev)")

    def read_part(tree, part):
        """Caches the result in build/released, under a hash of all the files that it depends on."""
        text = "".join(f"#include <{header}>\n" for header in headers_of(tree, part))
        inputs = [HERE / "interface.py", *found(tree, [f"{folder}/**/*.hpp" for folder in FOLDERS])]
        key = hashlib.sha256(text.encode() + b"".join(path.read_bytes() for path in inputs)).hexdigest()
        kept = root / "build/released" / f"{key}.json"
        if not kept.exists():
            unit = tmp_path_factory.mktemp("unit") / "unit.cpp"
            unit.write_text(text)
            flags = include_flags(tree) + ["-DPATINA_EXPLORE"] * (part == "testkit")
            flags += ["-DSKIP_BODIES"] * (part in FIXTURES)
            kept.parent.mkdir(parents=True, exist_ok=True)
            kept.write_text(run(PYTHON, HERE / "interface.py", unit, *flags).stdout)
        # libclang reports a class under only one of its names. test_patience.py checks that these two names mean the
        # same class.
        return json.loads(kept.read_text().replace("patina::mvcc::Patience", "patina::Patience"))

    @functools.cache
    def read_tree(tree, parts=LIBRARY):
        whole = Interface(set(), collections.defaultdict(set), collections.defaultdict(set), {})
        for part in filter(lambda part: headers_of(tree, part), parts):
            result = read_part(tree, part)
            whole.headers.update(headers_of(tree, part))
            whole.symbols.update(result["symbols"] if part == "database" else {})
            for table in ("facts", "includes"):
                for header, entries in result[table].items():
                    getattr(whole, table)[header].update(entries)
        return whole

    return read_tree


def require_facts(version, released, latest, today, waivers):
    lines = (HERE / waivers).read_text().splitlines()
    accepted = {line.removeprefix(f"{version} ") for line in lines if line.startswith(version)}
    lost = lost_facts(released, with_indirect_bases(today))
    if broken := sorted(lost - waived_facts(accepted, released, latest)):
        pytest.fail(f"true in {version}, and no longer:\n" + "\n".join(broken))
    assert [text for text in accepted if not any(text in fact for fact in lost)] == [], f"not needed in {waivers}"


@pytest.mark.parametrize("version", RELEASES)
def test_names_types_and_defaults_stay(root, read, tree_of, built, version, record_property):
    released = without(internal_headers(tree_of(version), version), read(tree_of(version)))
    require_facts(version, released, read(tree_of(LATEST)), read(root), "accepted.txt")
    record_property("headers", len(released.headers))
    record_property("facts", sum(map(len, released.facts.values())))


@pytest.mark.parametrize("version", parameters_of(WITH_OWN_TESTS, in_ci=[LATEST]))
def test_the_fixtures_of_own_tests_stay(root, read, tree_of, built, version, record_property):
    released, latest, today = (read(tree, FIXTURES) for tree in (tree_of(version), tree_of(LATEST), root))
    released = without(set(released.facts) - released.headers, released)
    assert released.facts["testkit/mvcc/mvcc_world.hpp"]
    require_facts(version, released, latest, today, "accepted_fixtures.txt")
    record_property("facts", sum(map(len, released.facts.values())))


def test_old_own_tests_compile(root, run):
    run(os.environ.get("CXX", "c++"), "-std=c++20", "-fsyntax-only", *include_flags(root),
        HERE / "own_tests/of_each_release.cpp")


def test_only_the_named_headers_of_a_later_server_are_frozen(tree_of):
    internal = internal_headers(tree_of("0.3.0"), "0.3.0")
    assert "server/resp/batcher.hpp" in internal
    assert not internal & {"server/resp/server.hpp", "server/common/zoning.hpp", "patina/cluster/questions.hpp"}


def test_a_new_break_cannot_be_waived():
    old, latest = (Interface({"a.hpp"}, {"a.hpp": facts}, {}, {}) for facts in ({"f(int)", "f(long)"}, {"f(long)"}))
    assert waived_facts({"f("}, old, latest) == {"f(int)"}
    assert waived_facts({"f("}, latest, latest) == set()


def test_declared_functions_link(root, run, read, built, record_property):
    defined = set(run("nm", "--defined-only", *(built / f"lib{name}.a" for name in LIBRARIES)).stdout.split())
    # libclang mistakes a defaulted friend operator== for a function without a definition.
    symbols = {fact: symbol for fact, symbol in read(root).symbols.items() if "::operator==(" not in fact}
    assert symbols
    missing = [fact for fact, symbol in symbols.items() if symbol not in defined]
    assert not missing, "declared, and defined nowhere:\n" + "\n".join(missing)
    record_property("functions", len(symbols))


@pytest.mark.parametrize("program", sorted(path.stem for path in HERE.glob("*.cpp")))
def test_old_programs_run(run, build, program):
    run(build(program) / program, timeout=60)


@pytest.mark.parametrize("old, new, is_compatible", [
    ("int f(int a = 1);", "int f(int renamed = 1, int more = 2);", True),
    ("struct S { int a; };", "struct S { int a; int b; };", True),
    ("class C { int a; };", "class C { long b; };", True),
    ("int f();", "long f();", False),
    ("int f(int);", "int f(long);", False),
    ("int f();", "int f() = delete;", False),
    ("int f(int a = 1);", "int f(int a = 2);", False),
    ("struct S { int a = 1; };", "struct S { int a = 2; };", False),
    ("struct S { int a; };", "struct S { long a; };", False),
    ("struct S { int a; int b; };", "struct S { int b; int a; };", False),
    ("struct S { int a; };", "class S { int a; };", False),
    ("struct S { S(int); };", "struct S { explicit S(int); };", False),
    ("struct S {};", "struct S { virtual void f() = 0; };", False),
    ("template <class T> struct S { T f(); };", "template <class T> struct S { T& f(); };", False),
    ("template <class T> concept C = true;", "", False),
    ("enum class E { a, b };", "enum class E { b, a };", False),
    ("enum class E { a };", "enum class E { a, b };", False),
    ("struct S { void f(); };", "struct S { void f(); private: void f(int); };", False),
    ("using T = int;", "using T = long;", False),
])
def test_the_comparison_notices_a_change(read, tmp_path, old, new, is_compatible):
    for name, text in (("old", old), ("new", new)):
        header = tmp_path / name / "labs/01/include/sample.hpp"
        header.parent.mkdir(parents=True)
        header.write_text(f"namespace patina {{ {text} }}\n")
    assert bool(lost_facts(read(tmp_path / "old"), read(tmp_path / "new"))) != is_compatible


@pytest.mark.full
@pytest.mark.usefixtures("read")  # this fixture skips the test if asio or OpenSSL is missing
def test_each_released_header_compiles_alone(run, tree_of, tmp_path, record_property):
    headers = {header for version in RELEASES for part in ("foundations", "database")
               for header in set(headers_of(tree_of(version), part)) - internal_headers(tree_of(version), version)}
    run("cmake", "-S", HERE, "-B", tmp_path, f"-DHEADERS={';'.join(sorted(headers))}")
    run("cmake", "--build", tmp_path, "--parallel", 2)
    record_property("headers", len(headers))
