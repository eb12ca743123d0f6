# After each push, grades the stage that the student worked on most recently.
#
# A private repository pays for its minutes, so there it runs only if you start it, or once the variable OCTET_ACTIONS is
# "true" (Settings, Secrets and variables, Actions).
name: grade
on: [push, workflow_dispatch]

permissions:
  contents: read

# A new commit cancels the run that it supersedes.
concurrency:
  group: grade-${{ github.ref }}
  cancel-in-progress: true

jobs:
  grade:
    if: github.event.repository.visibility == 'public' || github.event_name == 'workflow_dispatch' || vars.OCTET_ACTIONS == 'true'
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 30
    env:
      CCACHE_DIR: /var/cache/ccache
      CCACHE_MAXSIZE: 500M
    defaults:
      run: {shell: bash}
    steps:
      - run: apt-get update && apt-get install -y ccache git
      - uses: actions/checkout@v7
        with: {fetch-depth: 0}
      - uses: mamba-org/setup-micromamba@v3
        with: {micromamba-binary-path: /usr/local/bin/micromamba, init-shell: none}
      - run: tools/install-toolchain
      - uses: actions/cache/restore@v6
        with:
          path: ${{ env.CCACHE_DIR }}
          key: grade-${{ github.sha }}
          restore-keys: grade-
      - run: .github/workflows/grade-last-stage | tee -a "$GITHUB_STEP_SUMMARY"

      # The plain cache action saves only after success, which here means full marks.
      - if: ${{ !cancelled() }}
        uses: actions/cache/save@v6
        with:
          path: ${{ env.CCACHE_DIR }}
          key: grade-${{ github.sha }}
