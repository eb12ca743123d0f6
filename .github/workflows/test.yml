name: test
on: [push, pull_request]
permissions:
  contents: read
jobs:
  test:
    strategy:
      matrix:
        debian: [12, 13]
    runs-on: ubuntu-latest
    container: debian:${{ matrix.debian }}
    timeout-minutes: 45
    steps:
      - run: apt-get update && apt-get install -y git
      - uses: actions/checkout@v4
      - run: chown -R root . && ./lab test
