# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The examples on the pages compile against the reference, and their assertions hold.

An example is a block of C++ that follows <!-- example -->. The examples of a page are joined into one program, after
all standard headers. Each may include the course's headers and have its own `int main()`.
The given .cpp files are not linked. An example may therefore call their functions only in code that no `main` calls.
"""

import os
import re

import pytest
from course_files import ROOT

EXAMPLE = re.compile(r"^ *<!-- example -->\s*```cpp\n((?:.*\n)*?) *```", re.M)
PAGES = [page for page in sorted(ROOT.glob("docs/**/*.md")) if EXAMPLE.search(page.read_text())]
FOLDERS = [*ROOT.glob("solutions/*/src"), *ROOT.glob("labs/*/include"), ROOT / "labs/05-cluster"]


def program_of(page):
    """Joins a page's examples into one program. `#line` makes errors and failed assertions name the page's lines. Each
    `main` is renamed and returns `auto`, so that it still needs no `return` statement.
    """
    text = page.read_text()
    program, calls = "", ""
    for block in EXAMPLE.finditer(text):
        line = text.count("\n", 0, block.start(1)) + 1
        code, has_main = re.subn(r"\bint main\(\)", f"auto main_at_{line}()", block[1])
        program += f'#line {line} "{page}"\n{code}'
        if has_main:
            calls += f"main_at_{line}();\n"
    return f"{program}int main() {{\n{calls}}}\n"


@pytest.fixture(scope="module")
def check(run, need, tmp_path_factory):
    folder = tmp_path_factory.mktemp("examples")
    compiler = [need(os.environ.get("CXX", "g++")), "-std=c++20", "-O0", "-pthread", "-pedantic-errors",
                "-Werror=return-type", "-ffunction-sections", "-fdata-sections", *(f"-I{path}" for path in FOLDERS)]
    standard = folder / "standard.hpp"
    standard.write_text("#include <bits/stdc++.h>\n#include <cassert>\n#include <coroutine>\n")
    run(*compiler, standard, "-o", f"{standard}.gch")

    def build_and_run(page):
        (folder / "page.cpp").write_text(program_of(page))
        run(*compiler, "-include", standard, folder / "page.cpp", "-Wl,--gc-sections", "-o", folder / "page")
        run(folder / "page", cwd=folder, timeout=60)

    yield build_and_run
    os.remove(f"{standard}.gch")  # the file is large, and pytest does not delete its temporary folders


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_the_examples_of_a_page(check, page):
    check(page)


@pytest.mark.parametrize("mistake", ["undeclared();", "assert(1 + 1 == 3);"])
def test_a_mistake_in_a_later_example_is_reported_at_its_line(check, tmp_path, mistake):
    page = tmp_path / "page.md"
    page.write_text("".join(f"<!-- example -->\n```cpp\nint main() {{ {body} }}\n```\n" for body in ("", mistake)))
    with pytest.raises(pytest.fail.Exception, match=r"page\.md:7:"):
        check(page)
