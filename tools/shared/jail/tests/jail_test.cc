#include "tools/shared/jail/jail.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <fstream>
#include <string>

#include "runtime/process/child_process.h"
#include "runtime/temporary_folder.h"

namespace octet::jail {
namespace {

struct RunResult {
  int status = 0;
  std::string text;  // stdout and stderr
};

RunResult run(const Command& command) {
  ChildProcess process(
      {.command = command, .output = Launch::Output::pipe, .errors = Launch::Output::pipe});
  RunResult ran;
  while (const auto line = process.read_line()) ran.text += *line + '\n';
  ran.status = process.wait().exit_code;
  return ran;
}

RunResult run_shell(const std::string& script, const Jail& jail = {}) {
  return run(jailed({"bash", "-c", script}, jail));
}

bool has(const RunResult& ran, const std::string& text) {
  return ran.text.find(text) != std::string::npos;
}

void write(const std::filesystem::path& file, const std::string& text) {
  std::ofstream(file) << text << '\n';
}

/// Skips the test unless this machine supports full isolation.
class JailTest : public testing::Test {
 protected:
  void SetUp() override {
    if (const std::string& missing = weakness(); !missing.empty()) GTEST_SKIP() << missing;
  }
};

TEST_F(JailTest, AProgramRunsAsOutside) {
  EXPECT_EQ(run_shell("echo hello; echo world >&2; exit 7").status, 7);
  EXPECT_EQ(run_shell("echo hello").text, "hello\n");
  EXPECT_EQ(run_shell("kill -SEGV $$", {.processes = true}).status, 128 + SIGSEGV);
  EXPECT_EQ(run(jailed({"no-such-program"}, {})).status, 127);
}

TEST_F(JailTest, OnlyReadablePathsAreVisible) {
  const TemporaryFolder folder;
  std::filesystem::permissions(folder.path(), std::filesystem::perms{0755});
  const std::string mine = folder.path() / "mine";
  const std::string theirs = folder.path() / "theirs";
  write(mine, "my text");
  write(theirs, "their text");

  const std::string of_tree = std::filesystem::read_symlink("/proc/self/exe");
  const RunResult ran =
      run(jailed({"cat", mine, theirs, "/etc/passwd", of_tree}, {.readable = {mine}}));
  EXPECT_TRUE(has(ran, "my text")) << ran.text;
  EXPECT_FALSE(has(ran, "their text")) << ran.text;
  EXPECT_FALSE(has(ran, "root:x:")) << ran.text;
  EXPECT_TRUE(has(ran, "jail_test: No such file")) << ran.text;

  EXPECT_NE(run_shell("echo changed > " + mine, {.readable = {mine}}).status, 0);
}

TEST_F(JailTest, AWritableFolderKeepsItsFiles) {
  const TemporaryFolder folder;
  const std::string path = folder.path();
  EXPECT_EQ(run_shell("echo made > made", {.writable = {path}, .folder = path}).status, 0);
  EXPECT_TRUE(std::filesystem::exists(folder.path() / "made"));
}

TEST_F(JailTest, WithoutFilesNothingCanBeWritten) {
  EXPECT_NE(run_shell("echo x >/tmp/x", {.max_file_mb = 0}).status, 0);
  EXPECT_EQ(run_shell("echo hello", {.max_file_mb = 0}).text, "hello\n");
}

TEST_F(JailTest, AllFilesTogetherHaveALimit) {
  const TemporaryFolder folder;
  const std::string path = folder.path();

  const RunResult ran =
      run_shell("while head -c 1M /dev/urandom >file; do rm file; done",
                {.writable = {path}, .folder = path, .processes = true, .max_written_mb = 20});
  EXPECT_TRUE(has(ran, "the program was stopped after 20 MB of files")) << ran.text;
}

TEST_F(JailTest, FilesCanBeShared) {
  const TemporaryFolder folder;
  std::filesystem::permissions(folder.path(), std::filesystem::perms::all);
  const std::string file = folder.path() / "made";
  const char* const before = std::getenv("TMPDIR");
  const std::string restored = before != nullptr ? before : "";

  setenv("TMPDIR", folder.path().c_str(), 1);
  const RunResult alone = run_shell("echo made > " + file);
  const RunResult sharing = run_shell("echo made > " + file + "; id -u", {.shares_files = true});
  if (restored.empty()) {
    unsetenv("TMPDIR");
  } else {
    setenv("TMPDIR", restored.c_str(), 1);
  }

  EXPECT_NE(alone.status, 0) << alone.text;
  EXPECT_EQ(sharing.status, 0) << sharing.text;
  EXPECT_NE(sharing.text, "0\n") << "it must not be root";
  EXPECT_TRUE(std::filesystem::exists(file));
}

TEST_F(JailTest, TheRestIsReadOnly) {
  const RunResult ran = run_shell(
      "for f in / /usr /dev /etc /proc/sys; do echo > $f/x; done; echo > /tmp/x && echo done");
  EXPECT_TRUE(has(ran, "done")) << ran.text;
  EXPECT_EQ(std::ranges::count(ran.text, '\n'), 6) << ran.text;
}

TEST_F(JailTest, OtherProcessesAndVariablesAreHidden) {
  EXPECT_FALSE(has(run_shell("echo /proc/[0-9]*"), std::to_string(getpid())));
  setenv("OCTET_SECRET", "secret", 1);
  EXPECT_FALSE(has(run_shell("export"), "OCTET_SECRET"));
  EXPECT_TRUE(has(run_shell("export", {.environment = {"OCTET_TOLD=yes"}}), "OCTET_TOLD=\"yes\""));
}

/// Hiding bubblewrap from the PATH forces the jail to run without namespaces.
TEST(WeakJail, ItsHomeIsNotTmp) {
  Command command = jailed({"bash", "-c", "test -e $HOME || echo homeless"}, {.best_effort = true});
  command.insert(command.begin(), {"env", "PATH=/nowhere"});
  const RunResult ran = run(command);
  EXPECT_TRUE(has(ran, "use the network and see other processes")) << ran.text;
  EXPECT_TRUE(has(ran, "homeless")) << ran.text;
}

RunResult run_on(const std::string& machine, const std::string& script) {
  Command command = jailed({"bash", "-c", script}, {.max_output_mb = 1, .best_effort = true});
  command.insert(command.begin(), {AS_MACHINE, machine});
  return run(command);
}

TEST(WeakJail, RefusesCallsAndStopsProgramsOnOtherKernels) {
  for (const char* const machine : {"listener", "old-kernel", "docker,listener,old-kernel"}) {
    EXPECT_EQ(run_on(machine, "kill -0 $$ || exit 7").status, 7) << machine;
    EXPECT_EQ(run_on(machine, "exec yes a line without much meaning").status, 128 + SIGKILL)
        << machine;
  }
}

TEST(WeakJail, HidesFilesOrSaysThatItCannot) {
  const std::string script = "read line </etc/passwd && echo $line";
  const RunResult ran = run_on("docker", script);
  EXPECT_EQ(has(ran, "root:"), has(ran, "a solution can read files")) << ran.text;
  EXPECT_TRUE(has(run_on("docker,old-kernel", script), "a solution can read files"));
}

TEST(WeakJail, MovesFilesBetweenItsFolders) {
  const TemporaryFolder folder;
  const std::string path = folder.path();
  Command command =
      jailed({"bash", "-c", "mkdir in && echo text >in/file && ln in/file file && cat file"},
             {.writable = {path}, .folder = path, .processes = true, .best_effort = true});
  command.insert(command.begin(), {AS_MACHINE, "docker"});
  EXPECT_TRUE(has(run(command), "text\n"));
}

TEST_F(JailTest, ATreeInUsrIsHidden) {
  EXPECT_NE(run_shell("test -e /usr/src -o -e /usr/share -o -e /usr/local/src").status, 0);
}

TEST(WeakJail, RunsNothingWithoutSeccomp) {
  EXPECT_EQ(run_on("no-seccomp", "true").status, 125);
}

TEST_F(JailTest, RefusedCallsAreNamed) {
  EXPECT_TRUE(has(run_shell("ls; true"), "jail: the program tried to start a process"));
  EXPECT_TRUE(has(run_shell("kill -9 1"), "jail: the program tried to send a signal (kill)"));
  EXPECT_TRUE(has(run_shell("exec 3<>/dev/tcp/127.0.0.1/9"),
                  "jail: the program tried to use the network (socket)"));
  EXPECT_TRUE(has(run(jailed({"ln", "-s", "/", "/tmp/link"}, {})),
                  "jail: the program tried to make a link (symlinkat)"));
  EXPECT_TRUE(has(run_shell("ulimit -S -n 4000"),
                  "jail: the program tried to change its limits (prlimit64)"));

  const RunResult left = run_shell("unshare -U true; echo $?", {.processes = true});
  EXPECT_TRUE(has(left, "jail: the program tried to leave its jail (unshare)")) << left.text;
}

TEST_F(JailTest, OutputDoesNotHideRefusedCalls) {
  const std::string line = "\njail: the program tried to send a signal (kill)\n";
  const RunResult in_line = run_shell("printf x >&2; for i in {1..9999}; do :; done; kill -9 1");
  EXPECT_NE(("\n" + in_line.text).find(line), std::string::npos) << in_line.text;

  const RunResult much = run_shell("kill -9 1; for i in {1..9999}; do echo $i; done");
  EXPECT_TRUE(much.text.ends_with(line)) << much.text.substr(much.text.size() - 100);
}

TEST_F(JailTest, SocketsReachOnlyTheJail) {
  const RunResult own = run_shell("exec 3<>/dev/tcp/127.0.0.1/9", {.sockets = true});
  EXPECT_TRUE(has(own, "Connection refused")) << own.text;

  const RunResult outside = run_shell("exec 3<>/dev/tcp/192.0.2.1/9", {.sockets = true});
  EXPECT_TRUE(has(outside, "Network is unreachable")) << outside.text;
}

TEST_F(JailTest, EverythingHasALimit) {
  const RunResult memory =
      run(jailed({"tail", "/dev/zero"}, {.processes = true, .max_memory_mb = 50}));
  EXPECT_TRUE(has(memory, "memory exhausted")) << memory.text;

  const RunResult file = run(
      jailed({"dd", "if=/dev/zero", "of=/tmp/x", "bs=1M"}, {.processes = true, .max_file_mb = 2}));
  EXPECT_NE(file.status, 0);

  const RunResult output = run(jailed({"yes"}, {.max_output_mb = 1}));
  EXPECT_TRUE(has(output, "jail: the program was stopped after 1 MB of output"));

  const RunResult sleeper = run(jailed({"sleep", "1000"}, {.max_wall_seconds = 1}));
  EXPECT_TRUE(has(sleeper, "jail: the program was stopped after 1 seconds")) << sleeper.text;

  EXPECT_GT(run_shell("while :; do :; done", {.max_cpu_seconds = 1}).status, 128);

  const RunResult bomb =
      run_shell("for i in {1..20}; do sleep 9 & done", {.processes = true, .max_tasks = 5});
  EXPECT_TRUE(has(bomb, "Resource temporarily unavailable")) << bomb.text;
}

TEST_F(JailTest, NothingOutlivesIt) {
  const TemporaryFolder folder;
  const std::string path = folder.path();
  const std::string script = "trap '' TERM; exec 5>>alive; flock 5; echo begun; sleep 1000";
  const Jail jail{.writable = {path}, .folder = path, .processes = true};
  ChildProcess process(
      {.command = jailed({"bash", "-c", script}, jail), .output = Launch::Output::pipe});
  EXPECT_EQ(process.read_line(), "begun");

  process.signal(SIGTERM);
  EXPECT_EQ(process.wait().exit_code, 128 + SIGKILL);
  EXPECT_EQ(run({"flock", "--nonblock", path + "/alive", "true"}).status, 0);
}

TEST_F(JailTest, ItEndsIfBubblewrapIsKilledWhileStarting) {
  const TemporaryFolder folder;
  write(folder.path() / "bwrap", "#!/bin/sh\n/bin/sleep infinity & kill -KILL $$");
  std::filesystem::permissions(folder.path() / "bwrap", std::filesystem::perms::owner_all);

  Command command = jailed({"true"}, {});
  command.insert(command.begin(), {"env", "PATH=" + folder.path().string()});
  EXPECT_EQ(run(command).status, 125);
}

TEST_F(JailTest, AnInheritedDescriptorStaysOpen) {
  Command command = {"bash", "-c", "exec 5< <(echo through the channel); exec \"$@\"", "bash"};
  const Command inside = jailed({"bash", "-c", "read -r line <&5; echo $line"}, {});
  command.insert(command.end(), inside.begin(), inside.end());
  EXPECT_EQ(run(command).text, "through the channel\n");
}

}  // namespace
}  // namespace octet::jail
