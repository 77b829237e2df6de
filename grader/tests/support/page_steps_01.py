# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""For task pages of lab 01, lists which parts of the reference a learner writes in each step of the page. page_steps.py
uses this table to rebuild the learner's code after a step, and page_step.py explains the fields.
"""

from page_step import Step

STEPS: dict[str, list[Step]] = {
    "1g": [
        Step(["Delete this line when you begin", "make a token and call f"]),
        Step(["let the value be read"], {r".*const&& = delete;": ""}),
        Step(["put a new value in", "exchange the values", "give up the value"]),
        Step(["everybody makes and copies tokens", "cells are copied"],
             {r"~Token\(\).*": "", r"(?s)explicit Token\(.*is_in_use = false;": "Token() = default;",
              r"token\(where\)": "token"}),
    ],
    "1h": [
        Step(["handed a Weak to itself"]),
        Step(["show a member", "show a part"]),
        Step(["be one more reader", "if it is there"]),
        Step(["two objects overlap"]),
    ],
}
