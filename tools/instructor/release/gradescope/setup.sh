#!/usr/bin/env bash
# The Dockerfile runs this once. It installs the packages and compiles the grader.
set -e
cd /autograder/source/octet

# Submissions are compiled and run as other users, who need to traverse these folders but must not read the tests.
hide() {
  chmod -R go-rwx /autograder/source
  find /autograder/source -type d -exec chmod go+x {} +
}

hide
./lab grade STAGE --sealed --submission stageSTAGE-*/starter --list
hide # also covers the new build output
