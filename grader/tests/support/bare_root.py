# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A root folder with nothing but Debian in it. Its mounts live in a namespace, so none is ever left behind."""

import os
import shutil
from pathlib import Path

import pytest
from course_files import ROOT

AUTHORITIES = "etc/ssl/certs/ca-certificates.crt"
LOCAL_AUTHORITIES = "usr/local/share/ca-certificates"

# A script that runs a command inside the root folder. It uses pivot_root, because after a plain chroot the kernel would
# refuse to create the user namespace that judge mode's sandbox needs.
ENTER = """
mount --rbind "$1" "$1"
mount -t proc proc "$1/proc"
mount --rbind /dev "$1/dev"
[ -z "$5" ] || mount --mkdir --bind "$5" "$1/root/.cache/ccache"
cd "$1"
pivot_root . mnt
export PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
umount --lazy /mnt
exec chroot --userspec="$2" --groups= / env -i PATH="$PATH" HOME="$3" TERM=dumb sh -c "$4"
"""


def local_micromamba():
    return shutil.which("micromamba") or pytest.skip("there is no micromamba here")


class BareRoot:
    def __init__(self, run, folder):
        self.run, self.folder = run, folder
        self.compiler_cache = ""

    def share_compiler_cache(self):
        """Makes the user root inside this Debian use the host's ccache folder, which survives when the clone is
        deleted.
        """
        if shutil.which("ccache"):
            self.compiler_cache = self.run("ccache", "--get-config", "cache_dir").stdout.strip()
            os.makedirs(self.compiler_cache, exist_ok=True)
        return self

    def make(self, release):
        """Makes the root folder, or reuses an existing one with all that was installed in it. Skips the test if it
        cannot.
        """
        if os.geteuid() != 0 or self.run("unshare", "--mount", "true", status=None).returncode != 0:
            pytest.skip("a bare root of Debian needs root, and the right to mount")
        if not (self.folder / "complete").exists():
            self.bootstrap(release)
        if os.path.exists("/etc/resolv.conf"):
            shutil.copyfile("/etc/resolv.conf", self.folder / "etc/resolv.conf")
        return self

    def trust_local_authorities(self):
        """This machine may reach the registries through a proxy. Debian's ca-certificates will then trust it too."""
        if Path("/", LOCAL_AUTHORITIES).exists():
            shutil.copytree(Path("/", LOCAL_AUTHORITIES), self.folder / LOCAL_AUTHORITIES, dirs_exist_ok=True)
        return self

    def add_micromamba(self):
        """Adds this machine's micromamba, and the CA certificates that it needs."""
        shutil.copy(local_micromamba(), self.folder / "usr/local/bin")
        (self.folder / AUTHORITIES).parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(Path("/", AUTHORITIES), self.folder / AUTHORITIES)
        return self

    def add_toolchain(self):
        """Adds a GCC 16 that uses Debian's libraries, and CMake 4.4, but no package of Debian."""
        if not (self.folder / "usr/local/bin/ctest").is_symlink():  # the script makes this link last
            shutil.copy(ROOT / "grader/tests/toolchain.sh", self.folder / "usr/local/sbin")
            self.add_micromamba().type("sh /usr/local/sbin/toolchain.sh", network=True)
        return self

    def bootstrap(self, release):
        if not shutil.which("debootstrap"):
            pytest.skip("there is no debootstrap here")
        sources = self.run("apt-get", "indextargets", "--format", "$(REPO_URI)", "Created-By: Packages",
                           "Origin: Debian").stdout.split()
        mirrors = [source for source in sources if "security" not in source]
        if not mirrors:
            pytest.skip("apt knows no mirror of Debian")
        shutil.rmtree(self.folder, ignore_errors=True)
        self.folder.mkdir(parents=True)
        made = self.run("debootstrap", "--variant=minbase", release, self.folder, mirrors[0], status=None, merged=True)
        if made.returncode != 0:
            pytest.skip(f"debootstrap failed: {made.stdout.splitlines()[-1]}")
        (self.folder / "etc/dpkg/dpkg.cfg.d/speed").write_text("force-unsafe-io\n")  # as in Debian's own images
        (self.folder / "complete").touch()

    def type(self, line, user="0:0", home="/root", network=True, **options):
        namespaces = ["--mount"] if network else ["--mount", "--net"]
        return self.run("unshare", *namespaces, "sh", "-euc", ENTER, "sh", self.folder, user, home, line,
                        self.compiler_cache, **options)
