name: test
on:
  push:
  pull_request:
  schedule: [{cron: '17 */6 * * *'}]  # catches up on whatever the pushes still owe
permissions:
  contents: read
jobs:
  test:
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
      XDG_CACHE_HOME: /var/cache/ci
      CCACHE_MAXSIZE: 2G
    steps:
      - run: apt-get update && apt-get install -y git
      - uses: actions/checkout@v4
        with: {fetch-depth: 31}  # the last 30 commits decide the order of the tests
      - uses: actions/cache/restore@v4
        id: cache
        with:
          path: /var/cache/ci
          key: ${{ matrix.image }}-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: ${{ matrix.image }}-
      - run: chown -R root . && .ci/run
      - uses: actions/cache/save@v4
        if: always()
        with:
          path: /var/cache/ci
          key: ${{ steps.cache.outputs.cache-primary-key }}
