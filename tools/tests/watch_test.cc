#include <gtest/gtest.h>

#include "runtime/temporary_folder.h"
#include "tools/project/subprocess.h"

namespace octet::lab {
namespace {

/// Watches a tree whose ./lab executes the student's file, which fails at first. In `session`,
/// `round` waits for the end of a round. Returns the selection of each run.
std::string runs_in(const std::string& session) {
  const TemporaryFolder tree;
  const std::string script = R"sh(
    set -e; cd "$0"; mkdir -p tools stage4-raft/starter; cp -r "$1"/tools/{watch,help} tools; mkfifo in out
    export file=stage4-raft/starter/raft.cc
    echo '#!/bin/bash
      echo "run ${*:5}"; eval "$(<$file)"
      printf "      \"%s\": %s,\n" name A.B part_state compiled seed 7 passed $passed >$4; echo "    }" >>$4
      $passed' >lab; chmod +x lab
    save() { echo "$1" >new; touch -d 2001-01-01 new; mv new $file; }
    round() { while read -r line <&3 && [[ $line != *stops ]]; do [[ $line != run* ]] || echo "${line#run };"; done; }
    save passed=false
    tools/watch --seeds 9 4 --watch <>in >out & exec 3<out
    round; eval "$2"; kill $!; cat <&3)sh";
  std::string runs = capture({"bash", "-c", script, tree.path(), OCTET_ROOT, session}).output;
  std::erase(runs, '\n');
  return runs;
}

TEST(Watch, TheFailingTestRunsFirstEvenAfterACompileError) {
  EXPECT_EQ(runs_in("save 'exit 1'; round; save passed=true; round"),
            "--seeds 9;--test A.B --seed 7;--test A.B --seed 7;--seeds 9;");
}

TEST(Watch, ASaveDuringARunCounts) {
  EXPECT_EQ(runs_in("save 'passed=false; echo passed=true >new; mv new $file'; round; round"),
            "--seeds 9;--test A.B --seed 7;--test A.B --seed 7;--seeds 9;");
}

TEST(Watch, EnterRunsAllTests) {
  EXPECT_EQ(runs_in("echo >in; round"), "--seeds 9;--seeds 9;");
}

}  // namespace
}  // namespace octet::lab
