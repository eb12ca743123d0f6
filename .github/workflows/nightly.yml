# Runs every task of ./lab test all, from scratch and without any cache, and the README's quick start on Ubuntu
# (docs/maintain/build.md).
#
# A schedule also runs in private copies, where a few nights would use up a month's minutes. There it runs only if you
# start it, or once the variable OCTET_NIGHTLY is "true".
name: nightly
on:
  schedule: [{cron: '17 3 * * *'}]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  shard:
    if: github.event.repository.visibility == 'public' || github.event_name == 'workflow_dispatch' || vars.OCTET_NIGHTLY == 'true'
    strategy:
      fail-fast: false
      matrix:
        # A test compares this list with .ci/shards.txt.
        shard: [lint-graders, lint-stages, lint-rest, commands-1-4, commands-5-8, commands-rest, browser, sandboxes,
                service, term, programs, checkpoints, plain, mutants-4, stage1, stage2, stage3, stage4, stage5, stage6,
                stage7, stage8, runtime, tools]
    runs-on: ubuntu-latest
    container:
      # The sandboxes are built with Debian 13's Emscripten.
      image: ${{ matrix.shard == 'sandboxes' && 'debian:13' || 'debian:12' }}
      options: --privileged --init  # the jail and the hosts need namespaces
    timeout-minutes: 150
    steps:
      - run: apt-get update && apt-get install -y git
      - uses: actions/checkout@v4
        with: {fetch-depth: 0}  # some tests clone the repository
      - run: chown -R root .
      - uses: mamba-org/setup-micromamba@v2
        with: {micromamba-binary-path: /usr/local/bin/micromamba, init-shell: none}
      - run: tools/install-toolchain
      - uses: actions/setup-node@v6
        with: {node-version: 26}
      - if: matrix.shard == 'sandboxes'
        run: apt-get install -y --no-install-recommends emscripten
      - run: .ci/shard ${{ matrix.shard }}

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
      - uses: actions/checkout@v4
        with: {fetch-depth: 0}
      - uses: mamba-org/setup-micromamba@v2
        with: {micromamba-binary-path: /usr/local/bin/micromamba, init-shell: none}
      - run: sudo tools/install-toolchain
      - uses: actions/setup-node@v6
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
