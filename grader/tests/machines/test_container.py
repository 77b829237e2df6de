# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Tests ./grade on a Mac and on Windows with a fake container engine, for what the real Podman of podman/ cannot show:
Docker, Git Bash, forwarded ports and a registry. The quick tests of how arguments are read are here too.
"""

import json
import os
import re
import shutil
import subprocess
import termios

import pytest
from course_files import append, copy_into, write_script
from laptop import ENGINE, check_only_paths_are_translated, new_mac

WORKSHOP_VERBS = {"room", "join", "leave", "help-me", "take-home"}  # workshop/test_hosting.py tests these


@pytest.fixture(params=["sh", "bash"])  # a Mac's sh is a bash
def mac(request, tmp_path, run):
    return new_mac(tmp_path, run, request.param)


def test_without_an_engine_the_routes_are_named(mac):
    (mac.home / "bin/docker").unlink()
    said = mac.grade(status=75).stderr
    assert all(word in said for word in ("needs Linux", "Podman", "Docker", "WSL", "dev container"))
    assert "needs Linux" in mac.run(mac.course / "test", env=mac.env, status=75).stderr


def test_an_engine_that_is_not_running_is_named_or_passed_over(mac):
    assert "Start Docker Desktop" in mac.grade(env={"STOPPED": "docker"}, status=75).stderr
    assert "PATINA_ENGINE is podman" in mac.grade(env={"PATINA_ENGINE": "podman"}, status=75).stderr
    mac.install("podman", ENGINE)
    assert "(docker)" in mac.grade(env={"STOPPED": "podman"}).stderr
    assert "(podman)" in mac.grade().stderr


def test_a_chinese_guest_is_advised_in_chinese(mac, root):
    shutil.copytree(root / "grader/report/messages/zh", mac.course / "grader/report/messages/zh")
    said = mac.grade("--lang", "zh", env={"STOPPED": "docker"}, status=75).stderr
    said += mac.grade("--lang", "zh", env={"OFFLINE": 1}, status=75).stderr
    (mac.home / "bin/docker").unlink()
    said += mac.grade("--lang", "zh", status=75).stderr
    # Only the container engine's own output, the line "building", may be in English.
    assert [line for line in said.splitlines() if line.isascii()] == ["building"]


def test_take_home_reaches_the_clone(mac):
    (clone := mac.home / "clone").mkdir()
    mac.grade("take-home", "--replace", "../clone")
    assert mac.shared_folders()[1:] == [f"{clone}:{clone}"]


def test_the_image_is_built_when_absent_or_outdated(mac):
    mac.grade(env={"OFFLINE": 1}, status=75)
    mac.grade()
    mac.grade()
    assert len(mac.calls("build")) == 2
    (mac.course / "Containerfile").write_text("newer")
    assert "older one" in mac.grade(env={"OFFLINE": 1}).stderr


def test_a_published_image_is_tried_once_and_taken_only_if_it_fits(mac):
    mac.grade()
    (mac.home / "images/patina").rename(mac.home / "published")
    append(mac.course / "grader/cmake/image.txt", "published")
    mac.grade()
    mac.grade()
    assert [len(mac.calls(verb)) for verb in ("pull", "build")] == [1, 1]
    append(mac.course / "Containerfile", "# newer")
    mac.grade()
    assert [len(mac.calls(verb)) for verb in ("pull", "build")] == [2, 2]
    (mac.course / "build/.image").unlink()
    assert mac.grade(env={"OFFLINE": 1}).stdout == mac.grade().stdout == "report\n"
    assert [len(mac.calls(verb)) for verb in ("pull", "build")] == [3, 2]


def test_docker_finds_the_image_that_podman_has_saved(mac):
    mac.grade()
    (mac.home / "images/patina").rename(mac.home / "images/localhost/patina")
    mac.grade(env={"OFFLINE": 1})
    assert len(mac.calls("build")) == 1


def test_dockers_user_may_write_to_the_scratch_folder(mac):
    mac.grade()
    assert (mac.course / ".grader/run").stat().st_mode & 0o1777 == 0o1777


def test_each_course_folder_builds_in_its_own_volume(mac):
    mac.grade()
    mac.grade("clean", cwd=mac.course / "grader")
    assert f"{mac.course}:/laptop" in mac.options("volume") and (mac.course / "build").is_dir()
    for place in ("other/my course", "课程 (1)"):
        mac.course = shutil.copytree(mac.course, mac.home / place)
        mac.grade()
    first, again, *others = mac.build_volumes()
    assert first == again and len({first, *others}) == 3
    assert all(re.fullmatch(r"patina-[\w-]+", name, re.ASCII) for name in mac.build_volumes())


def test_a_named_path_in_build_is_the_laptops(mac):
    for typed, given in (("build/r.json", "/laptop/build/r.json"), ("builder.json", "builder.json")):
        mac.grade("run", "-o", typed)
        assert mac.arguments()[-1] == given
    mac.grade("run", "-o", "r.json", cwd=mac.course / "build")
    assert mac.options("workdir") == ["/laptop/build"]


def test_docker_on_linux_runs_as_the_owner_of_the_course(mac):
    mac.grade()
    assert mac.options("user") == []
    mac.install("uname", "echo Linux")
    mac.install("id", "echo 1001")
    for info, user in (("[name=seccomp]", "1001:1001"), ("[name=seccomp name=rootless]", "0:0")):
        mac.run("sh", mac.course / "grader/cmake/container.sh", env=mac.env | {"INFO": info})
        assert mac.options("user") == [user]


def test_restrictions_are_lifted_only_where_needed(mac):
    for line, count in (("run", 0), ("run --sanitize tsan", 1), ("run --mode=judge", 3), ("--color never doctor", 3)):
        mac.grade(*line.split())
        assert len(mac.options("security-opt")) == count
    mac.install("podman", ENGINE)
    mac.grade("class", "handed-in")
    assert mac.options("security-opt") == ["label=disable", "seccomp=unconfined", "unmask=ALL"]


def test_two_dashes_end_the_options(mac):
    (mac.home / "-o.zip").touch()
    mac.grade("class", "--", "-o.zip", cwd=mac.home)
    assert mac.arguments() == ["class", "--", f"{mac.home}/-o.zip"]


def test_files_outside_the_course_are_mounted(mac):
    term = mac.home / "this term"
    term.mkdir()
    (term / "all.zip").touch()
    mac.grade("class", "--lab", "03", "--publish", "all.zip", "--out=new/results", cwd=term)
    assert mac.arguments() == ["class", "--lab", "03", "--publish", f"{term}/all.zip", f"--out={term}/new/results"]
    assert mac.shared_folders()[1:] == [f"{term}:{term}"]
    mac.grade("run", "--submission", "../this term/all.zip", "-o", mac.course / "report")
    assert mac.shared_folders()[1:] == [f"{term}/all.zip:{term}/all.zip"]
    assert mac.arguments()[-1] == "/course/report"
    mac.grade("handout", "/no-such-folder/evening", status=2)


def test_only_paths_are_translated_in_every_command(mac, grade):
    verbs = {line.split("\t")[0] for line in grade("--complete=").stdout.splitlines()}
    assert verbs > WORKSHOP_VERBS
    for verb in sorted(verbs - WORKSHOP_VERBS - {"help"}):
        check_only_paths_are_translated(mac, [verb], grade(verb, "--help").stdout)


def test_a_folder_with_the_name_of_a_lab_a_task_or_a_program_is_not_meant(mac):
    for name in ("03", "3b", "3b.01", "script", "form"):
        (mac.home / name).mkdir()
    for line in ("reset 3b", "reset 03", "show 3b.01", "play 03 script 3b"):
        mac.grade(*line.split(), cwd=mac.home)
        assert mac.shared_folders()[1:] == []
    mac.grade("play", "03", "zones", "form", "--", "--from=form", cwd=mac.home)
    assert mac.arguments()[3:] == [f"{mac.home}/form", "--", f"--from={mac.home}/form"]


def test_only_the_guests_port_is_published_beyond_loopback(mac):
    mac.grade("room")
    assert mac.options("publish") == ["0.0.0.0:7400:7400", "127.0.0.1:7401:7401"]
    assert "PATINA_ROOM_PUBLISHED_AT=192.0.2.7 " in mac.options("env")
    mac.grade("room", "--port=8000", "--listen", "192.0.2.8")
    assert mac.options("publish") == ["192.0.2.8:8000:8000", "127.0.0.1:8001:8001"]
    assert mac.arguments()[-1] == "0.0.0.0"
    mac.grade("room", "--port", "0", status=2)
    (mac.course / "capsule").write_text('{"test":"03-live"}\n')
    for line in ("play 03 live", "replay capsule --step", "step", "step 2a.01 --seed 3"):
        mac.grade(*line.split())
        assert mac.options("publish") == ["127.0.0.1:7300:7300"]
    mac.grade("demo")
    assert mac.options("publish") == ["127.0.0.1:7501-7519:7501-7519"]
    assert "PATINA_DEMO_PORTS=7500" in mac.options("env")
    mac.grade("demo", env={"PATINA_DEMO_PORTS": "x"}, status=2)
    mac.grade("step", "--export", "game")
    assert mac.options("publish") == []


def test_a_guests_verdicts_are_delivered_after_the_run(mac):
    (mac.course / ".grader/guest").mkdir(parents=True)
    (mac.course / ".grader/guest/room").touch()
    assert mac.grade("next", env={"STATUS": 1}, status=1).stdout == "report\n"
    assert [call[-1] for call in mac.calls("run")] == ["next", "deliver"]
    judging, delivering = mac.build_volumes()
    assert judging == delivering


def test_git_bash_uses_windows_paths_and_gives_none_to_winpty(mac):
    mac.install("uname", "echo MINGW64_NT-10.0")
    mac.install("cygpath", 'if [ "$1" = -m ]; then echo "C:$2"; else echo "${3#C:}"; fi')
    mac.install("winpty", 'case $* in */*) exit 99 ;; esac; exec "$@"')
    mac.install("route", r"printf '  0.0.0.0  0.0.0.0  192.0.2.1  192.0.2.9  25\r\n'")
    screen, terminal = os.openpty()
    subprocess.run([mac.course / "grade", "room"], env=mac.env, stdin=terminal, stdout=terminal, stderr=terminal,
                   check=True, timeout=30)
    os.close(screen)
    os.close(terminal)
    assert mac.shared_folders("create") == [f"C:{mac.course}:/course"]
    assert "PATINA_ROOM_PUBLISHED_AT=192.0.2.9 " in mac.options("env", "create")
    assert mac.calls("start")[0][-1] == mac.options("name", "create")[0]


def test_a_learners_containers_get_no_linters_of_contributors(root):
    steps = json.loads((root / ".devcontainer/devcontainer.json").read_text())
    installed = json.dumps(steps) + re.sub(r"(?m)^(#|ENV ).*", "", (root / "Containerfile").read_text())
    pinned = re.findall(r"(?m)^[a-z][\w-]*", (root / "grader/tests/linters.txt").read_text())
    assert [name for name in ["linters", *pinned] if name in installed] == ["clang-tidy"]  # for ./grade lint


@pytest.mark.parametrize("leader, can_stop", [("", False), ("docker-init", False), ("podman-init", False),
                                              ("tini", False), ("dash", True)])
def test_ctrl_z_works_only_where_a_shell_can_resume_the_command(tmp_path, leader, can_stop):
    """A renamed shell imitates an init process. A fake bootstrap.sh ends ./grade before it builds the grader.
    """
    copy_into(tmp_path, "grade")
    write_script(tmp_path / "grader/cmake/bootstrap.sh", "exit 0")
    command = ["sh", "./grade", "watch"]
    if leader:
        (tmp_path / leader).symlink_to(shutil.which("sh"))
        command = [tmp_path / leader, "-c", '"$@"; :', "sh", *command]
    screen, terminal = os.openpty()
    subprocess.run(["setsid", "--wait", "--ctty", *command], cwd=tmp_path, stdin=terminal, check=True)
    assert (termios.tcgetattr(terminal)[-1][termios.VSUSP] == b"\x1a") == can_stop
    os.close(screen)
    os.close(terminal)
