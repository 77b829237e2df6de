# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Imitates a Mac with a fake container engine. PATH holds only fakes and POSIX tools, so no real engine can be started.
"""

import re
import shutil

from course_files import ROOT

ENGINE = r"""
printf '%s\t' "${0##*/}" "$@" >>"$HOME/calls"; echo >>"$HOME/calls"
[ "$MSYS_NO_PATHCONV" = 1 ] || exit 99
case $1 in
  info) echo "${INFO-}"; [ "${STOPPED-}" != "${0##*/}" ] ;;
  image) [ "${STOPPED-}" != "${0##*/}" ] && cat "$HOME/images/$5" ;;
  build) echo building; [ -z "${OFFLINE-}" ] && echo "map[$5]" | tr = : >"$HOME/images/patina" ;;
  pull) [ -z "${OFFLINE-}" ] && cat "$HOME/published" >"$HOME/images/$2" ;;
  tag) cat "$HOME/images/$2" >"$HOME/images/$3" ;;
  create | ps) ;;
  *) echo report; exit "${STATUS-0}" ;;
esac
"""


class Laptop:
    def __init__(self, home, run):
        self.home, self.run, self.course = home, run, home / "my course"
        self.env = {"PATH": str(home / "bin"), "HOME": str(home), "PATINA_ENGINE": ""}

    def install(self, name, script):
        program = self.home / "bin" / name
        program.write_text(f"#!/bin/sh\n{script}\n")
        program.chmod(0o755)

    def grade(self, *words, env=(), cwd=None, **options):
        return self.run(self.course / "grade", *words, env=self.env | dict(env), cwd=cwd or self.course, **options)

    def calls(self, verb):
        calls = [line.split("\t")[:-1] for line in (self.home / "calls").read_text().splitlines()]
        return [call for call in calls if call[1] == verb]

    def options(self, name, verb="run"):
        return [word.split("=", 1)[1] for word in self.calls(verb)[-1] if word.startswith(f"--{name}=")]

    def shared_folders(self, verb="run"):
        """The mounted folders: first the course, and then the paths that the command names."""
        own = (":/laptop", ":/course/build", ":/cache")
        return [one for one in self.options("volume", verb) if not one.endswith(own)]

    def build_volumes(self):
        """The volume of each container that was run."""
        return [word.split("=")[1].removesuffix(":/course/build")
                for call in self.calls("run") for word in call if word.endswith(":/course/build")]

    def arguments(self):
        call = self.calls("run")[-1]
        return call[call.index("/course/grade") + 1:]


def new_mac(home, run, shell="sh"):
    laptop = Laptop(home, run)
    shutil.copytree(ROOT / "grader/cmake", laptop.course / "grader/cmake")
    for name in ("grade", "test", "Containerfile", "CMakeLists.txt"):
        shutil.copy(ROOT / name, laptop.course)
    (home / "bin").mkdir()
    (home / "images/localhost").mkdir(parents=True)
    for tool in "sh awk basename cat chmod cksum date dirname grep head mkdir sed sleep tr".split():
        (home / "bin" / tool).symlink_to(shutil.which(shell if tool == "sh" else tool))
    laptop.install("uname", "echo Darwin")
    laptop.install("ifconfig", r"printf '\tinet %s netmask 0xff000000\n' 127.0.0.1 192.0.2.7")
    laptop.install("docker", ENGINE)
    return laptop


def check_only_paths_are_translated(mac, command, help_text):
    """Checks that ./grade rewrites an argument for the container only if the argument is a path. Passes each option and
    operand that the help lists, from a folder outside the course. Every value is "8000", which is also the name of a
    file in that folder. A path must arrive as that file's absolute path, and a number or a name must not.
    """
    (term := mac.home / "term").mkdir(exist_ok=True)
    (term / "8000").touch()
    path = f"{term}/8000"
    words = [(word, word) for word in command]  # pairs of the typed argument, and what the grader must receive
    options = re.findall(r"(?m)^ {2,}(?:(-\w), *)?(--[\w-]+)(?: (\S+))?", help_text)
    assert "--help" in [name for _, name, _ in options]
    for short, name, kind in options:
        given = path if kind == "PATH" else "0.0.0.0" if name == "--listen" else "8000"
        if kind:
            for each in filter(None, (name, short)):
                words += [(each, each), ("8000", given)]
            words.append((f"{name}=8000", f"{name}={given}"))
        else:  # an option without a value must not consume the next argument
            words += [(name, name), ("--out", "--out"), ("8000", path)]
    for operand in re.findall(r"(?mi)^positionals:\n((?: .*\n)+)", help_text)[:1]:
        is_path = re.search(r"\A +\w+ \[?(FILE|DIR|FOLDER|SCRIPT|FROM)|or a capsule", operand)
        words.append(("8000", path if is_path else "8000"))
    mac.grade(*(typed for typed, _ in words), cwd=term)
    assert list(zip((typed for typed, _ in words), mac.arguments(), strict=True)) == words
