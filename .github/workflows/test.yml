# Runs the fixed gate on each pull request, and again once it is merged. nightly.yml runs everything else.
#
# A private repository pays for its minutes, so there it runs only if you start it, or once the variable OCTET_ACTIONS is
# "true".
name: test
on:
  pull_request:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

# A new commit cancels the run that it supersedes.
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  gate:
    if: github.event.repository.visibility == 'public' || github.event_name == 'workflow_dispatch' || vars.OCTET_ACTIONS == 'true'
    strategy:
      fail-fast: false
      matrix:
        image: ['debian:12', 'debian:13', 'ubuntu:24.04']
    runs-on: ubuntu-latest
    container:
      image: ${{ matrix.image }}
      options: --privileged --init  # the jail and the hosts need namespaces
    timeout-minutes: 90
    env:
      CCACHE_DIR: /var/cache/ccache
      CCACHE_MAXSIZE: 1G
    steps:
      - run: apt-get update && apt-get install -y ccache git
      - uses: actions/checkout@v7
      - uses: actions/cache@v6  # only object files, which make the gate faster but can't change its verdict
        with:
          path: ${{ env.CCACHE_DIR }}
          key: ${{ matrix.image }}-${{ github.sha }}
          restore-keys: ${{ matrix.image }}-
      - run: chown -R root .
      - uses: mamba-org/setup-micromamba@v3
        with: {micromamba-binary-path: /usr/local/bin/micromamba, init-shell: none}
      - run: tools/install-toolchain
      - uses: actions/setup-node@v7
        with: {node-version: 26}
      - run: .ci/run
