# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# The toolchain and libraries from conda-forge, for any Linux and without root. ./grade offers to create this
# environment in build/.conda when the system's toolchain or packages will not do: see docs/install.md.
# The Containerfile creates it too.
name: patina
channels:
  - conda-forge
  - nodefaults
dependencies:
  - gxx >=16,<17
  - binutils
  - cmake >=4.4
  - ninja
  - ccache
  - mold
  - cli11
  - fmt
  - nlohmann_json
  - sqlite
  - catch2
  - libboost-devel
  # the demo and the room
  - asio >=1.22
  - tomlplusplus >=3.3
  - libedit
  - openssl >=3
  # judge mode
  - bubblewrap >=0.7
  - libarchive
