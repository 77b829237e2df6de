# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""cpack's packages work: the .deb files on a Debian that has only the toolchain, and the archives in a home folder of
this machine.
"""

import os
import platform
import re
import shutil

import pytest
from bare_root import BareRoot

# The node avoids the default ports, which a real node on this machine may be using.
SINGLE_NODE = """
export PATINA_SERVER=127.0.0.1:16381
cd "$(mktemp -d -p ~)"
patina node --id 1 --data data --redis $PATINA_SERVER --peers 1=127.0.0.1:17101 &
for try in 1 2 3 4 5 6 7 8 9; do patina put city Bergen && break; sleep 1; done
patina get city
kill $!
wait $!
"""


@pytest.fixture(scope="module")
def packages(root, run, grade, need, scratch):
    need("dpkg-shlibdeps")
    need("file")
    folder = scratch("packages")
    run("cpack", "--config", "build/grader/CPackConfig.cmake", cwd=root)
    assert "\nrain" in grade("demo", "labs/05-cluster/apps/patina/tour.txt").stdout
    run("cpack", "--config", "build/release/CPackConfig.cmake", cwd=root)
    for name in ("patina-grader", "patina-cluster"):
        assert any(folder.glob(f"{name}_*.deb")) and any(folder.glob(f"{name}-[0-9]*.tar.gz"))
    return folder


@pytest.fixture(scope="module", params=["archives", "deb"])
def machine(request, root, run, scratch, packages):
    """Installs the packages. Returns the machine's home folder, and a function that runs a shell line on the machine.
    """
    if request.param == "archives":
        home = scratch("packages-home")
        (home / ".local").mkdir()
        for archive in packages.glob("*.tar.gz"):
            run("tar", "-xzf", archive, "-C", home / ".local", "--strip-components=2")
        settings = [f"PATH={home}/.local/bin:{os.environ['PATH']}", f"HOME={home}", "TERM=dumb"]
        return home, lambda line, network=True: run("env", "-i", *settings, "sh", "-c", line)
    debian = BareRoot(run, root / "build/packages-root").make(platform.freedesktop_os_release()["VERSION_CODENAME"])
    debian.add_toolchain().type("rm -rf /tmp/* /root/course /root/.cache")
    for package in packages.glob("*.deb"):
        shutil.copy(package, debian.folder / "tmp")
    debian.type("apt-get update && "
                "DEBIAN_FRONTEND=noninteractive apt-get install --no-remove -y --reinstall /tmp/*.deb")
    return debian.folder / "root", debian.type


def test_a_clone_gets_its_first_verdict_from_the_installed_grader(machine, copy_course, record_property):
    home, type_line = machine
    course = copy_course(home / "course")
    before = os.times()
    assert "PASS" in type_line("cd ~/course && ./grade run 1a.01 --tree solutions", network=False).stdout
    after = os.times()
    cpu_s = after.children_user + after.children_system - before.children_user - before.children_system
    record_property("seconds of CPU", round(cpu_s))
    assert not (course / "build/grader").exists()


def test_the_installed_cluster_answers_and_has_symbols_for_a_profiler(machine):
    _, type_line = machine
    assert " T main\n" in type_line('nm "$(command -v patina)"').stdout
    assert re.search("(?m)^Oslo", type_line("printf 'put city Oslo\\nget city\\n' | patina demo").stdout)
    assert re.search("(?m)^Bergen", type_line(SINGLE_NODE).stdout)
