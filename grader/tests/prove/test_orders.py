# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Weakening any memory order in lab 02's reference fails a test, unless surviving_orders.txt explains why not."""

import sys

import pytest
import weaken_orders


def test_each_survivor_of_lab02_exists_and_has_a_reason():
    listed = weaken_orders.listed_survivors()
    assert listed and all(listed.values())
    assert set(listed) <= {one.name for one in weaken_orders.weakenings()}


@pytest.mark.full
@pytest.mark.parametrize("task", ["2a", "2b", "2c", "2d", "2e", "2f", "2g", "2i", "2j", "2k"])
def test_the_survivors_of_lab02_are_those_of_the_list(run, task):
    run(sys.executable, "-B", weaken_orders.__file__, task)
