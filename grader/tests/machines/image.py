# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Imitates the dev container without Docker or Podman: runs the Containerfile's steps in a minimal Debian root folder,
and makes the mounts of devcontainer.json.
"""

import json
import re
import shlex
import shutil

from bare_root import BareRoot, local_micromamba
from course_files import ROOT

DEV_CONTAINER = json.loads((ROOT / ".devcontainer/devcontainer.json").read_text())


def steps_up_to(target):
    """Returns all steps up to the end of stage `target`, because each stage builds on the stage before it."""
    text = re.sub(r"\\\n *", "", re.sub(r"(?m)^(#.*)?\n", "", (ROOT / "Containerfile").read_text()))
    steps = re.match(rf"(?s).*?FROM \S+ AS {target}\n.*?(?=FROM |\Z)", text)[0]
    return [step.split(" ", 1) for step in steps.splitlines()]


class Image:
    def __init__(self, run, folder):
        self.run, self.folder = run, folder
        self.root = BareRoot(self.run_with_mounts, folder)
        self.user, self.home, self.workdir = "0:0", "/root", "/"
        self.settings = ["export PATH=/usr/local/sbin:/usr/local/bin:$PATH"]  # as in Debian's images
        self.mounts = []

    def run_with_mounts(self, *words, **options):
        if not self.mounts:
            return self.run(*words, **options)
        return self.run("unshare", "--mount", "sh", "-euc", "; ".join([*self.mounts, 'exec "$@"']), "sh", *words,
                        **options)

    def type(self, line, **options):
        return self.root.type("; ".join([*self.settings, f"cd {self.workdir}", line]), self.user, self.home, **options)

    def build(self, target, arguments):
        for instruction, words in steps_up_to(target):
            if instruction == "FROM":
                self.start_from(words.split()[0])
            elif instruction == "COPY":
                self.copy(*words.split())
            elif instruction == "RUN":
                self.type("".join(f"{name}={shlex.quote(value)}; " for name, value in arguments.items()) + words)
            elif instruction == "ENV":
                self.settings.append(f"export {words}")
            elif instruction == "USER":
                _, _, uid, gid, _, self.home, _ = self.type(f"getent passwd {words}").stdout.split(":")
                self.user = f"{uid}:{gid}"
            elif instruction == "WORKDIR":
                self.workdir = words
            else:
                assert instruction in ("ARG", "CMD", "LABEL")
        return self

    def start_from(self, base):
        if release := re.search(r"/debian:([a-z]+)", base):
            self.root.make(release[1]).trust_local_authorities()

    def copy(self, *words):
        target = self.folder / words[-1][1:]
        if not words[0].startswith("--from="):
            target.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / "grader/cmake" / words[0], target)
        else:  # no image can be pulled without Docker or Podman, so copy this machine's micromamba instead
            assert re.fullmatch(r"--from=\S+/micromamba:\S+", words[0])
            shutil.copy(local_micromamba(), target)

    def mount(self, course, volume):
        """Adds the mounts. As in Docker and Podman, a new volume gets the owner and the mode of the image's folder."""
        self.run("sh", "-c", DEV_CONTAINER["initializeCommand"], cwd=course)
        self.run("chown", "-R", self.user, course)
        for text in [DEV_CONTAINER["workspaceMount"], *DEV_CONTAINER["mounts"]]:
            mount = dict(field.split("=") for field in text.split(","))
            target = self.folder / mount["target"][1:]
            if mount["type"] == "volume" and not volume.exists():
                self.run("cp", "-a", target, volume)
            source = volume if mount["type"] == "volume" else {"${localWorkspaceFolder}": course}[mount["source"]]
            self.mounts.append(shlex.join(["mount", "--mkdir", "--bind", str(source), str(target)]))
        return self
