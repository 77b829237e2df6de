# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The README's first commands, and the output that each must show. The stages for other systems run them verbatim."""

import re

from course_files import ROOT

SHOWS = {
    "./grade": r"\./grade \w+ 1a",
    "./grade demo": r"(?m)^(patina> )?rain$",
    "./test": r"(?s) solution \.+ +Passed.*100% tests passed",
}
BLOCK = re.search(r"^```sh\n(.+?)^```", (ROOT / "README.md").read_text(), re.M | re.S)[1]
COMMANDS = [line.split("#")[0].strip() for line in BLOCK.splitlines()]


def type_command(type_line, command):
    """Runs one of the README's commands, checks its output, and returns that output. The caller supplies `type_line`, a
    function that runs a shell line in the course's folder and checks its exit code.
    """
    assert command in COMMANDS, "the README no longer opens with this command"
    keys = (ROOT / "labs/05-cluster/apps/patina/tour.txt").read_text() if command == "./grade demo" else ""
    printed = type_line(command, input=keys, merged=True).stdout
    assert re.search(SHOWS[command], printed), printed[-6000:]
    return printed
