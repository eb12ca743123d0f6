#include "tools/maintainer/selftest/texts/terminals.h"

#include <gtest/gtest.h>

#include "runtime/temporary_folder.h"

namespace octet::selftest {
namespace {

TEST(Terminals, ReturnTheEndOfACommand) {
  Terminals terminals("greeting=hello");
  const Terminals::Outcome outcome = terminals.type("echo $greeting; echo you >&2; exit 3");
  EXPECT_EQ(outcome.status, 3);
  EXPECT_EQ(outcome.output, "hello\nyou\n");
}

TEST(Terminals, RememberFoldersAndVariables) {
  Terminals terminals("");
  terminals.type("cd /usr");
  terminals.type("export NAME=ann");
  EXPECT_EQ(terminals.type("echo $PWD $NAME").output, "/usr ann\n");
}

TEST(Terminals, LetAServerGoOnUntilCtrlC) {
  const TemporaryFolder folder;
  Terminals terminals("cd " + folder.path().string());
  const Terminals::Outcome server = terminals.type(
      "trap 'echo stopped >log; exit' INT; mkfifo door; echo 'listening; Ctrl-C stops'; seq 100000;"
      "echo welcome >door; while true; do sleep 0.1; done");
  EXPECT_EQ(server.output, "listening; Ctrl-C stops\n");
  EXPECT_EQ(terminals.type("cat door").output, "welcome\n");

  EXPECT_TRUE(terminals.stop_last());
  EXPECT_FALSE(terminals.stop_last());
  EXPECT_EQ(terminals.type("cat log").output, "stopped\n");
}

TEST(Terminals, StopWhatCtrlCHasMissed) {
  Terminals terminals("");
  terminals.type("trap '' INT; sleep 1000 & echo 'Ctrl-C stops'");
  EXPECT_TRUE(terminals.stop_last());
}

TEST(Terminals, StopABenchWhenItBeginsToMeasure) {
  Terminals terminals("");
  EXPECT_EQ(terminals.type("echo 'measuring; Ctrl-C stops'; while sleep 0.1; do :; done").status,
            0);
  EXPECT_FALSE(terminals.stop_last());
}

}  // namespace
}  // namespace octet::selftest
