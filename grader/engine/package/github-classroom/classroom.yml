# Judges each push. The names "Autograding Tests" and "run-autograding-tests" are those by which GitHub
# Classroom finds the score (https://github.com/classroom-resources/autograding-grading-reporter).
name: Autograding Tests
on: [push, workflow_dispatch, repository_dispatch]
permissions:
  actions: read
  checks: write
  contents: read
jobs:
  run-autograding-tests:
    runs-on: ubuntu-24.04
    if: github.actor != 'github-classroom[bot]'
    timeout-minutes: 60
    env:
      CCACHE_COMPILERCHECK: '%compiler% --version'  # each run installs the compiler anew, which may change its mtime
    steps:
      - uses: actions/checkout@v6
      - uses: mamba-org/setup-micromamba@v3  # for GCC 16 and CMake 4.4
        with:
          init-shell: none
      - uses: actions/cache/restore@v5
        id: ccache
        with:
          path: ~/.cache/ccache
          key: patina-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: patina-
      - run: sh grader/engine/package/judge_push.sh @WHAT@
      # actions/cache alone saves only after a green job, and a lab is red until it is finished
      # (https://github.com/actions/cache/tree/main/save#always-save-cache).
      - uses: actions/cache/save@v5
        if: always()
        with:
          path: ~/.cache/ccache
          key: ${{ steps.ccache.outputs.cache-primary-key }}
