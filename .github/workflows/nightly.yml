# Runs the complete tests, a ninth of the soak (docs/maintain/testing.md), and the README's quick start on Ubuntu, all
# without any cache.
#
# A schedule also runs in private copies, where a few nights would use up a month's minutes. There it runs only if you
# start it, or once the variable OCTET_NIGHTLY is "true".
name: nightly
on:
  schedule: [{cron: '17 3 * * *'}]
  workflow_dispatch:
    inputs:
      share: {description: 'Which share of the soak to run: a stage, or "common"'}

permissions:
  contents: read

jobs:
  tests:
    if: github.event.repository.visibility == 'public' || github.event_name == 'workflow_dispatch' || vars.OCTET_NIGHTLY == 'true'
    strategy:
      fail-fast: false
      matrix:
        suite: [all, soak]
    runs-on: ubuntu-latest
    container:
      image: debian:13  # the book's games need its Emscripten
      options: --privileged --init  # the jail and the hosts need namespaces
    timeout-minutes: 360
    defaults:
      run:
        shell: bash
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates ccache emscripten git
      - uses: actions/checkout@v7
        with: {fetch-depth: 0}  # some tests clone the repository
      - run: chown -R root .
      - uses: mamba-org/setup-micromamba@v3
        with: {micromamba-binary-path: /usr/local/bin/micromamba, init-shell: none}
      - run: tools/install-toolchain
      - uses: actions/setup-node@v7
        with: {node-version: 26}
      - if: matrix.suite == 'all'
        run: ./lab test all
      - if: matrix.suite == 'soak'
        env:
          SHARE: ${{ inputs.share }}
        run: |
          shares=(common 1 2 3 4 5 6 7 8)
          day=$((EPOCHSECONDS / 86400))
          ./lab test soak "${SHARE:-${shares[day % 9]}}"
      - name: Check that no task lacked its packages
        run: if [ -s .lab/not-installed ]; then cat .lab/not-installed; exit 1; fi

  # Unlike the other jobs, this one runs outside a container, as an ordinary user with sudo.
  quick-start:
    if: github.event.repository.visibility == 'public' || github.event_name == 'workflow_dispatch' || vars.OCTET_NIGHTLY == 'true'
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    defaults:
      run:
        shell: bash  # enables pipefail, so that tee can't hide a failure
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 0}
      - uses: mamba-org/setup-micromamba@v3
        with: {micromamba-binary-path: /usr/local/bin/micromamba, init-shell: none}
      - run: sudo tools/install-toolchain
      - uses: actions/setup-node@v7
        with: {node-version: 26}
      - name: Grade our solution to stage 1
        run: |
          ./lab grade 1 --reference | tee "$RUNNER_TEMP/grade.log"
          grep -F 'score: 100/100' "$RUNNER_TEMP/grade.log"
      - name: Test the project
        run: ./lab test
      - name: Describe the machine
        if: failure()
        run: ./lab doctor
