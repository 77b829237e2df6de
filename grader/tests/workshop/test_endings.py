# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Code that passes a workshop's path (its list of tests) also works in the workshop's final activity. This file covers
labs 01, 02, 04 and 05, and test_wrong_guests.py covers lab 03.

A "wrong guest" is a faulty version of the functions that guests write: a mutant, or the reference with one statement
left out. All versions are compiled into one handout. The grader passes no environment variables to tests, so a file
selects the version at run time.
"""

import json
import random
import re
import shutil

import pytest
from rooms import ROOT, WORK
from scheduler import STEP, view_of
from stepper import stepper
from test_paths import REGION

# Matches the statements that may be left out. Declarations and a function's last return stay, or it would not compile.
STATEMENT = re.compile(r"^ +(?:(?:if \(|return |break|delete |[\w.>-]+(?:\(| \|?= )).*;)(?: *//.*)?\n", re.M)
CHOICE = """#pragma once
#include <cstdio>
inline int chosen_guest() {
  static const int guest = [] {
    int number = 0;
    std::FILE* file = std::fopen("FILE_NAME", "r");
    return std::fscanf(file, "%d", &number) == 1 && std::fclose(file) == 0 ? number : 0;
  }();
  return guest;
}
"""
DEMO = "put city Oslo\nsplit m\nstatus\nput weather rain\nkill 1\nget city\nget weather\nstatus\nquit\n"
ANSWERS = r"(?s)split m\nOK\n.*get city\nOslo\n.*get weather\nrain\n.*before m .* m \.\. end"
SHOWN = {"1a.07": " PASS, drawn", "4e.15": "client 12 has committed at attempt"}


def stub_of(region):
    return region[1].replace("// STUB: ", "")


def end_of_a_walk(page, seed):
    """Schedules the threads at random, like a guest who tries to break the code. Returns the outcome of the run."""
    choices = random.Random(seed)
    script = "1:weak:"
    while (view := view_of(page, script))["offers"]:
        script += choices.choice(view["offers"])["move"]
    return view["end"]


class Guests:
    """A handout that contains every wrong guest. Mutants that fail a test of the path, according to the kill matrix,
    are left out.
    """

    def __init__(self, lab, manifest, folder):
        self.lab, self.path, self.folder = lab, manifest["workshop"], folder
        self.files = sorted({part.split()[0] for part in manifest["workshop_parts"]})
        self.starters = {file: (folder / "labs" / lab / file).read_text() for file in self.files}
        self.right, self.given = self.split(ROOT)
        self.killed = 0
        self.wrong = []  # the name and the function bodies of each wrong guest

    def split(self, course):
        """Returns the function bodies that guests write, keyed by their stubs, and all the other code of these files.
        """
        text = "".join((course / "solutions" / self.lab / file).read_text() for file in self.files)
        bodies = {}
        for region in REGION.finditer(text):
            if "not_implemented" in region[1] and stub_of(region) in "".join(self.starters.values()):
                bodies[stub_of(region)] = region[2]
                text = text.replace(region[0], "")
        # A helper function inside a solution region has no stub in the reference. The handout generates a stub for it.
        for stub, name in re.findall(r'^(.*"write the function (\w+)".*\n)', "".join(self.starters.values()), re.M):
            if helper := re.search(rf"^( *)\S.* {name}\(\) .*{{\n((?:.*\n)*?)\1}}", text, re.M):
                bodies[stub] = helper[2]
                text = text[:helper.start(2)] + text[helper.end(2):]
        return bodies, text

    def add_omissions(self):
        for stub, body in self.right.items():
            for found in STATEMENT.finditer(body):
                before, after = body[:found.start()], body[found.end():]
                if not before.endswith(("=\n", "&&\n")) and (after or not found[0].lstrip().startswith("return")):
                    self.wrong.append((f"without {found[0].strip()}", {**self.right, stub: before + "{}\n" + after}))

    def add_mutants(self, run, scratch):
        mutants = ROOT / "grader/mutants" / self.lab
        matrix = json.loads((mutants / "matrix.json").read_text())["mutants"]
        for diff in sorted(mutants.glob("*.diff")):
            if not set(re.findall(r"^\+\+\+ \S*?/(src/\S+)", diff.read_text(), re.M)) <= set(self.files):
                continue
            tree = scratch(f"{WORK.name}/patched")
            shutil.copytree(ROOT / "solutions" / self.lab, tree / "solutions" / self.lab)
            run("patch", "-p1", "-i", diff, cwd=tree)
            bodies, given = self.split(tree)
            if given == self.given and set(matrix.get(diff.stem, {}).get("none", [])) & set(self.path):
                self.killed += 1
            elif given == self.given:
                self.wrong.append((diff.stem, bodies))

    def write(self):
        header = self.folder / "labs" / self.lab / "include/patina/chosen_guest.hpp"
        header.write_text(CHOICE.replace("FILE_NAME", str(self.folder / "guest")))
        for file, text in self.starters.items():
            for stub, right in self.right.items():
                cases = "".join(f"if (chosen_guest() == {number}) {{\n{bodies[stub]}}} else "
                                for number, (_, bodies) in enumerate(self.wrong, 1) if bodies[stub] != right)
                text = text.replace(stub, f"{cases}{{\n{right}}}\n")
            (self.folder / "labs" / self.lab / file).write_text("#include <patina/chosen_guest.hpp>\n" + text)

    def passes(self, number, grade):
        (self.folder / "guest").write_text(str(number))
        done = grade("run", *self.path, "--format", "json", course=self.folder, status=None)
        assert done.returncode in (0, 1), done.stdout
        return done.returncode == 0

    def survives(self, grade):
        """Runs the command in the workshop's last message, and returns whether it works. In the demo, it also writes
        and reads keys on both sides of the split at "m".
        """
        messages = json.loads((ROOT / "grader/report/messages/en.workshop.json").read_text())
        words = messages[f"evening.finale-{self.lab[:2]}"].split("    ./grade ")[-1].splitlines()[0].split()
        if words[0] == "show":
            said = grade(*words, course=self.folder, status=None).stdout
            page = (self.folder / f".grader/show/{words[1]}.html").read_text()
            return " PASS" in said and SHOWN[words[1]] in said + page
        if words[0] == "step":
            with stepper(*STEP, words[1], course=self.folder) as page:
                return all(end_of_a_walk(page, seed) == "passed" for seed in range(20))
        (self.folder / "script").write_text(DEMO)
        done = grade(*words, "script", course=self.folder, status=None)
        return done.returncode == 0 and bool(re.search(ANSWERS, done.stdout))


@pytest.mark.full
@pytest.mark.parametrize("lab", ["01-ownership", "02-concurrency", "04-mvcc", "05-cluster"])
def test_a_guest_who_passes_the_path_survives_its_ending(lab, grade, run, scratch, labs, record_property):
    folder = scratch(f"{WORK.name}/ending-{lab}")
    grade("handout", folder, "--through", lab[:2], "--workshop", lab[:2])
    guests = Guests(lab, labs[lab], folder)
    guests.add_omissions()
    guests.add_mutants(run, scratch)
    guests.write()
    assert guests.passes(0, grade) and guests.survives(grade)
    fates = [(name, guests.survives(grade))
             for number, (name, _) in enumerate(guests.wrong, 1) if guests.passes(number, grade)]
    record_property("wrong guests", guests.killed + len(guests.wrong))
    record_property("pass the path", len(fates))
    assert len(fates) < len(guests.wrong)
    assert [name for name, has_survived in fates if not has_survived] == []
