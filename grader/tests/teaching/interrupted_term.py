# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Plays a term with the real `class` in two folders. In one, each run is killed once and then repeated. The other, its
twin, is never interrupted. The assignment is TWO_PARTS, and each answer states the points that it deserves.

A step is an action, which is a method of Term, and then a run. Any list of steps is a valid term, so a failing term
can be shrunk. The invariants:
- No run changes an existing sheet or a stored upload.
- The order of rows, sheets and earlier runs changes no grade. Nor does deleting the log or the cache.
- A killed run, repeated, gives the same results, and logs every change.
- A download that was seen before never gives a graded learner another number.
- An exported grade has the points of the download's answers, unless the teacher has decided otherwise.
"""

import json
import random
import re
import shutil
from typing import NamedTuple

from classroom import ROOT, Results, csv_of, participant, stamp_in, write, zip_of

LEARNERS = ("101", "102", "103")
ENTRIES = [("decision", "accept"), ("decision", "ignore"), ("decision", "ignore"), ("decision", ""), ("score", "0"),
           ("score", ""), ("adjust", "-10%"), ("adjust", ""), ("remark", "See me"), ("why", "")]
CHANGING_CALLS = "/^(write|rename|mkdir|unlink|rmdir|sendfile|fsync)"


class Step(NamedTuple):
    action: str
    seed: int  # decides the action's details
    kill_at: float  # the share of the run's changes to the folder after which it is killed; 1 is never


class Upload(NamedTuple):
    number: int
    why: int
    how: int
    is_late: bool


def random_steps(seed, count):
    dice = random.Random(seed)
    actions = ["hand_in", "read_answers"] + dice.choices(
        ["hand_in", "read_answers", "type_entry", "use_older_download", "extend", "leave", "add_grader"],
        weights=[4, 4, 4, 3, 1, 1, 1], k=count - 2)
    return [Step(action, dice.randrange(1000), round(dice.random(), 3)) for action in actions]


def shrunk(steps, fails):
    """Leaves out steps and interruptions for as long as the term still fails."""
    for at, step in reversed(list(enumerate(steps))):
        for replacement in ([], [step._replace(kill_at=1)]):
            simpler = steps[:at] + replacement + steps[at + 1:]
            if simpler != steps and fails(simpler):
                return shrunk(simpler, fails)
    return steps


def files_in(folder, *patterns):
    return {str(file.relative_to(folder)): file.read_bytes()
            for pattern in patterns for file in folder.glob(pattern) if file.is_file()}


def stored_files(results):
    return files_in(results.folder, "decisions*.csv", "records/uploads/u????????????/**/*")


def log_of(results):
    lines = [line for file in sorted(results.folder.glob("records/log/*.jsonl"))
             for line in file.read_text().splitlines()]
    return [{**json.loads(line), "time": ""} for line in lines]


def outcome_of(results):
    """Everything that a teacher can see, apart from the times in the log and the numbers of the backups."""
    backups = {(name.split("/")[-1], text) for name, text in files_in(results.folder, "backups/*/*.csv").items()}
    page = re.sub(r"<h2>Log</h2>.*", "", results.page(), flags=re.S)
    return {**files_in(results.folder, "*.*", "reports/*", "edited/**/*"), **stored_files(results),
            "index.html": page, "log": log_of(results), "backups": backups}


class Command:
    """Runs `class` on the assignment "one", under strace."""

    def __init__(self, run, strace, course):
        self.run, self.strace, self.course = run, strace, course

    def __call__(self, results, words, *tracing):
        before, trace = stored_files(results), results.folder.with_suffix(".calls")
        tracer = [self.strace, "-y", "-o", trace, "-e", f"trace={CHANGING_CALLS}", *tracing] if tracing else []
        done = self.run(*tracer, ROOT / "build/grader/grader", "class", *words, "--assignment", "one", "-o",
                        results.folder, cwd=self.course, env={"PATINA_ROOT": self.course}, status=None, merged=True)
        assert before.items() <= stored_files(results).items(), "a run has changed a sheet or a stored upload"
        results.said = done.stdout
        return done.returncode

    def finish(self, results, words, *tracing):
        status = self(results, words, *tracing)
        assert status in (0, 1), results.said
        results.check_agreement(True)
        return status

    def finish_and_list_changes(self, results, words):
        """Returns the exit code, and each system call that changed the folder: its name, and which of that name."""
        status = self.finish(results, words, "-e", "signal=none")
        counts, changes = {}, []
        for line in results.folder.with_suffix(".calls").read_text().splitlines():
            name = line.split("(")[0]
            counts[name] = counts.get(name, 0) + 1
            if str(results.folder) in line:
                changes.append((name, counts[name]))
        return status, changes

    def kill(self, results, words, name, count):
        """Returns true iff the run got as far as this system call."""
        return self(results, words, "-e", f"inject={name}:signal=KILL:when={count}") == -9


class Term:
    def __init__(self, command, platform, folder):
        self.command, self.platform, self.folder = command, platform, folder
        self.stopped, self.twin = Results(folder / "stopped"), Results(folder / "twin")
        self.on_platform = {LEARNERS[0]: Upload(5000, 1, 1, False)}
        self.download, self.seen, self.flags = {}, [], []
        self.last_number, self.kills, self.grades = 5000, 0, 0

    def play(self, steps):
        for step in steps:
            self.download, self.flags = self.on_platform, []
            before = self.twin.scores if self.seen else {}
            getattr(self, step.action)(random.Random(step.seed))
            self.run_both(step.kill_at)
            if step.action == "use_older_download":
                changed = [who for who, score in self.twin.scores.items()
                           if score and before.get(who) and score != before[who]]
                assert not changed, "a download that was seen before has given another number"
        if steps:
            self.check_other_order(random.Random(steps[-1].seed))

    def hand_in(self, dice):
        for who in dice.sample(LEARNERS, 2):
            self.last_number += 2
            self.on_platform[who] = Upload(self.last_number, dice.randint(1, 3), dice.randint(4, 6), dice.random() < .3)

    def extend(self, dice):
        self.on_platform.update({who: one._replace(is_late=False) for who, one in self.on_platform.items()})

    def leave(self, dice):
        if len(self.on_platform) > 1:
            del self.on_platform[dice.choice(sorted(self.on_platform))]

    def use_older_download(self, dice):
        self.download = dice.choice(self.seen or [self.download])

    def add_grader(self, dice):
        self.flags = ["--sheet", dice.choice(["bob", "eve"])]

    def read_answers(self, dice):
        """Gives each answer that waits its points, and mostly counts the upload that answers.html shows first."""
        for who, reason in (self.twin.waiting if self.seen else {}).items():
            cells = dict(re.findall(r"This (why|how) deserves (\d)", self.twin.card(who)))
            others = []
            if reason != "written" and dice.random() < .8:
                cells["decision"] = "accept"
                others = [row for row in self.rows() if row[1] == who and row[2] != self.twin.column("upload")[who]]
            for results in (self.stopped, self.twin):
                results.decide(who, **cells)
                for sheet, _, stamp in others:
                    results.decide(who, sheet, stamp, decision="ignore")

    def type_entry(self, dice):
        for sheet, who, stamp in dice.choices(self.rows(), k=2) if self.seen else []:
            column, text = dice.choice(ENTRIES)
            for results in (self.stopped, self.twin):
                results.decide(who, sheet, stamp, **{column: text})

    def rows(self):
        return [(sheet, row["id"], stamp_in(row)) for sheet in self.twin.sheets() for row in self.twin.table(sheet)]

    def save(self, download):
        """Writes the platform's files, and returns the words that name them."""
        files, rows = {}, []
        for who, one in download.items():
            status = "Submitted for grading" + " - 2 days late" * one.is_late
            rows.append(participant(who, f"Learner {who}", status, top=20))
            for number, (part, points) in enumerate((("why", one.why), ("how", one.how)), one.number):
                start = {"canvas": f"learner_{'LATE_' * one.is_late}{who}_{number}_",
                         "moodle": f"Learner {who}_{who}_assignsubmission_file/"}[self.platform]
                files[f"{start}{part}.md"] = f"This {part} deserves {points}."
        words = [write(self.folder / "in.zip", zip_of(files)), "--for", self.platform]
        return words + ["--worksheet", write(self.folder / "in.csv", csv_of(rows))] * (self.platform == "moodle")

    def run_both(self, kill_at):
        words = self.save(self.download) + self.flags
        status, changes = self.command.finish_and_list_changes(self.twin, words)
        if kill_at < 1:
            self.kills += self.command.kill(self.stopped, words, *changes[int(kill_at * len(changes))])
        assert self.command.finish(self.stopped, words) == status
        assert outcome_of(self.stopped) == outcome_of(self.twin), "an interruption has changed the results"
        if self.download not in self.seen:
            self.seen.append(dict(self.download))
        logged = {line["learner"]: line["to"] for line in log_of(self.stopped) if line["kind"] == "grade"}
        assert sorted(filter(None, logged.values())) == sorted(filter(None, self.stopped.scores.values()))
        for who in self.stopped.gradebook():
            self.grades += 1
            report, one = self.stopped.report(who), self.download[who]
            if "has set this grade" not in report and "counts this upload, and not" not in report:
                assert f"why.md: {one.why} of 10 points.\nWritten answer how.md: {one.how} of" in report

    def check_other_order(self, dice):
        """A new folder gets the same downloads, sheets and rows, all in another order, and has no log."""
        other = Results(self.folder / "other")
        for download in dice.sample(self.seen, len(self.seen)):
            if download != self.download:
                self.command.finish(other, self.save(download))
        for name in other.sheets():
            (other.folder / name).unlink()
        for name in ("records/log", "records/cache"):
            shutil.rmtree(other.folder / name, ignore_errors=True)
        names = list(self.twin.sheets())
        for name, new_name in zip(names, dice.sample(names, len(names))):
            rows = self.twin.table(name)
            sheet = csv_of(dice.sample(rows, len(rows)))
            write(other.folder / new_name, sheet.replace(f"({name[:-4]})".encode(), f"({new_name[:-4]})".encode()))
        self.command.finish(other, self.save(self.download))
        assert (other.scores, other.waiting) == (self.twin.scores, self.twin.waiting), "the order has changed a grade"
