#include "tools/shared/building/compiler_errors.h"

#include <gtest/gtest.h>

#include <optional>
#include <string>

#include "runtime/temporary_folder.h"
#include "tools/shared/building/error_report.h"
#include "tools/shared/building/failed_step.h"
#include "tools/shared/files/files.h"
#include "tools/shared/files/utf16.h"

namespace octet::lab {
namespace {

OwnCode starter_code(const SolutionFiles& files = {}) {
  return {[](const std::string& location) { return location.contains("starter/"); }, files,
          "starter/"};
}

std::optional<std::string> cause_of_first(const CompilerErrors& errors) {
  return find_cause(errors.all().at(0), starter_code());
}

std::vector<CompilerError> errors_in(const std::string& output) {
  CompilerErrors errors("/octet");
  for (const std::string& line : lines_of(output)) errors.read(line);
  return errors.all();
}

constexpr auto error_in_a_library = R"(/octet/starter/a.cc:1:5: warning: unused variable
    1 | int unused;
/octet/starter/a.cc:1:5: note: a note about the warning
In file included from /octet/starter/a.cc:1:
/usr/lib/gcc/../../include/bit:9:3: error: no matching function for call to 'cast'
    9 |   cast(from);
      |   ^~~~
/octet/starter/a.cc:2:8: note: in instantiation of function 'bit_cast' requested here
    2 | auto b = bit_cast<int>(size);
      |          ^
/usr/include/bit:4:1: note: because '4 == 8' evaluated to false
/octet/starter/a.cc:3:1: error: unknown type name 'strng'
    3 | strng c;
/octet/starter/a.cc:3:1: error: unknown type name 'strng'
2 errors generated.
)";

TEST(ErrorReport, LeadsWithHerLineAndKeepsTheFirstErrorWhole) {
  const TemporaryFolder root;
  write_with_folders(root.path() / "starter/a.cc", "int unused;\nauto b = bit_cast<int>(size);\n");
  const ErrorReport report(errors_in(error_in_a_library), starter_code(), root.path());

  EXPECT_EQ(report.location(), "starter/a.cc:2");
  EXPECT_EQ(report.text(), R"(starter/a.cc:2: the error below leads back here
    2 | auto b = bit_cast<int>(size);
/usr/include/bit:9:3: error: no matching function for call to 'cast'
    9 |   cast(from);
      |   ^~~~
/usr/include/bit:4:1: note: because '4 == 8' evaluated to false
starter/a.cc:2:8: note: in instantiation of function 'bit_cast' requested here
    2 | auto b = bit_cast<int>(size);
      |          ^

1 more error:
starter/a.cc:3: error: unknown type name 'strng'
)");
  EXPECT_TRUE(report.beginning({.columns = 80, .rows = 8}).ends_with("evaluated to false\n"));
}

TEST(ErrorReport, EscapesWhatCouldControlTheTerminal) {
  const ErrorReport report(errors_in("starter/a.cc:1:1: error: \x1b[2J"), starter_code(), "/");
  EXPECT_EQ(report.text(), "starter/a.cc:1:1: error: \\x1b[2J\n");
}

TEST(CompilerErrors, LeadToAClassThatOnlyTheMessageNames) {
  const CompilerError error = errors_in("api/a.cc:9:1: error: no member 'f' in 'octet::Log'").at(0);
  EXPECT_EQ(find_cause(error, starter_code({{"log.h", "\nclass Log {};"}})), "starter/log.h:2");
}

TEST(CompilerErrors, LeadToTheCallerOfAMissingFunction) {
  const CompilerError error = errors_in(
                                  "ld.lld: error: undefined symbol: f()\n"
                                  ">>> referenced by a.cc:7 (/octet/starter/a.cc:7)\n")
                                  .at(0);
  EXPECT_EQ(find_cause(error, starter_code()), "starter/a.cc:7");
}

TEST(CompilerErrors, ReadsWhatGccSays) {
  CompilerErrors errors("/octet");
  errors.read("[3/9] Building CXX object x.o");
  errors.read("../../stage1-sockets/starter/client/client.cc: In member function 'void f()':");
  errors.read("../../stage1-sockets/starter/client/client.cc:12:5: error: 'x' was not declared");
  errors.read("/octet/stage1-sockets/starter/client/client.cc:14:5: warning: unused");
  ASSERT_EQ(errors.all().size(), 1u);
  EXPECT_EQ(errors.all()[0].location, "stage1-sockets/starter/client/client.cc:12");
  EXPECT_EQ(errors.all()[0].message, "'x' was not declared");
  EXPECT_EQ(cause_of_first(errors), "stage1-sockets/starter/client/client.cc:12");
}

TEST(CompilerErrors, ReadsPathsWithSpaces) {
  CompilerErrors errors("/home/me/Labs [2026]/octet");
  errors.read("/home/me/Labs [2026]/octet/stage1-sockets/starter/client/client.cc:12:5: error: no");
  ASSERT_EQ(errors.all().size(), 1u);
  EXPECT_EQ(errors.all()[0].location, "stage1-sockets/starter/client/client.cc:12");
}

TEST(CompilerErrors, SaysWhichPackagesAreMissing) {
  CompilerErrors errors("/octet");
  errors.read("packages are missing: sudo apt-get install -y libisal-dev");
  EXPECT_EQ(errors.missing_packages(), "packages are missing: sudo apt-get install -y libisal-dev");
}

TEST(CompilerErrors, LeadsFromAHeaderToTheStudentsLine) {
  CompilerErrors errors("/octet");
  errors.read("/octet/stage1-sockets/starter/client/client.cc:30:9:   required from here");
  errors.read("/usr/include/c++/16/variant:100:3: error: static assertion failed");
  EXPECT_EQ(cause_of_first(errors), "stage1-sockets/starter/client/client.cc:30");
}

TEST(CompilerErrors, ReadsWhatTheLinkerSays) {
  CompilerErrors errors("/octet");
  errors.read(
      "/usr/bin/ld: x.o: in function `f': /octet/build/dev/../../stage1-sockets/api/adapters/"
      "echo.cc:16: undefined reference to `octet::Echo::stop()'");
  ASSERT_EQ(errors.all().size(), 1u);
  EXPECT_EQ(errors.all()[0].location, "stage1-sockets/api/adapters/echo.cc:16");
  EXPECT_EQ(errors.all()[0].message, "undefined reference to `octet::Echo::stop()'");
  EXPECT_EQ(cause_of_first(errors), std::nullopt);
}

TEST(CompilerErrors, ReadsWhatLldSays) {
  CompilerErrors errors("/octet");
  errors.read("ld.lld: error: undefined symbol: octet::Echo::stop()");
  errors.read("ld.lld: error: /tmp/x.o: unknown file type");
  errors.read("ld.lld: error: failed to open x: No space left on device");
  ASSERT_EQ(errors.all().size(), 2u);
  EXPECT_EQ(errors.all()[0].message, "undefined symbol: octet::Echo::stop()");
  EXPECT_EQ(errors.all()[1].message, "unknown file type");
}

std::string fault_after(const char* line, bool has_oom_killer_run = false) {
  FailedStep step("/octet", "/octet/build");
  step.read(line);
  return step.machine_fault(has_oom_killer_run).value_or("none");
}

TEST(FailedStep, BlamesMemoryForAKillOnlyIfTheKernelSaysSo) {
  for (const char* line : {"c++: fatal error: Killed signal terminated program cc1plus",
                           "g++: internal compiler error: Killed (program cc1plus)",
                           "collect2: fatal error: ld terminated with signal 9 [Killed]",
                           "clang++-22: error: unable to execute command: Killed", "Killed"}) {
    EXPECT_TRUE(fault_after(line).ends_with("killed by SIGKILL")) << line;
    EXPECT_TRUE(
        fault_after(line, /*has_oom_killer_run=*/true).starts_with("the build ran out of memory"))
        << line;
  }
}

TEST(FailedStep, NamesTheFaultThatTheToolReports) {
  for (const char* line :
       {"cc1plus: out of memory allocating 65536 bytes after a total of 811008 bytes",
        "LLVM ERROR: out of memory", "virtual memory exhausted: Cannot allocate memory"}) {
    EXPECT_TRUE(fault_after(line).starts_with("the build ran out of memory")) << line;
  }
  for (const char* line :
       {"fatal error: error in backend: IO failure on output stream: No space left on device",
        "/octet/x.cc:9:1: fatal error: error writing to /tmp/c.s: No space left on device",
        "ld.lld: error: failed to open x: Disk quota exceeded"}) {
    EXPECT_TRUE(fault_after(line).starts_with("the disk or your quota is full")) << line;
  }

  EXPECT_TRUE(fault_after("ld.lld: error: cannot open output file x: Read-only file system")
                  .starts_with("the build cannot read or write"));
  EXPECT_EQ(fault_after("clang++-22: error: unable to execute command: Bus error"), "none");
}

TEST(CompilerErrors, LocatesAFileThatClangCannotDecode) {
  for (const std::string includer : {"", "/octet/a.cc:1:10: "}) {
    CompilerErrors errors("/octet");
    errors.read(includer +
                "fatal error: UTF-16 (LE) byte order mark detected in '/octet/b.h', but encoding "
                "is not supported");
    ASSERT_EQ(errors.all().size(), 1u);
    EXPECT_EQ(errors.all()[0].location, "b.h:1");
  }
}

TEST(Utf16, IsRecognizedWithOrWithoutAMark) {
  using namespace std::string_view_literals;
  for (const auto source : {"\xff\xfe#\0"sv, "\xfe\xff\0#"sv, "#\0i\0"sv, "\0#\0i"sv}) {
    EXPECT_TRUE(is_utf16(source));
  }
  for (const auto source : {"#inc"sv, "\0\0\0\0"sv, "#\0"sv, "\xef\xbb\xbf#"sv}) {
    EXPECT_FALSE(is_utf16(source));
  }
}

TEST(CompilerErrors, AnErrorInTheCodeIsNoFaultOfTheMachine) {
  CompilerErrors errors("/octet");
  errors.read("/octet/x.cc:12:5: error: #error Cannot allocate memory");
  errors.read("   12 | #error Cannot allocate memory");
  errors.read("No space left on device:1:2: error: #error as if it came from this file");
  errors.read("/octet/x.cc:1:2: error: error writing to disk");
  EXPECT_EQ(errors.machine_fault(), BuildFault::none);
  EXPECT_EQ(errors.all().size(), 3u);
}

TEST(CompilerErrors, SurvivesALongLine) {
  CompilerErrors errors("/octet");
  errors.read("/octet/x.cc:12:5: error: " + std::string(1'000'000, 'x'));
  EXPECT_EQ(errors.all().size(), 1u);

  // None of these inputs should cause quadratic running time.
  for (const std::string part : {"x", ":1", "x:1: ", "In instantiation of ", "x::"}) {
    std::string line = "undefined reference to In instantiation of octet::codec::x<";
    while (line.size() < 4'000) line += part;
    for (int i = 0; i < 30; ++i) errors.read(line);
  }
  EXPECT_EQ(errors.all().size(), 1u);
}

}  // namespace
}  // namespace octet::lab
