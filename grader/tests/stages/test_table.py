# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The declarations of the stages are complete, and together the stages run every end-to-end test."""

import re
import shlex

from course_files import ROOT
from planted_faults import read_stages

STAGES = read_stages(ROOT)
FIELDS = {"runs", "alone", "command", "seconds", "packages", "linters", "fault", "fault_file", "fault_edit",
          "fault_shows"}
PYTEST = {"$pytest": [], "$short": ["-m", "not full"], "$long": ["-m", "full"]}
COMMANDS = [shlex.split(stage["command"]) for stage in STAGES.values()]
SELECTIONS = [PYTEST[words[0]] + words[1:] for words in COMMANDS if words[0] in PYTEST]


def test_each_stage_has_the_fields_that_it_needs_and_no_others():
    for name, stage in STAGES.items():
        runs = set(stage["runs"].split())
        twin_fields = {f"all_{field}" for field in FIELDS if "all_runs" in stage}
        assert set(stage) <= FIELDS | twin_fields and stage.get("alone", "yes") == "yes", name
        assert runs - {"quick"} in ({"default"}, {"ci"}, {"release"}, {"full"}), f"{name} needs one tier"
        assert "full" in runs or stage.get("seconds", "").isdigit(), f"{name} needs its seconds"


def test_the_start_scripts_read_the_same_table(run):
    printed = run("sh", ROOT / "grader/cmake/stage_table.sh", *FIELDS).stdout
    rows = ["\t".join([name, *(stage.get(field, "") for field in FIELDS)]) for name, stage in STAGES.items()]
    assert sorted(printed.splitlines()) == sorted(rows)


def test_the_learners_commands_are_tested_before_each_release():
    assert STAGES["next"]["runs"] == "release" and STAGES["next"]["command"].startswith("$pytest commands ")


def test_every_listed_package_is_needed_by_a_stage():
    listed = re.findall(r"^[a-z]+:\S+ +(\S+)", (ROOT / "grader/tests/packages.txt").read_text(), re.M)
    assert set(listed) <= {package for stage in STAGES.values() for package in stage.get("packages", "").split()}


def selects(selection, file):
    return any(file.is_relative_to(word) for word in selection)


def test_every_test_belongs_to_a_stage(run):
    """If a stage runs a whole file, all tests of that file belong to a stage. So pytest is asked to list only the tests
    of the other files, from which stages select tests by a mark or by a name.
    """
    def collected(*words):
        listed = run("sh", ROOT / "grader/tests/pytest.sh", "--collect-only", *words).stdout
        return set(re.findall(r"^\S+::.*", listed, re.M))

    whole = [selection for selection in SELECTIONS if not {"-m", "-k"} & set(selection)]
    files = [file.relative_to(ROOT / "grader/tests") for file in ROOT.glob("grader/tests/*/test_*.py")]
    files = [file for file in files if not any(selects(selection, file) for selection in whole)]
    left = collected(*files)
    assert left
    for selection in SELECTIONS:
        if any(selects(selection, file) and any(test.startswith(str(file)) for test in left) for file in files):
            left -= collected(*selection)
    assert left == set()
