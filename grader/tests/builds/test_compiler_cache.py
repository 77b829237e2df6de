# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""With our settings, ccache notices a header that is saved while it compiles."""

import os
import re

from course_files import write_script

# A compiler wrapper that imitates a user who saves the header twice during one compilation. The second text is saved
# after ccache has preprocessed the source, and the third text just before the real compilation.
COMPILER = """
save() { [ ! -e "$1" ] || mv "$1" answer.hpp; }
case " $* " in *" -E "*) ;; *) save third.hpp ;; esac
PATH=${PATH#*:} command g++ "$@" || exit
save second.hpp
"""


def test_no_object_is_kept_under_a_text_that_it_was_not_made_of(root, run, need, tmp_path):
    def put(answer, name):
        (tmp_path / name).write_text(f"constexpr int answer = {answer};\n")
        os.utime(tmp_path / name, (10**9, 10**9))

    def compile_cached():
        run(need("ccache"), "g++", "-c", "main.cpp", "-o", "main.o", cwd=tmp_path, env={
            "PATH": f"{tmp_path}:{os.environ['PATH']}", "CCACHE_DIR": tmp_path / "cache", "CCACHE_SLOPPINESS": ours})

    ours = re.search(r"CCACHE_SLOPPINESS=([a-z_,]*)", (root / "grader/cmake/policy.cmake").read_text())[1]
    write_script(tmp_path / "g++", COMPILER)
    (tmp_path / "main.cpp").write_text('#include "answer.hpp"\nint main() { return answer; }\n')
    for answer, name in enumerate(["answer.hpp", "second.hpp", "third.hpp"], start=1):
        put(answer, name)
    compile_cached()
    # Go back to the second text. A wrong cache entry would now supply the object that was compiled from the third.
    put(2, "answer.hpp")
    compile_cached()
    run("g++", "main.o", "-o", "main", cwd=tmp_path)
    run(tmp_path / "main", status=2)
