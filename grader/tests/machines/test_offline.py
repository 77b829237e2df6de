# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The USB stick of docs/workshop.md, on a Debian that is some updates behind and has no network."""

import platform
import re
import shlex
import shutil

import pytest
from bare_root import BareRoot

STICK = "media/MY STICK/packages"
INSTALL = f"sh '/{STICK}/install.sh'"
SIBLINGS = "systemd systemd-sysv locales sqlite3 openssl" + (" libc6-i386" if platform.machine() == "x86_64" else "")


def age(status):
    """Makes glibc and SQLite look outdated, by editing their versions in dpkg's status file, including where other
    packages depend on these exact versions.

    Installing an old Debian would not be enough. A mirror keeps no versions from before the last point release, so that
    system might be outdated only in packages that the course's installation never touches.
    """
    text = status.read_text()
    for name in ("libc6", "libsqlite3-0"):
        version = re.search(rf"^Package: {name}\n(?:.+\n)*?Version: (.+)", text, re.M)[1]
        text = re.sub(rf" {re.escape(version)}(?=[)\n])", f" {version}~old", text)
    status.write_text(text)


class Laptop(BareRoot):
    def type(self, line, network=False, **options):
        return super().type(line, home="/tmp", network=network, **options)

    def packages(self):
        lines = self.type("dpkg-query -W -f '${db:Status-Status} ${Package} ${Version}\n'").stdout.splitlines()
        return dict(line.split()[1:] for line in lines if line.startswith("installed "))

    def sources(self):
        return self.type("find /etc/apt /var/lib/apt/lists -type f -exec sha256sum {} + | sort").stdout


@pytest.fixture(scope="module")
def laptop(root, run):
    system = platform.freedesktop_os_release()
    if system["ID"] != "debian":
        pytest.skip("the stick has to be made on Debian")
    base = BareRoot(run, root / "build/offline/base").make(system["VERSION_CODENAME"]).folder
    laptop = Laptop(run, root / "build/offline/laptop")
    shutil.rmtree(laptop.folder, ignore_errors=True)
    run("cp", "-a", base, laptop.folder)
    laptop.type("apt-get update && DEBIAN_FRONTEND=noninteractive "
                f"apt-get install -y --no-remove --no-install-recommends {SIBLINGS} && apt-get clean", network=True)
    age(laptop.folder / "var/lib/dpkg/status")
    run("sh", root / "grader/cmake/download.sh", laptop.folder / STICK)
    (laptop.folder / "media").chmod(0o700)
    return laptop


def test_the_names_fit_a_fat_file_system(laptop):
    names = [file.name.lower() for file in (laptop.folder / STICK).rglob("*")]
    assert len(set(names)) == len(names)
    assert all(re.fullmatch(r"[a-z0-9+.-]+", name) for name in names)


def test_nothing_changes_without_a_yes(laptop):
    before = laptop.packages()
    assert "Go on?" in laptop.type(INSTALL, status=75).stdout
    laptop.type(f"{INSTALL} -s")
    assert laptop.packages() == before


def test_a_locked_package_that_the_stick_lacks_stops_the_install(laptop):
    control = ("Package: locked\nVersion: 1\nArchitecture: all\nMaintainer: nobody\nDescription: a test\n"
               f"Depends: libc6 (= {laptop.packages()['libc6']})")
    laptop.type(f"cd /tmp && mkdir -p locked/DEBIAN && echo {shlex.quote(control)} >locked/DEBIAN/control && "
                "dpkg-deb -b locked && dpkg -i locked.deb")
    before = laptop.packages()
    assert "Nothing was changed" in laptop.type(f"{INSTALL} -y", status=75).stderr
    assert laptop.packages() == before
    laptop.type("dpkg --purge locked")


def test_the_install_removes_nothing_and_announces_its_upgrades(laptop, record_property):
    before, sources = laptop.packages(), laptop.sources()
    offered = re.findall(r"^Package: (.+)\n(?:.+\n)*?Version: (.+)",
                         (laptop.folder / STICK / "Packages").read_text(), re.M)
    behind = {name for name, version in offered if before.get(name, version) != version}
    assert {"libc6", "libc-bin", "locales", "sqlite3"} <= behind
    said = laptop.type(f"echo y | {INSTALL}").stdout
    after = laptop.packages()
    assert before.keys() <= after.keys()
    upgraded = {name for name in before if after[name] != before[name]}
    assert upgraded == set(re.search(r"requires it:(.*)", said)[1].split())
    assert {"libc6", "sqlite3"} <= upgraded < behind
    assert laptop.sources() == sources
    assert "has all" in laptop.type(f"apt-get check && {INSTALL}").stdout
    record_property("packages", f"{len(behind)} behind, {len(upgraded)} upgraded, {len(after) - len(before)} new")
    record_property("behind by the suite alone", sum("~old" not in before[name] for name in behind))


def test_a_guest_gets_a_verdict(laptop, copy_course):
    laptop.add_toolchain()  # the guest has got it at home
    copy_course(laptop.folder / "evening")
    laptop.type(f"{INSTALL} -y && chown -R 1000:1000 /evening")
    assert "NOT_IMPLEMENTED" in laptop.type("cd /evening && ./grade run 1a", user="1000:1000", status=1).stdout
