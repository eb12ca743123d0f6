# Publishes the book on GitHub Pages after each push to the default branch. To turn this on, choose "GitHub Actions" under
# Settings, Pages, Source.
name: book
on: [push, workflow_dispatch]

permissions:
  contents: read
  pages: write
  id-token: write

jobs:
  book:
    if: github.event.repository.has_pages && github.ref_name == github.event.repository.default_branch
    concurrency: book
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 20
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v4
      - run: ./lab book
      - uses: actions/upload-pages-artifact@v3
        with: {path: build/book}
      - uses: actions/deploy-pages@v4
        id: deployment
