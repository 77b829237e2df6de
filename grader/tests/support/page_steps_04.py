# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""For task pages of lab 04, lists which parts of the reference a learner writes in each step of the page. page_steps.py
uses this table to rebuild the learner's code after a step, and page_step.py explains the fields.
"""

from page_step import Step

STEPS: dict[str, list[Step]] = {
    "4g": [
        Step(["std::string> newest_value", "lock the key, unless"],
             {r"if \(is_own && !is_held.*": "", r"if \(auto answer = obstacle.*": "",
              r"lock->ttl_ms = std::max.*": "lock->ttl_ms = request.ttl_ms;"}),
        Step([]),
        Step(["remove the held locks"]),
        Step(["turn held locks into"]),
        Step(["wake the first in", "wait until this place", "take the place out", "static void wake"]),
    ],
    "4h": [
        Step(["Batch with_async_locks", "prewrite, with locks that say"],
             {r"if \(answer\.committed \|\| answer\.conflict.*": "", r"computed <= request\.max_commit": "true",
              r"const bool is_new = .*": "const bool is_new = true;"}),
        Step([]),
        Step(["say which other keys", "look at the lock or the record"]),
        Step(["ask for an async commit"]),
        Step(["let all of its keys decide"]),
    ],
    "4i": [
        Step(["bool has_changed(const storage", "go through locks and records"],
             {r"if \(lock && is_in_the_way": "if (false && is_in_the_way",
              r"return counts &&": "return (counts || true) &&", r"scan\.limit": "SIZE_MAX"}),
        Step([]),
        Step(["remember the range", "ask what has changed", "has_changed(Scan read)", "roll the transaction back"],
             {r"const auto& shown = ": r"return; \g<0>"}),
        Step([], {r"if \(blockers\.empty\(\)\) co_return false;": "co_return !blockers.empty();"}),
    ],
    "4j": [
        Step(["refuse what needs", "close the past, tell"], {r"if \(request\.step == Collect::Step::remove.*": ""}),
        Step(["class Broom"], {r"asked_\.limit": "UINT64_MAX"}),
        Step([], {r"if \(request\.step == Collect::Step::locks.*": ""}),
        Step([]),
        Step(["settle_old(Service", "close the past, settle"], {r"if \(!answer->locks\.empty\(\)\)": "if (false)"}),
    ],
}
