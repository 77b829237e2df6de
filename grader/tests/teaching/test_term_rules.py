# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""generated_term_test.cpp fails if any one rule of grading is taken out of grader/engine/class.

A removal replaces the expression between « and ». All removals are compiled into one program, in which the variable
PATINA_REMOVAL switches one of them on. The edited files are linked before the built objects, and so replace them.
"""

import re
import shlex
from collections import defaultdict

import pytest

TERMS_MAX = 300
NO_TEXT = "std::string()"

# For each file: the rule, a piece of the file that occurs once, and what replaces the marked expression.
REMOVALS = {
    "term.cpp": [
        ("stamp: assignment", "«assignment», learner, order", NO_TEXT),
        ("stamp: learner", "assignment, «learner», order", NO_TEXT),
        ("stamp: number", "assignment, learner, «order»", NO_TEXT),
        ("stamp: late", "hash.add(«is_late»", "false"),
        ("stamp: draft", "hash.add(«is_draft»", "false"),
        ("stamp: files", "hash.add(«content»)", NO_TEXT),
    ],
    "handed_in.cpp": [
        ("stamp: not the name", "key_of_entry(«platform.empty()» ?", "true"),
    ],
    "assessment.cpp": [
        ("5: not the files of another part", "«is_answer_to(file, part, parts)»", "true"),
        ("5: all other written files", "«is_answer_to(file, part, parts)»", "file.name == part"),
    ],
    "hundredths.cpp": [
        ("6: a percentage", "if («!is_percentage») return sum", "true"),
    ],
    "grade_rule.cpp": [
        ("1: a conflict waits", "if («!grade.conflict.empty()») return WaitReason::conflict", "false"),
        ("1: two decisions", '«note_conflict("decision", typed(one).decision, grade)»', "false"),
        ("1: two scores", '«note_conflict("score", typed(one).score, grade)»', "false"),
        ("1: two adjustments", '«note_conflict("adjust", typed(one).adjust, grade)»', "false"),
        ("1: two points", "if («!grade.score && &upload == counted()»)", "false"),
        ("2: ignore", "if («!typed(one).is_ignored()»)", "true"),
        ("2: numbers decide", "«a.order < b.order»", "false"),
        ("2: the highest number", "«a.order < b.order»", "!b.order.empty() && a.order > b.order"),
        ("2: a tie does not decide", "«a.order < b.order»", "a.order < b.order + (a.stamp < b.stamp ? \"0\" : \"\")"),
        ("2: no number is not older", "«!a.order.empty()» &&", "true"),
        ("2: a stand-in is older", "if («a.is_stand_in || b.is_stand_in»)", "false"),
        ("2: approval decides", "if («candidates.size() > 1»)", "false"),
        ("2: exactly one is approved", "if («candidates.size() != 1»)", "candidates.empty()"),
        ("3: the download's upload", "if («one->is_in_download» &&", "false"),
        ("4: accept approves", "if («typed(upload).is_approved()»)", "false"),
        ("4: late", "if («upload.is_late»)", "false"),
        ("4: review", "if («!upload.review.empty()»)", "false"),
        ("4: another upload's score", "«!typed(*one).score.empty()»", "false"),
        ("4: another upload's adjustment", "«!typed(*one).adjust.empty()»", "false"),
        ("5: only the same answer", "«one.answers.at(part) != upload.answers.at(part)»", "false"),
        ("5: the same answer shares", "«one.answers.at(part) != upload.answers.at(part)»", "&one != &upload"),
        ("6: a score needs no points", "if («grade.score») return WaitReason::no", "false"),
        ("6: the score", "sum = «grade.score ? *grade.score : upload.tested.value()»",
         "upload.tested.value_or(grade.score.value_or(Hundredths()))"),
        ("6: the tests", "sum = «grade.score ? *grade.score : upload.tested.value()»",
         "grade.score.value_or(Hundredths())"),
        ("6: the parts", "sum = sum + «points.value()»", "Hundredths()"),
        ("6: missing points wait", "return «has_all_points» ?", "true"),
        ("6: a fault of the grader waits", "if («!upload.tested»)", "false"),
        ("6: adjust", "if («grade.adjust») sum", "false"),
        ("6: at least 0", "std::clamp(sum, «Hundredths()»,", "Hundredths::of(-1000)"),
        ("6: at most the maximum", "Hundredths(), «scale.max()»)", "Hundredths::of(1000)"),
        ("sheets: remarks are joined", '(«grade.remark.empty()» ? "" :', "(grade.remark.clear(), true)"),
        ("export: not if missing", "if («!is_in_download»)", "false"),
        ("export: not if waiting", "if («!grade.points») return Export", "false"),
        ("export: over a blank", "if («is_blank_grade(shown)»)", "false"),
        ("export: over the present grade", "«there == grade.points»", "false"),
        ("export: over a logged grade", "«logged.contains(*there)»", "false"),
        ("export: not over an appeal", "return «is_ours» ?", "true"),
    ],
    "sheets.cpp": [
        ("refusal: another maximum", "«one.max == column.max»", "true"),
        ("refusal: an unknown part", "if («column.max») throw", "false"),
        ("refusal: points above the maximum", "«*points > *column.max»", "false"),
        ("refusal: negative points", "«*points < Hundredths()»", "false"),
        ("refusal: an adjustment above the maximum", "«std::abs(adjust->amount.count) > max.count»", "false"),
        ("refusal: an unknown decision", "«word != decision_word(decision)»",
         'word == "ignore" && decision == Decision::accept'),
        ("refusal: no stamp", "«!names_.contains(name) && !ids_.contains(skeleton_of(id))»", "true"),
        ("refusal: an unknown stamp", "if («!owners_.contains(stamp)»)", "false"),
        ("refusal: another id", "if («has_id» &&", "false"),
        ("refusal: another name", "if («names_.contains(name)») return true", "false"),
        ("refusal: a stranger's name", "return «owner.id.empty()» &&", "false"),
        ("sheets: a name may change", "return «owner.id.empty()» &&", "true"),
        ("sheets: unread columns are named", "if («!is_read && !stamp.empty()»)",
         "!is_read && column + 1 < kinds.size()"),
    ],
    "sheet_layout.cpp": [
        ("refusal: a stray copy", "if («name != own»)", "false"),
        ("refusal: no column of stamps", "if («count == 1»)", "true"),
    ],
    "new_sheets.cpp": [
        ("sheets: none is overwritten", "while («taken.contains(in_lower_case(sheet_name(word, number)))»)", "false"),
        ("sheets: a new one for a missing column", "std::ranges::all_of(«sheet_columns(term.scale)»,",
         "std::vector<SheetColumn>()"),
    ],
    "class_log.cpp": [
        ("log: only changes", "if («line.from != line.to»)", "true"),
        ("log: cleared cells", "«std::get<Logged>(subject) == Logged::cell»", "false"),
    ],
}
RULES = [rule for removals in REMOVALS.values() for rule, _, _ in removals]

SWITCH = """#include <cstdlib>
#include <string>
static bool is_removed(const char* rule) {
  static const std::string removal = std::getenv("PATINA_REMOVAL");
  return removal == rule;
}
"""


def with_switches(source, removals):
    places = defaultdict(list)
    for rule, marked, replacement in removals:
        before, expression, after = re.split("[«»]", marked)
        assert source.count(before + expression + after) == 1, f'The code of the rule "{rule}" has changed.'
        start = source.index(before + expression + after) + len(before)
        places[start, start + len(expression)].append((rule, replacement))
    for (start, end), choices in sorted(places.items(), reverse=True):
        kept = source[start:end]
        if choices[0][1] in ("true", "false"):
            kept = f"static_cast<bool>({kept})"
        switches = "".join(f'is_removed("{rule}") ? ({replacement}) : ' for rule, replacement in choices)
        source = f"{source[:start]}({switches}({kept})){source[end:]}"
    return source


@pytest.fixture(scope="module")
def play_without(root, run, scratch):
    folder, built = scratch("term-rules"), root / "build/grader"
    sources = [with_switches((root / "grader/engine/class" / file).read_text(), removals)
               for file, removals in REMOVALS.items()]
    (folder / "edited.cpp").write_text(SWITCH + "".join(sources))
    commands = run("ninja", "-t", "commands", "grader_tests", cwd=built).stdout.splitlines()
    compile_words = shlex.split(next(line for line in commands if "grader_staff.dir/Unity/unity_engine" in line))
    run(*compile_words[:compile_words.index("-MD")], "-w", "-c", folder / "edited.cpp", "-o", folder / "edited.o",
        cwd=built)
    linker, *link_words = shlex.split(commands[-1].split("&&")[1])
    link_words[link_words.index("-o") + 1] = folder / "terms"
    run(linker, folder / "edited.o", "-Wl,--allow-multiple-definition", *link_words, cwd=built)

    def play(rule, terms):
        settings = {"PATINA_REMOVAL": rule, "PATINA_TERMS": terms, "PATINA_TERM_SEED": 1, "PATINA_TERM_SECONDS": 0}
        return run(folder / "terms", "[term]", env=settings, status=None, merged=True)

    return play


def test_with_all_rules_no_term_fails(play_without):
    played = play_without("", TERMS_MAX)
    assert played.returncode == 0, played.stdout


@pytest.mark.parametrize("rule", RULES)
def test_a_term_fails_without(play_without, rule, record_property):
    played = play_without(rule, TERMS_MAX)
    found = re.search(r"Broken: .*\nPATINA_TERM_SEED=\d+|Assertion .* failed", played.stdout)
    assert played.returncode != 0 and found, played.stdout
    record_property("found", found[0].replace("\n", ", "))
