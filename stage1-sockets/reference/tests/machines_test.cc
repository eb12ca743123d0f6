// On a restricted or broken machine, the reference must either earn full marks or go ungraded.
#include <gtest/gtest.h>

#include <map>
#include <string>

#include "runtime/process/child_process.h"

namespace octet {
namespace {

// The grader's exit statuses.
constexpr int full_marks = 0;
constexpr int no_result = 3;

/// Runs one server test and one client test on the emulated `machine`, checking the exit status and
/// that the output contains `text`.
void expect_grade(const std::string& machine, int status, const std::string& text) {
  ChildProcess grader(
      {.command = {AS_MACHINE, machine, GRADER, "--test", "Echo.EveryFrameComesBack", "--test",
                   "Client.ALateReplyIsIgnored"},
       .output = Launch::Output::pipe,
       .errors = Launch::Output::pipe});
  std::string output = machine + '\n';
  while (const auto line = grader.read_line()) output += *line + '\n';

  EXPECT_EQ(grader.wait().exit_code, status) << output;
  EXPECT_NE(output.find(text), std::string::npos) << output;
  EXPECT_EQ(output.find("FAILED"), std::string::npos) << output;
}

TEST(Machines, FallbacksGiveAllPoints) {
  expect_grade("docker,listener,old-kernel", full_marks, "score: ");
}

TEST(Machines, OtherFaultsGiveNoResultAndTheReason) {
  const std::map<std::string, std::string> reasons = {{"no-diag", "sock_diag"},
                                                      {"no-ports", "TCP does not work"},
                                                      {"no-fork", "fork: Resource temporarily"},
                                                      {"full-disk", "No space left"}};
  for (const auto& [machine, reason] : reasons) expect_grade(machine, no_result, reason);
}

}  // namespace
}  // namespace octet
