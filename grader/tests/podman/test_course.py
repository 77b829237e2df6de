# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""What the README and first-class.md tell a learner and a teacher to type, through a real Podman."""

import csv
import functools
import json
import re
import zipfile

import pytest
import readme
from course_files import BOX, commands_of
from real_laptop import CLONE, TEACHERS_CLONE

pytestmark = pytest.mark.full


def test_watch_judges_a_save_and_obeys_its_keys(laptop):
    assert "./grade watch 1a" in readme.COMMANDS
    with laptop.terminal("./grade watch 1a; echo ended with $?") as terminal:
        terminal.expect("q quit")
        laptop.type(f"cp solutions/{BOX} ~/box.hpp; mv ~/box.hpp labs/{BOX}")
        terminal.expect(r"(\d\d)(/| of )\1\b")
        terminal.press("q")
        terminal.expect("ended with 0")
    laptop.type("git restore labs")


def test_submit_names_a_zip_on_the_laptop(laptop):
    done = laptop.type("./grade submit 1a", status=1, merged=True)
    assert laptop.type("pwd -P").stdout.strip() + "/build/submit/patina-01.zip" in done.stdout
    assert not re.search(r"(?<![\w.])/(course|laptop)/", done.stdout)
    assert f"labs/{BOX}" in zipfile.ZipFile(laptop.home / CLONE / "build/submit/patina-01.zip").namelist()


def test_gdb_gets_ctrl_p(laptop):
    with laptop.terminal("./grade debug 1a.01") as terminal:
        terminal.expect(r"\(gdb\)")
        terminal.press("print 6 * 7\n")
        terminal.expect("= 42")
        terminal.press("\x10")
        terminal.expect(r"print 6 \* 7")


def test_lint_and_bench_need_nothing_more(laptop):
    """The exit code 1 means that the linter has advice, or that a busy machine has missed a goal."""
    assert laptop.type("./grade lint 01 --tree solutions", status=None).returncode in (0, 1)
    done = laptop.type("./grade bench 01 --tree solutions --format json", status=None)
    rows = json.loads(done.stdout)["rows"]
    assert done.returncode in (0, 1) and rows and all(row["measured"] for row in rows)


def test_the_demo_reads_its_commands_from_a_pipe(laptop):
    readme.type_command(laptop.type, "./grade demo")


def test_each_of_two_demos_answers_at_the_addresses_that_it_prints(laptop):
    with laptop.terminal("./grade demo") as first:
        nodes = [first.expect(r"redis-cli -p (\d+) +(http://\S+)\s").groups() for _ in range(3)]
        with laptop.terminal("./grade demo") as second:
            nodes.append(second.expect(r"redis-cli -p (\d+) +(http://\S+)\s").groups())
            assert [port for port, _ in nodes] == ["7501", "7502", "7503", "7521"]
            for port, page in nodes:
                assert "<html" in laptop.get(page)
                ping = rf"exec 3<>/dev/tcp/127.0.0.1/{port}; printf '*1\r\n$4\r\nPING\r\n' >&3; head -n 1 <&3"
                assert laptop.type(ping).stdout.strip() == "+PONG"


def cached_files(laptop):
    return laptop.type("$PATINA_ENGINE run --rm --volume=patina-cache:/cache patina "
                       "find /cache -type f -printf '%p %T@\\n' | sort").stdout


def test_a_first_class_is_graded_and_judging_leaves_the_shared_cache_alone(laptop, handout):
    teacher = functools.partial(laptop.type, folder=TEACHERS_CLONE)
    teacher("./grade doctor")
    teacher(commands_of("docs/first-class.md", "learner"))
    before = cached_files(laptop)
    teacher(commands_of("docs/first-class.md", "judge"))
    teacher("./grade run 1a.01 --mode container --submission ~/*/submissions/*.zip")
    assert cached_files(laptop) == before
    results, = laptop.home.glob("*/submissions-boxes")
    sheet, = results.glob("decisions*.csv")
    rows = list(csv.reader(sheet.read_text(encoding="utf-8-sig").splitlines()))
    column, = [at for at, name in enumerate(rows[0]) if name in ("written", "why.md (of 10)")]
    rows[-1][column] = "8"
    with sheet.open("w", newline="") as file:
        csv.writer(file).writerows(rows)
    teacher(commands_of("docs/first-class.md", "judge again"))
    for name in ("results.csv", "canvas.csv"):
        assert re.search(r"(?m),38(\.0*)?(,|$)", (results / name).read_text())


def test_update_fetches_from_a_local_origin_and_commits_in_the_users_name(laptop):
    laptop.type("git clone --quiet upstream newer; git clone --quiet ~/newer ada\n"
                "echo 'Some news.' >>newer/README.md; git -C newer commit --quiet --all --message=News\n"
                f"echo '// mine' >>ada/labs/{BOX}; git -C ada commit --quiet --all --message=Mine", "")
    laptop.type("./grade update", "ada")
    assert (laptop.home / "ada/README.md").read_text().endswith("Some news.\n")
    newest = laptop.type("git log -1 --format='%s%n%an <%ae>%n%cn <%ce>'", "ada").stdout.splitlines()
    assert newest[0] != "Mine" and newest[1:] == ["Ada Learner <ada@example.org>"] * 2
