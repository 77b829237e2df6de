# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Lets the native grader build test programs for arm64 and run them under qemu-user. It writes to one folder only."""

import os
import platform
import shutil

import pytest

TRIPLET = "aarch64-linux-gnu"
LIBRARIES = ["catch2", "libcatch2-dev", "libboost-context*", "libsqlite3-0", "libsqlite3-dev"]

# For binfmt_misc: the first bytes of an arm64 executable, and a mask of the bits that have to match.
MAGIC = r"\x7fELF\x02\x01\x01" + r"\x00" * 9 + r"\x02\x00\xb7\x00"
MASK = r"\xff" * 7 + r"\x00" + r"\xff" * 8 + r"\xfe\xff\xff\xff"


def emulation(run, folder):
    """Returns a command prefix under which the grader builds and runs for arm64, or skips the test."""
    if platform.machine() != "x86_64":
        pytest.skip("this machine is not x86-64")
    for command in (f"{TRIPLET}-g++", "qemu-aarch64", "apt-get", "unshare"):
        if not shutil.which(command):
            pytest.skip(f"{command} is missing")
    version = run(f"{TRIPLET}-g++", "-dumpversion").stdout.strip()
    if int(version.split(".")[0]) < 16:
        pytest.skip(f"{TRIPLET}-g++ is version {version}, and the course needs 16")
    (folder / "bin").mkdir(parents=True, exist_ok=True)
    sysroot = folder / "sysroot"
    namespace = private_binfmt(folder, sysroot)
    if run(*namespace, "true", status=None).returncode != 0:
        pytest.skip("a private binfmt_misc needs user namespaces and Linux 6.7")
    if not sysroot.exists():
        unpack_libraries(run, folder / "apt", sysroot)
    return [*namespace, "env", *cross_environment(folder, sysroot)]


def write_if_changed(path, text, mode=0o644):
    if not path.exists() or path.read_text() != text:
        path.write_text(text)
    path.chmod(mode)
    return path


def private_binfmt(folder, sysroot):
    """Returns a command prefix that registers qemu for arm64 programs. It does so in a new user namespace, so the
    registration disappears when the command ends.
    """
    qemu = write_if_changed(folder / "qemu", f"""#!/bin/sh
exec {shutil.which("qemu-aarch64")} -L /usr/{TRIPLET} -E "LD_LIBRARY_PATH={sysroot}/usr/lib/{TRIPLET}" "$@"
""", 0o755)
    table = "/proc/sys/fs/binfmt_misc"
    script = f'mount -t binfmt_misc none {table} && printf %s "$1" >{table}/register && shift && exec "$@"'
    return ["unshare", "--user", "--map-root-user", "--mount",
            "sh", "-c", script, "sh", f":arm64:M::{MAGIC}:{MASK}:{qemu}:"]


def cross_environment(folder, sysroot):
    for tool in ("addr2line", "ar", "nm"):  # the grader calls them by these names
        write_if_changed(folder / "bin" / tool, f'#!/bin/sh\nexec {TRIPLET}-{tool} "$@"\n', 0o755)
    toolchain = write_if_changed(folder / "toolchain.cmake", f"""set(CMAKE_SYSTEM_NAME Linux)
set(CMAKE_SYSTEM_PROCESSOR aarch64)
set(CMAKE_FIND_ROOT_PATH "{sysroot}")
""")
    return [f"CXX={TRIPLET}-g++", f"CMAKE_TOOLCHAIN_FILE={toolchain}", f"PATH={folder}/bin:{os.environ['PATH']}"]


def unpack_libraries(run, state, sysroot):
    """Downloads the arm64 builds of the installed libraries, with a private apt state and without apt's hooks."""
    shutil.rmtree(state, ignore_errors=True)
    (state / "lists/partial").mkdir(parents=True)
    (state / "status").touch()
    (state / "apt.conf").write_text(f"""#clear APT::Update;
#clear APT::Architectures;
APT::Architecture "arm64";
APT::Architectures {{ "arm64"; }};
Acquire::Languages "none";
Dir::State "{state}";
Dir::State::status "{state}/status";
Dir::Cache "{state}";
""")
    known = run("dpkg-query", "--show", "--showformat=${db:Status-Status} ${Package}\n", *LIBRARIES, status=None)
    packages = [line.split()[1] for line in known.stdout.splitlines() if line.startswith("installed ")]
    for words in (["update"], ["download", *packages]):
        done = run("apt-get", "-c", state / "apt.conf", *words, cwd=state, status=None)
        if done.returncode != 0:
            pytest.skip("apt cannot download libraries for arm64: " + done.stderr.strip().split("\n")[-1])
    for package in state.glob("*.deb"):
        run("dpkg-deb", "--extract", package, state / "unpacked")
    (state / "unpacked").rename(sysroot)
    shutil.rmtree(state)
