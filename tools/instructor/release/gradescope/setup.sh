#!/usr/bin/env bash
# The Dockerfile runs this once. It installs the packages and compiles the grader.
set -e
cd /autograder/source/octet
tools/install-toolchain
PATH=/opt/octet/bin:$PATH
mkdir -p .lab
tools/install tools/packages/build.txt

# Submissions are compiled and run as other users, who need to traverse these folders but must not read the tests.
hide() {
  chmod -R go-rwx /autograder/source
  find /autograder/source -type d -exec chmod go+x {} +
}

# This starts no jail, so it also works under the emulators of Apple silicon.
build_grader() {
  ./lab grade STAGE --submission stageSTAGE-*/starter --list
}

# We save what we compile, as our Debian package does. If an image's timestamps mislead Ninja, it then only copies files.
hide
cmake --preset dev -DOCTET_PRECOMPILED=/autograder/source/precompiled -DOCTET_RECORD=ON
build_grader
cmake --preset dev -DOCTET_RECORD=OFF
build_grader
hide # also covers the new build output
