# For a tag such as v5.4.0, builds the Debian package, tries it out, and attaches it to that tag's release. Then it
# publishes the students' image.
name: package
on:
  push:
    tags: ['v[0-9]*']

permissions:
  contents: read

jobs:
  build:
    strategy:
      matrix:
        debian: [12, 13]
    runs-on: ubuntu-latest
    container: debian:${{ matrix.debian }}
    timeout-minutes: 90
    defaults:
      run: {shell: bash}
    steps:
      - run: apt-get update && apt-get install -y ca-certificates git
      - uses: actions/checkout@v7
      - run: chown -R root .
      - name: Compare the tag with the version
        run: test "$(./lab --version)" = "octet ${GITHUB_REF_NAME#v}"
      - uses: mamba-org/setup-micromamba@v3
        with: {micromamba-binary-path: /usr/local/bin/micromamba, init-shell: none}
      - run: tools/install-toolchain --for-package
      - run: ./lab release --through 8 --solutions 8 --no-course --out /tmp/course
      - run: /tmp/course/tools/package/build
      - uses: actions/upload-artifact@v7
        with: {name: 'debian${{ matrix.debian }}', path: '*.deb'}

  # A fresh machine, without the checkout.
  try:
    needs: build
    strategy:
      matrix:
        debian: [12, 13]
    runs-on: ubuntu-latest
    container:
      image: debian:${{ matrix.debian }}
      options: --init
    timeout-minutes: 30
    steps:
      - uses: actions/download-artifact@v8
        with: {name: 'debian${{ matrix.debian }}'}
      - run: apt-get update && apt-get install -y ./octet_*.deb
      - run: useradd --create-home student
      - run: runuser --login student --command 'octet init ~/octet && cd ~/octet && ./lab grade 4 --reference'

  attach:
    needs: try
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v8
      # Both packages have the same name, which a release can't hold twice.
      - run: for file in debian*/*.deb; do name=${file#*/}; mv "$file" "${name%.deb}.${file%/*}.deb"; done
      - run: gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --verify-tag --notes 'See CHANGELOG.md.'
      - run: gh release upload "$GITHUB_REF_NAME" ./*.deb --clobber

  image:
    needs: try
    permissions:
      contents: read
      packages: write
    uses: ./.github/workflows/image.yml
