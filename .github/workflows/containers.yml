# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Types the README's commands through a real Docker and a real Podman, which the stages of ./test cannot do.
name: containers
on:
  push:
    branches: [main]
    paths: [Containerfile, grade, '.devcontainer/**', 'grader/cmake/**', .github/workflows/containers.yml]
  schedule:
    - cron: '47 3 * * 0'
  workflow_dispatch:
permissions:
  contents: read
defaults:
  run:
    shell: bash  # with pipefail
jobs:
  grade:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        engine: [docker, podman]
    env:
      PATINA_ENGINE: ${{ matrix.engine }}
    steps:
      - uses: actions/checkout@v6
      - name: Take the route of a Mac, whose engine has no AppArmor
        run: |
          sed -i 's/^  Linux | /  /' grade
          sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: ./grade | tee /dev/stderr | grep -E '\./grade \w+ 1a'
      - run: ./grade demo <labs/05-cluster/apps/patina/tour.txt | tee /dev/stderr | grep -E '^(patina> )?rain$'
      - run: ./grade doctor
      - run: ./grade run 1a --tree solutions
      - run: ./grade lint 01 --tree solutions || [ $? = 1 ]  # it may have advice
      - run: ./grade bench 01 --tree solutions || [ $? = 1 ]  # a shared machine may miss a goal
      - name: The zip and the progress are on the host, and the build is not
        run: |
          ./grade submit 1a || [ $? = 1 ]  # the starter fails its tests
          unzip -t build/submit/patina-01.zip
          test -O .grader/progress.sqlite3
          test ! -e build/grader
          "$PATINA_ENGINE" volume ls | grep patina-
      - run: ./grade clean
  # ./test starts no container, so it is typed in the dev container.
  dev-container:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
      - run: npm install --global @devcontainers/cli
      - run: devcontainer up --workspace-folder .
      - run: devcontainer exec --workspace-folder . sh grader/tests/linters.sh install
      - run: devcontainer exec --workspace-folder . ./test
      - name: No linter is skipped
        run: |
          for stage in linters style format scripts; do
            devcontainer exec --workspace-folder . ./test --stage "$stage" --no-skips
          done
