# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""For task pages of lab 05, lists which parts of the reference a learner writes in each step of the page. page_steps.py
uses this table to rebuild the learner's code after a step, and page_step.py explains the fields.
"""

from page_step import Step

STEPS: dict[str, list[Step]] = {
    "5f": [
        Step(["inline bool holds", "choose rows and their columns"],
             {r"is_null\(cell\) \|\| is_null\(condition.with\)": "condition.comparison != Comparison::equal"}),
        Step([], {r"detail::condensed\(plan, std::move\(chosen\)\)": "chosen"}),
        Step(["make one result of two", "put groups into"],
             {r": grouped\(plan, std::move\(rows\)\)": ": rows", r"if \(plan.columns.empty\(\) &&": "if (false &&"}),
        Step([]),
        Step(["ask for the keys that are left"]),
    ],
    "5g": [
        Step(["by how much a counter has grown"]),
        Step(["find the lowest bound"]),
        Step(["own_shares(const", "compare how much each function"]),
        Step(["find the node whose own work"], {r'!stands_out\(nodes, node, "patina_loop_late_seconds"\)': "true"}),
    ],
    "5h": [
        Step(["say how the node is"]),
        Step(["refuse what was given"]),
        Step(["sort the keys"]),
        Step(["struct Load", "make regions whole first"],
             {r"return instruct\(Kind::(remove|promote), region, learner\)": "continue",
              r"if \(voters.size\(\) <= limits.replicas\)": "if (true)"}),
        Step([], {r"= balance\(.*": "= std::nullopt;"}),
        Step([], {r"if \(!may_move \|\|": "if (true || !may_move ||"}),
    ],
    "5i": [
        Step(["lose each zone in turn"]),
        Step(["std::size_t alive_in", "find the zone with fewest"]),
        Step(["a dead one, or one of the zone"]),
        Step(["the learner becomes a voter"]),
        Step(["compare the two zones first"]),
    ],
    "5j": [
        Step(["look at the lease", "raft::Term given_up_;"],
             {r"std::max\(until_, (.*)\);": r"\1;", r"term_ = term;": "term_ = leadership.term();"}),
        Step([], {r" \|\| term == given_up_": ""}),
        Step(["no lease any more"]),
        Step(["note the reader's moment"]),
    ],
}
