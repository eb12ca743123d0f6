# Runs every task of ./lab test all, from scratch and without any cache (CONTRIBUTING.md).
name: nightly
on:
  schedule: [{cron: '17 3 * * *'}]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  shard:
    strategy:
      fail-fast: false
      matrix:
        # A test compares this list with .ci/shards.txt.
        shard: [lint-graders, lint-stages, lint-rest, commands-1-4, commands-5-8, commands-rest, browser, service, term,
                programs, stage1, stage2, stage3, stage4, stage5, stage6, stage7, stage8, runtime, tools]
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --privileged --init  # the jail and the hosts need namespaces
    timeout-minutes: 150
    steps:
      - run: apt-get update && apt-get install -y git
      - uses: actions/checkout@v4
        with: {fetch-depth: 0}  # some tests clone the repository
      - run: chown -R root .
      - run: .ci/shard ${{ matrix.shard }}
