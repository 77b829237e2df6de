# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Labs 02 and 04 have each released a class named patina::Patience. Code that includes only one of them still gets that
class under this name, and both classes can be used in one file.
"""

import os

import pytest
from releases import LATEST, RELEASES, commit_of

CHANNEL, RETRY = "patina/channel/patience.hpp", "patina/async/patience.hpp"
SPELLINGS = """
namespace qualified { auto value = patina::USE; }
namespace directive { using namespace patina; auto value = USE; }
namespace declaration { using patina::Patience; auto value = USE; }
namespace patina::detail { auto value = USE; }
"""
OF_RETRY = SPELLINGS.replace("USE", "Patience(std::chrono::seconds(1))") + """
static_assert(std::is_same_v<class patina::Patience, patina::mvcc::Patience>);
namespace both_directives { using namespace patina; using namespace patina::mvcc; Patience* value; }
using FoundByArgument = decltype(insist(qualified::value, [] {}));
"""
OF_CHANNEL = SPELLINGS.replace("USE", "Patience::forever()")
OF_BOTH = """
auto timeout = patina::Patience::forever();
patina::mvcc::Patience budget(std::chrono::seconds(1));
"""


@pytest.fixture
def compile_with(root, run):
    def check_syntax(sources, headers, code):
        folders = [*sources.glob("*/src"), *root.glob("labs/*/include")]
        run(os.environ.get("CXX", "c++"), "-std=c++20", "-fsyntax-only", *(f"-I{folder}" for folder in folders),
            "-xc++", "-", input="".join(f"#include <{header}>\n" for header in headers) + code)

    return check_syntax


@pytest.mark.parametrize("header, code", [(CHANNEL, OF_CHANNEL), (RETRY, OF_RETRY)], ids=["channel", "retry"])
def test_each_alone_has_the_name(root, compile_with, header, code):
    compile_with(root / "solutions", [header], code)


@pytest.mark.parametrize("step", [1, -1], ids=["forwards", "backwards"])
@pytest.mark.parametrize("version, tree", [
    pytest.param(version, tree, marks=() if (version, tree) == (LATEST, "solutions") else pytest.mark.full)
    for version in RELEASES for tree in ("solutions", "labs")])
def test_old_files_of_both_labs_compile_together(root, run, compile_with, tmp_path, version, tree, step):
    run("git", "archive", "-o", tmp_path / "old.tar", commit_of(version), f"{tree}/*/src/*", cwd=root)
    run("tar", "xf", "old.tar", cwd=tmp_path)
    headers = [path.relative_to(folder) for folder in sorted(tmp_path.glob("*/0[24]-*/src"))
               for path in sorted(folder.rglob("*.hpp")) if "Patience" in path.read_text()]
    compile_with(tmp_path / tree, headers[::step], OF_BOTH)
