# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A learner can update to a newer course or handout without losing work. The tests run the pages' commands verbatim."""

import re
import shutil
from pathlib import Path

import pytest
from bare_root import BareRoot
from course_files import BOX, ROOT, append, commands_of, copy_into, edit, solve, write_script

FULL_COURSE_ONLY = r"grade (solution|demo)|--(tree|base) solutions|any (order|lab)|the reference|@[A-Z]+@"
LAPTOP = "/Users/me/My Courses/patina"


@pytest.fixture
def course(git, scratch, monkeypatch, request):
    """A repository with the course, whose ./grade builds nothing. Its parent is the home folder."""
    home = scratch("handouts/" + re.sub(r"\W", "", request.node.name))
    monkeypatch.setenv("HOME", str(home))
    copy = home / "course"
    copy_into(copy, *filter(None, git(ROOT, "ls-files", "-zco", "--exclude-standard").split("\0")))
    write_script(copy / "grade", f'exec "{ROOT}/build/grader/grader" "$@"')
    git(copy, "init", "-q")
    git(home, "init", "-q", "--bare", "patina.git")
    return copy


@pytest.fixture
def teach(course, git, run):
    def type_block(name):
        git(course, "add", "-A")
        run("sh", "-ec", commands_of("docs/handouts.md", name), cwd=course)

    return type_block


def correct(course):
    append(course / "docs/student.md", "A better sentence.")
    edit(course / "solutions" / BOX, r"^// Task 1a:.*", "// A newer contract.")


def begin_work(folder):
    edit(folder / "labs" / BOX, r"not_implemented\(.*", "return my_own_work();")


def texts(folder, pattern):
    return "\n".join(path.read_text(errors="replace") for path in folder.glob(pattern) if path.is_file())


def test_a_class_gets_its_handout_its_fixes_and_complete_labs(course, teach, git, grade, run):
    teach("handout")
    mine = course.parent / "mine"
    git(course.parent, "clone", "-q", "patina.git", mine)
    assert not (mine / "solutions").exists()
    assert not re.search(r"\[[1-9][a-z]\.h\d+\]", texts(mine, "**/*.[ch]pp")), "hidden tests are shown"
    for page in (mine / "README.md", mine / "docs/student.md"):
        text = page.read_text()
        assert not re.search(FULL_COURSE_ONLY, text)
        assert "./grade submit 01" in text
    for page in mine.glob("**/*.md"):
        links = re.findall(r"\]\(([\w./-]*)[#)]", re.sub(r"(?s)```.*?```|`[^`]*`", "", page.read_text()))
        assert [link for link in links if not (page.parent / link).exists()] == [], page
    assert "[=](auto&)" in texts(mine, "docs/book/01-*/*.md"), "code is no link"
    begin_work(mine)
    box = mine / "labs" / BOX

    correct(course)
    teach("handout again")
    grade("update", course=mine)
    assert "my_own_work" in box.read_text() and "A newer contract" in box.read_text()
    assert "A better sentence." in (mine / "docs/student.md").read_text()

    teach("handout given")
    advice = grade("update", course=mine, merged=True).stdout
    assert "my_own_work" in box.read_text()
    compared = run("sh", "-c", "\n".join(re.findall(r"diff -u .*", advice)), cwd=mine, status=None).stdout
    assert re.search(r"^-.*my_own_work", compared, re.M)
    assert "./grade reset 01" in advice
    grade("reset", "01", "--yes", course=mine)
    assert 'not_implemented("' not in texts(mine, "labs/0[123]-*/src/**/*")
    assert 'not_implemented("' in texts(mine, "labs/05-*/src/**/*")


@pytest.mark.parametrize("kind", [[], ["--workshop", "01"]], ids=["term", "evening"])
@pytest.mark.parametrize("option", [[], ["--withhold", "hints,answers"]], ids=["file", "option"])
def test_every_kind_of_handout_withholds(course, git, grade, kind, option):
    git(course, "add", "-A")
    if not option:
        (course / "teacher").mkdir()
        (course / "teacher/assignments.ini").write_text("withhold hints = 01\nwithhold answers = 01\n[one]\n2a = 9\n")
    mine, page = course.parent / "mine", "docs/book/01-ownership/1a-box.md"
    made = grade("handout", mine, "--through", "01", *kind, *option, course=course)
    assert "Hints are withheld for: 1a" in made.stdout
    assert "Nudge" not in (mine / "labs/01-ownership/hints.md").read_text().split("## 1a")[1]
    assert "<summary>Answer" in (course / page).read_text() and "<summary>Answer" not in (mine / page).read_text()
    assert "left the hints of task 1a out" in grade("hint", "1a", course=mine).stdout


def test_no_handout_has_the_solution_of_a_task_that_is_still_due(course, git, grade):
    git(course, "add", "-A")
    shutil.copytree(course / "grader/example-term", course / "teacher")
    mine = course.parent / "mine"
    for words, refusal in [("recovery --given 01,02,03", "3c, which counts in the assignment recovery"),
                           ("recovery --given 3k", "3k, which counts in the assignment store"),
                           ("05 --given 03", "3a, which counts in the assignment consensus"),
                           ("01 --given 1a", "1a, which counts in the assignment owners"),
                           ("03 --workshop 03", "1a, which counts in your assignment owners")]:
        assert refusal in grade("handout", mine, "--through", *words.split(), course=course, status=2).stderr
    assert not mine.exists()
    said = grade("handout", mine, "--through", "threads", "--given", "1a,1c", course=course).stdout
    assert "their code: 1a, 1c, 1e" in said and "Left out" not in said


def test_what_was_handed_out_and_withheld_outlives_a_clean_and_reaches_a_second_clone(course, git, grade):
    git(course, "add", "-A")
    home, records = course.parent, ["handed-out.txt", "withheld-hints.txt"]
    grade("handout", home / "first", "--through", "02", "--given", "01", "--withhold", "hints,answers", course=course)
    written = [(course / "teacher" / name).read_text() for name in records]
    for command in (["clean", "--all", "--yes"], ["list"]):
        (course / ".grader").mkdir(exist_ok=True)
        for name in records:  # where 0.7.0 kept them
            (course / "teacher" / name).rename(course / ".grader" / name)
        grade(*command, course=course)
        assert [(course / "teacher" / name).read_text() for name in records] == written
        assert not list(course.glob(".grader/*.txt"))
    git(course, "add", "-A")
    git(course, "commit", "-qm", "My term")
    git(home, "clone", "-q", course, "second")
    said = grade("handout", home / "later", "--through", "02", course=home / "second").stdout
    assert "Hints are withheld for: 1a" in said and "questions are withheld for: 1a" in said
    assert "delete teacher/withheld-hints.txt" in said and "Left out" not in said


def test_clean_keeps_the_code_that_a_learner_wrote_in_grader(course, grade):
    files = [course / ".grader" / name for name in ("play/01/main.cpp", "practice/a.cpp", "backup/1/box.hpp")]
    for file in files:
        file.parent.mkdir(parents=True)
        file.touch()
    grade("clean", "--all", "--yes", course=course)
    assert [file.exists() for file in files] == [True, True, False]


@pytest.mark.parametrize("way", ["git", "zip"])
def test_work_outlives_a_newer_course(course, git, run, need, way):
    def publish():
        git(course, "add", "-A")
        git(course, "commit", "-qm", "The course")
        git(course, "archive", "--prefix=patina/", "-o", download, "HEAD")

    mine, download = course.parent / "mine/patina", course.parent / "Downloads/patina.zip"
    download.parent.mkdir()
    publish()
    if way == "git":
        git(course, "clone", "-q", ".", mine)
    else:
        run(need("unzip"), "-q", download, "-d", mine.parent)
    begin_work(mine)
    kept = [".grader/note", "labs/01-ownership/my_tests/note"]
    for name in kept:
        (mine / name).parent.mkdir()
        (mine / name).touch()

    test, box = "labs/01-ownership/tests/1a/box_value.cpp", course / "labs" / BOX
    box.write_text(box.read_text().replace("not_implemented(", "not_implemented(  "))
    edit(box, r"^// Task 1a:.*", "// A newer contract.")
    append(course / test, "// a newer test")
    publish()

    typed = run("sh", "-ec", commands_of("docs/student.md", f"newer course by {way}") + "pwd", cwd=mine)
    newer = Path(typed.stdout.splitlines()[-1])
    assert all("my_own_work" in (folder / "labs" / BOX).read_text() for folder in (mine, newer))
    assert all((newer / name).exists() for name in kept)
    assert "a newer test" in (newer / test).read_text()
    assert "\n<<<<<<< " not in texts(newer, "labs/**/*")
    assert way == "zip" or "A newer contract" in (newer / "labs" / BOX).read_text()


@pytest.mark.full
def test_a_handout_is_enough_on_bare_debian(course, teach, run, scratch):
    teach("handout")
    correct(course)
    teach("handout again")
    debian = BareRoot(run, scratch("handout-alone")).make("trixie").add_toolchain()
    run("cp", "-R", "handout", "handout-2", debian.folder / "root", cwd=course.parent)
    mine = debian.folder / "root/handout"
    shutil.copy2(ROOT / "grade", mine)

    def learner(words, status=0):
        return debian.type(f"cd ~/handout && ./grade {words}", status=status, merged=True).stdout

    assert re.search(r"01 Ownership  0/\d+ points for 1a", learner("run 1a", status=1))
    solve(mine, "1a")
    assert re.search("1a.01 *PASS", learner("run 1a"))
    append(mine / "labs" / BOX, "// my own words")
    assert "the contract is updated" in learner("update ../handout-2")
    assert "my own words" in (mine / "labs" / BOX).read_text()
    assert "A better sentence." in (mine / "docs/student.md").read_text()
    assert re.search("1a.01 *PASS", learner("run 1a"))


@pytest.fixture
def on_laptop(course, git, grade):
    """Runs the grader with the variables of ./grade's container. The course's build/ is the volume."""
    git(course, "add", "-A")
    git(course, "commit", "-qm", "The course")
    outputs = course.parent / "laptop/build"
    (outputs / "submit").mkdir(parents=True)
    (course / "build").mkdir()
    (course / "build/submit").symlink_to(outputs / "submit")

    def run_grader(*words, laptop=LAPTOP, env=None, **options):
        variables = {"PATINA_HOST_ROOT": laptop, "PATINA_VOLUME": course / "build", "PATINA_OUTPUTS": outputs}
        return grade(*words, course=course, env={**variables, **(env or {})}, merged=True, **options).stdout

    return run_grader


def test_a_container_prints_the_laptops_paths(course, on_laptop):
    """An unknown command is quoted in the error, so it shows what becomes of any text."""
    outputs = course.parent / "laptop/build"
    for text, printed in [(f"{course}", LAPTOP), (f"in {course}.", f"in {LAPTOP}."),
                          (f"({course}/a b/c) {course}/d", f"({LAPTOP}/a b/c) {LAPTOP}/d"),
                          (f"{course}/build/submit/1.zip", f"{LAPTOP}/build/submit/1.zip"),
                          (f"{course}/build/submit。", f"{LAPTOP}/build/submit。"),
                          (f"\033[1;31m{outputs}/x", f"\033[1;31m{LAPTOP}/build/x"), (f"：{course}/x", f"：{LAPTOP}/x"),
                          ("x " * 9000 + f"{course}/x " * 300, "x " * 9000 + f"{LAPTOP}/x " * 300),
                          (f"{course}/build/plain/x", None), (f"{course}-2/x", None), (f"/form{course}/x", None),
                          (f"/课程{course}/x", None), (f"http:/{course}/x", None), (f"~{course}/x", None)]:
        assert f'"{printed or text}"' in on_laptop(text, status=2)
    assert f"{LAPTOP}/docs" in on_laptop("handout", "docs", "--through", "01", status=2)
    assert f"cd {LAPTOP}/mine" in on_laptop("handout", course / "mine", "--through", "01")


def test_a_handout_from_a_container_has_no_path_of_the_laptop(course, on_laptop):
    for laptop, page, written in [(LAPTOP, "docs/student.md", LAPTOP + "/key"),
                                  ("C:/Users/me/term", "docs/courses.md", r"C:\Users\me\term\key")]:
        append(course / page, written)
        said = on_laptop("handout", course.parent / "mine", "--through", "01", laptop=laptop, status=1)
        assert re.findall(r"(\S+) holds the path of your own folder", said) == [page]


def test_a_course_at_the_containers_path_makes_a_handout_with_the_containers_files(course, git, run, may_mount):
    """The root is a new tmpfs with this machine's folders in it, so that /course is made only in the namespace."""
    (course / "grader/cmake/image.txt").write_text("registry.example/school/patina:1\n")
    git(course, "add", "-A")
    home = course.parent
    (home / "root").mkdir()
    run("unshare", "--mount", "sh", "-ec", """mount -t tmpfs none root
        for top in usr bin lib lib64 etc dev proc; do
          [ ! -d /$top ] || { mkdir root/$top; mount --rbind /$top root/$top; }
        done
        mkdir root/course root/out root/tmp; mount --bind course root/course; mount --bind . root/out; cp "$0" root/
        chroot root sh -c 'cd /course && /grader handout /out/mine --through 01'""", ROOT / "build/grader/grader",
        cwd=home)
    for file in [course / "Containerfile", *course.glob("grader/cmake/*"), *course.glob(".devcontainer/*")]:
        assert (home / "mine" / file.relative_to(course)).read_bytes() == file.read_bytes()


def test_update_commits_with_the_name_that_the_container_is_given(course, git, on_laptop):
    newer = course.parent / "newer"
    git(course, "clone", "-q", ".", newer)
    append(newer / "docs/student.md", "A better sentence.")
    git(newer, "commit", "-qam", "Newer")
    begin_work(course)
    on_laptop("update", newer, env={"GIT_AUTHOR_NAME": "Learner", "GIT_COMMITTER_NAME": "Learner"})
    assert git(course, "log", "--first-parent", "-2", "--format=%an %cn") == "Learner Learner\n" * 2


def test_update_blames_the_network_only_for_a_remote_address(course, git, on_laptop):
    git(course, "remote", "add", "origin", "nowhere")
    git(course, "config", "protocol.allow", "never")  # so that git contacts nobody
    git(course, "config", "protocol.file.allow", "always")
    for origin, advice in [("/Users/me/absent", './grade update "/Users/me/absent"'), ("../absent", "cannot see"),
                           ("file:///absent", './grade update "/absent"'), ("C:/Users/me/absent", "cannot see"),
                           ("../laptop", "Name a clone"), ("https://git.example/patina", "credentials")]:
        git(course, "remote", "set-url", "origin", origin)
        said = on_laptop("update", status=2)
        assert advice in said and ("network" in said) == origin.startswith("https")
