# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Typical mistakes of a learner, and the report that each mistake gets."""

import re
import sqlite3
import time

import pytest
from course_files import edit, slip, solve

pytestmark = pytest.mark.full
MAKE = r"return Box\(new T"


@pytest.fixture
def report(course, grade):
    def run_failing(*words):
        printed = grade("run", *words, course=course, status=1).stdout
        print(printed)
        return printed

    return run_failing


@pytest.mark.parametrize("end", ["__builtin_trap();", 'PATINA_ASSERT(false, "no");', "for (volatile int i = 1; i;) {}"])
def test_the_last_print_survives(course, report, end):
    prints = r'for (int n = 0; n < 5000; ++n) printf("line %d\\n", n); printf("the end");'
    slip(course, "1a", "box.hpp", MAKE, rf"{prints} {end} \g<0>")
    assert "| the end" in report("1a.01", "--timeout", "1")


@pytest.mark.parametrize("pattern, replacement, advice", [
    (r"namespace patina \{", r"int main() {}\n\g<0>", "Delete your main"),
    (r"template <class T>", r"#include <fstream>\n\g<0>", "Move your #include"),
    (r"template <class T>", r"int calls = 0;\n\g<0>", "needs `inline`"),
    (r"static Box make\(", "static Box create(", "no longer has"),
])
def test_a_build_error_names_the_learners_line(course, grade, pattern, replacement, advice):
    place = slip(course, "1a", "box.hpp", pattern, replacement)
    printed = grade("run", "1a.01", course=course, status=3).stdout
    print(printed)
    assert advice in printed and re.search(rf"where +\S+{place}\n", printed)


def test_a_template_that_lacks_a_given_function_is_told_its_header(course, grade):
    slip(course, "1a", "box.hpp", r"#include <patina/base/assert.hpp>", "")
    assert re.search(r"(?s)What to do.*patina/base/assert.hpp", grade("run", "1a.01", course=course, status=3).stdout)


def test_a_warning_is_shown_also_from_the_cache(course, report, grade, need):
    place = slip(course, "1a", "box.hpp", MAKE, r"bool found = false; if (found = true) throw 1; \g<0>")
    for _ in range(2):
        assert re.search(rf"{place}:\d+: warning: .*(write ==|assignment as a condition)", report("1a.01"))
    need("clang-tidy-16", "clang-tidy")
    assert place in grade("lint", "01", course=course, status=1).stdout


def test_lint_finds_a_missing_return_and_spares_the_starter(course, grade, need):
    need("clang-tidy-16", "clang-tidy")
    edit(course / "labs/01-ownership/src/patina/rc.hpp", r'not_implemented\("1b", "be one owner fewer.*', "")
    grade("lint", "01", course=course)
    edit(course / "labs/01-ownership/src/patina/rc.hpp", r'not_implemented\("1b", "own what `other` owns, and.*', "")
    assert "does not return a value" in grade("lint", "01", course=course, status=1).stdout


def test_an_index_out_of_range(course, report):
    place = slip(course, "1a", "box.hpp", MAKE, r"std::vector<int> none; none[3] = 1; \g<0>")
    assert re.search(rf"(?s)index that is out of range.*where +\S+{place}", report("1a.01"))


@pytest.mark.parametrize("bad_free", ["delete pointer_;", "delete (pointer_ + 1);"])
def test_a_bad_free_in_a_destructor(course, report, bad_free):
    place = slip(course, "1a", "box.hpp", r"delete pointer_;", rf"{bad_free} \g<0>")
    assert re.search(rf"(?s)freed memory twice, or .*where +\S+{place}", report("1a.01"))


def test_checked_explains_a_wrong_answer(course, report):
    slip(course, "1a", "box.hpp", MAKE, r"std::optional<int> none; *none = 1; throw 1; \g<0>")
    plain, checked = report("1a.01"), report("1a.01", "--checked")
    assert "empty std::optional" not in plain and "./grade run 1a.01 --sanitize asan" in plain
    assert "empty std::optional" in checked and "./grade run 1a.01 --checked" in checked and "replay" not in checked


def test_a_replay_that_differs_shows_both_values(course, report, grade):
    slip(course, "1a", "box.hpp", MAKE, r'throw std::runtime_error("one"); \g<0>')
    report("1a.01")
    slip(course, "1a", "box.hpp", MAKE, r'throw std::runtime_error("two"); \g<0>')
    replayed = grade("replay", ".grader/capsules/1a.01.jsonl", course=course, status=1).stdout
    assert re.search(r"then: .*actual: one.*\n.*now: .*actual: two", replayed)


def test_a_leak_names_its_allocation(course, report):
    place = slip(course, "1b", "rc.hpp", r"delete this;", "static int* volatile last; last = new int; delete this;")
    assert re.search(rf"(?s)1b.34 WRONG.*allocated from.*{place}", report("1b.34"))


def test_an_empty_optional(course, report):
    slip(course, "5b", "regions.hpp", r"if \(!halves\) return effect;", "")
    assert re.search(r"(?s)empty std::optional.*where +\S+regions.hpp:\d+", report("5b.11"))


def test_prints_stand_among_the_events(course, report, grade):
    name = r"(?m)^inline void become_leader\(State& state\) \{"
    stop = 'PATINA_ASSERT(false, "no");'
    slip(course, "3a", "election.hpp", name, rf'\g<0> std::cout << "won " << Term(7) << std::endl; {stop}')
    file = course / "labs/03-raft/src/patina/raft/election.hpp"
    edit(file, "#pragma once", r"\g<0>\n#include <iostream>")
    assert re.search(r"\d+\. .*\n +-- printed: won 7\n", report("3a.43"))
    edit(file, '"won "', '"leads "')
    replayed = grade("replay", ".grader/capsules/3a.43.jsonl", course=course, status=1).stdout
    assert "All events are the same" in replayed


def test_work_without_end(course, report):
    slip(course, "3c", "persist.hpp", r"state.log.mark_written\(\);", "")
    assert re.search("has_work.. is still true after 1,000 Readies.*write the same entries", report("3c.10"))
    assert "has_work() turns false within 1,000 Readies" in report("3c.40")


def test_a_crash_says_what_became_of_each_write(course, report):
    slip(course, "3c", "segment_store.hpp", r"if \(end_ > 0\) PATINA_TRY\(file_.sync\(\)\);",
         "if (end_ > 0) PATINA_TRY(sync());")
    assert re.search(r"(?s)\.log, unsynced write of \d+ bytes at byte \d+: (torn|lost).*stopped at", report("3c.24"))


def test_a_file_says_which_entries_it_holds(course, report):
    slip(course, "3c", "segment_store.hpp", r"if \(end_ > 0\) PATINA_TRY\(file_.sync\(\)\);",
         "if (end_ > 0) PATINA_TRY(sync());")
    assert re.search(r"\.log: \d+ bytes.*: term \d+ vote \d+, .*entry \d+:\d+", report("3c.24"))


def test_a_lookup_says_what_it_found(course, report):
    slip(course, "4b", "read.hpp", r"const std::string prefix =", "const std::string_view prefix =")
    assert re.search(r"write rows: seek\(encode_version\(.*\)\) finds ", report("4b"))


def test_a_condition_variable_goes_by_its_name(course, report):
    slip(course, "2c", "channel_locked.hpp", r"if \(message\) room_", "if (message) arrived_")
    for _ in range(2):
        edit(course / "labs/02-concurrency/src/patina/channel_fast.hpp", r"= FastFlavour<T, .*;", "= LockedFlavour<T>;")
    assert re.search(r"(?s)\(room_\).*channel_locked.hpp:\d+", report("2c"))


def test_a_key_that_is_not_encoded(course, report):
    slip(course, "4c", "prewrite.hpp", r"encode_key\(mutation->key\)", "mutation->key")
    assert '"a" where the result of encode_key belongs' in report("4c.01")


def test_a_cut_trace_keeps_its_end(course, report):
    slip(course, "4e", "transaction.hpp", r"(Heartbeat request.*\s+)static_cast<void>(.*);",
         r"\1const auto answer = \2; if (!answer.has_value()) co_return;")
    assert re.search(r"\| step \d+  the client sends", report("4e.56"))


def test_progress_and_the_solution_of_a_finished_task(course, grade):
    assert re.search(r"1a: 0 of \d+ tests", grade("next", course=course, status=1).stdout)
    grade("solution", "1a", course=course, status=2)
    solve(course, "1a")
    grade("run", "1a", course=course)
    grade("solution", "1a", course=course)
    standing = grade(course=course).stdout
    assert "> 1b" in standing and " 2a " not in standing and re.search(r"02 .*\(0 of \d+ tasks done\)", standing)
    assert "the contract in" not in grade("explain", "1a", course=course).stdout
    slip(course, "1a", "box.hpp", MAKE, r"throw 1; \g<0>")
    assert "some before your last edit" in grade("next", "1a", course=course, status=1).stdout


def test_a_known_mistake_is_named_and_next_counts_the_whole_task(course, grade, run, need, report):
    solve(course, "1a")
    run(need("patch"), "-p2", "-d", "labs", "-i", "../grader/mutants/01-ownership/1a-accepts-null.diff", cwd=course)
    printed = report("1a")
    assert "known mistake 1a-accepts-null" in printed
    assert f"1a: {printed.count(' PASS ')} of " in grade("next", course=course, status=1).stdout
    grade("prove", "1a-accepts-null", "--full", course=course)
    assert re.search('"1a-accepts-null".*"marks"', (course / "grader/mutants/01-ownership/matrix.json").read_text())
    assert "known mistake 1a-accepts-null" in report("1a")


def test_watch_fits_the_screen_and_a_save_interrupts_it(root, course, run, need, tmp_path):
    tmux = [need("tmux"), "-S", tmp_path / "socket", "-f", "/dev/null"]

    def screen_with(pattern):
        for _ in range(1200):
            screen = run(*tmux, "capture-pane", "-p").stdout
            if re.search(pattern, screen):
                return screen
            time.sleep(0.1)
        pytest.fail(screen)

    slip(course, "1a", "box.hpp", MAKE, r"for (volatile int i = 1; i;) {} \g<0>")
    run(*tmux, "new-session", "-d", "-x", 80, "-y", 24, root / "build/grader/grader", "watch", "1a", cwd=course)
    try:
        screen_with("Running")
        slip(course, "1a", "box.hpp", MAKE, r'for (int n = 0; n < 40; ++n) puts("here"); throw 1; \g<0>')
        screen = screen_with(r"(?s)tests pass.*q quit")
    finally:
        run(*tmux, "kill-session")
    print(screen)
    assert screen.startswith("FAIL 1a.01 WRONG") and re.search(r"(?s)where.*\| here.*1a: \d+ of \d+ tests pass", screen)
    with sqlite3.connect(course / ".grader/progress.sqlite3") as progress:
        assert "TIMEOUT" not in "".join(progress.iterdump())


def test_an_assertion_without_a_line_is_described_in_words(course, report):
    slip(course, "1a", "box.hpp", r"moved_at_ = where;", "static_cast<void>(where);")
    assert "an assertion that blames no line" in report("1a.08")


def test_a_second_vote_leads_to_a_drawing_of_the_rule_that_broke(course, grade, report):
    slip(course, "3a", "election.hpp", r"is_granted = is_free &&", "is_granted =")
    assert "./grade show 3a " in report("3a.16", "--base", "solutions")
    drawn = grade("show", "3a", "--text", "--base", "solutions", course=course).stdout
    assert set(re.findall(r"broke the rule: (\S+)", drawn)) == {"raft.one-vote"}
