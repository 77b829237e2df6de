# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""One step of a task's page, as the files page_steps_NN.py describe it."""

from typing import NamedTuple


class Step(NamedTuple):
    """`writes` identifies the solution regions that this step fills in, by one piece of text from each region.
    `lacks` is for a region that the learner writes over several steps. It maps regular expressions to replacements,
    which remove from the reference the code that only the next step adds.
    """

    writes: list[str]
    lacks: dict[str, str] = {}
