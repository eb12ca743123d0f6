# Publishes the book on GitHub Pages after each push to the default branch. To turn this on, choose "GitHub Actions" under
# Settings, Pages, Source.
name: book
on: [push, workflow_dispatch]

permissions:
  contents: read

jobs:
  book:
    if: github.event.repository.has_pages && github.ref_name == github.event.repository.default_branch
    concurrency: book
    runs-on: ubuntu-latest
    container: debian:13
    timeout-minutes: 45
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    outputs:
      address: ${{ steps.deployment.outputs.page_url }}
      has_sandboxes: ${{ steps.sandboxes.outcome == 'success' }}
    steps:
      - run: apt-get update && apt-get install -y ca-certificates
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3
        with: {micromamba-binary-path: /usr/local/bin/micromamba, init-shell: none}
      - run: tools/install-toolchain

      # The sandboxes run our solutions, so a course's release can't build them.
      - name: Build the book of a release
        if: hashFiles('tools/maintainer/sandboxes/build') == ''
        run: ./lab book
      - name: Build the book with its sandboxes
        id: sandboxes
        if: hashFiles('tools/maintainer/sandboxes/build') != ''
        run: |
          apt-get update
          apt-get install -y --no-install-recommends emscripten
          ./lab book --sandboxes

      - uses: actions/upload-pages-artifact@v5
        with: {path: build/book}
      - uses: actions/deploy-pages@v5
        id: deployment

  # Until the book has an address, the README links to the source of its front page.
  link-from-readme:
    needs: book
    if: needs.book.outputs.has_sandboxes == 'true'
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
      - run: tools/maintainer/link-to-book "$ADDRESS"
        env:
          ADDRESS: ${{ needs.book.outputs.address }}
