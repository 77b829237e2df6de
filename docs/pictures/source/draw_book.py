# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""draw_book.py FOLDER: draws the pictures of the task pages. Each page has its picture's alternative text.

`sh grader/tests/pytest.sh course/test_figures.py --rewrite` updates docs/pictures/book with it.
"""

import sys
from pathlib import Path

import lab_01
import lab_02
import lab_03
import lab_04
import lab_05

if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    for lab in (lab_01.PICTURES, lab_02.PICTURES, lab_03.PICTURES, lab_04.PICTURES, lab_05.PICTURES):
        for task, draw in lab.items():
            Path(sys.argv[1], f"{task}.svg").write_text(draw().svg(), encoding="utf-8")
