# shellcheck shell=bash
# The beginning of a test that is a shell script. It sets `root` to our tree, and enters a temporary folder, `work`.
set -euo pipefail
# shellcheck disable=SC2034 # the tests use it
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

# expect CLAIM PATTERN COMMAND...: the pattern has to match all of the command's output, followed by "status N".
expect() {
  local claim=$1 pattern=$2 output status=0
  output=$("${@:3}" 2>&1) || status=$?
  output+="${output:+ }status $status"

  # shellcheck disable=SC2053 # it is a pattern
  if [[ $output != $pattern ]]; then
    printf 'FAILED: %s\nexpected: %s\ngot: %s\n' "$claim" "$pattern" "$output"
    exit 1
  fi
  echo "ok: $claim"
}
