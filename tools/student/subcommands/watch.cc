#include "tools/student/subcommands/watch.h"

#include <fmt/format.h>
#include <poll.h>
#include <unistd.h>

#include <algorithm>

#include "runtime/terminal/capabilities.h"
#include "tools/shared/project/sources.h"

namespace octet::lab {
namespace {

/// Returns the first failed test, ignoring challenges unless they are the only tests graded.
std::optional<TestResult> first_failure(const Grade& grade) {
  const bool has_core = !std::ranges::all_of(grade.tests, &TestResult::challenge);
  for (const TestResult& test : grade.tests) {
    if (test.passed || test.part_state != PartState::compiled) continue;
    if (!test.challenge || !has_core) return test;
  }
  return std::nullopt;
}

/// Returns an empty result on error, since a file can briefly disappear while an editor saves it.
std::vector<SolutionFiles> contents_of(const std::vector<std::filesystem::path>& folders) try {
  std::vector<SolutionFiles> all;
  for (const std::filesystem::path& folder : folders) all.push_back(read_sources(folder));
  return all;
} catch (const std::runtime_error&) {
  return {};
}

/// Waits up to 250 ms for the user to press Enter.
bool is_enter_pressed() {
  constexpr int moment_ms = 250;
  pollfd input{STDIN_FILENO, POLLIN, 0};
  char line[256];
  if (poll(&input, 1, moment_ms) == 0) return false;
  if (read(STDIN_FILENO, line, sizeof line) > 0) return true;
  poll(nullptr, 0, moment_ms);  // avoid spinning at EOF
  return false;
}

}  // namespace

std::optional<TestResult> grade_round(const std::optional<TestResult>& failed,
                                      const GradeOnce& grade) {
  if (failed) {
    const std::optional<Grade> alone = grade(failed);
    if (!alone || first_failure(*alone)) return failed;
    fmt::print("\n{} no longer fails, so all tests run.\n\n", failed->name);
  }
  const std::optional<Grade> all = grade(std::nullopt);
  return all ? first_failure(*all) : std::nullopt;
}

void watch(const std::vector<std::filesystem::path>& folders, const GradeOnce& grade) {
  std::setvbuf(stdout, nullptr, _IOLBF, 0);  // keeps our output in order with the grader's
  for (std::optional<TestResult> failed;;) {
    const auto graded = contents_of(folders);  // read first, to catch a save during the round
    failed = grade_round(failed, grade);
    fmt::print("\nWaiting for a save{}. Enter runs all tests; Ctrl-C stops\n",
               failed ? fmt::format(", to run {} first", failed->name) : "");

    // Since an editor might save in several steps, we wait until two consecutive reads agree.
    for (auto before = graded;;) {
      if (is_enter_pressed()) {
        failed.reset();
        break;
      }
      const auto now = contents_of(folders);
      if (now != graded && now == before) break;
      before = now;
    }
    fmt::print("{}\ngrading again\n", can_redraw(STDOUT_FILENO) ? "\x1b[H\x1b[2J" : "");
  }
}

}  // namespace octet::lab
