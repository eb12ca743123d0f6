#include <fmt/format.h>

#include "tools/project/build.h"
#include "tools/project/subprocess.h"
#include "tools/testing/graders/grader.h"
#include "tools/testing/suite.h"

namespace octet::selftest {

namespace {

/// Runs a program of GoogleTest. Returns the output of failed tests, and of one that did not end.
/// The limit is far above what any machine needs.
std::string failures_of(const std::string& program, const std::string& tests) {
  std::string failures;
  std::string current;  // the output of the test that runs
  const int status =
      lab::run_lines({"timeout", "--signal=ABRT", "10m", program, "--gtest_filter=" + tests},
                     [&](std::string_view line) {
                       current.append(line).append("\n");
                       if (line.starts_with("[  FAILED  ]")) failures += current;
                       if (line.starts_with("[  FAILED  ]") || line.starts_with("[       OK ]"))
                         current.clear();
                     });
  return status == 0 ? "" : failures + current;
}

/// One build for all programs, because a core has nothing to do at the end of each build.
void build_all(const Request& request, const std::string& sanitizer,
               const std::vector<lab::StageFolder>& stages) {
  lab::BuildRequest all{.target = "runtime_test_" + sanitizer, .whose = "our code"};
  for (const lab::StageFolder& stage : stages) {
    all.files.push_back(lab::grader_target(stage, lab::Whose::reference, sanitizer));
  }
  lab::build(request.project, all);
}

/// Builds and runs unit tests, whose program is in `folder` of the build.
Check run_tests(const Request& request, const std::string& what, const std::string& folder,
                const std::string& target, const std::string& tests = "*") {
  lab::build(request.project, {.target = target, .folder = folder, .whose = what});
  const auto program = lab::build_folder(request.project, "dev") / folder / target;
  return {fmt::format("{}: {} passes", what, target), failures_of(program, tests)};
}

Check check_reference(const Request& request, const lab::StageFolder& stage,
                      const std::string& sanitizer) {
  Graded graded;
  graded.kind = Graded::Kind::reference;
  graded.name = "reference";
  const auto whose = lab::Whose::reference;
  const auto program = lab::build_stage_program(request.project, stage, whose,
                                                lab::grader_target(stage, whose, sanitizer));
  run_grader(program, {.jobs = 4}, graded);  // many tests wait most of the time
  Check check = judge(graded);
  check.what += fmt::format(" with the {} sanitizer, stage {}", sanitizer, stage.number);
  fmt::print("  {}: {:.1f} s\n", check.what, graded.seconds);
  return check;
}

}  // namespace

Checks check_asan(const Request& request) {
  build_all(request, "address", request.stages);
  Checks checks;
  checks.push_back(run_tests(request, "the runtime", "runtime/tests", "runtime_test_address"));
  checks.push_back(
      run_tests(request, "what a sanitizer finds", "graders/dsl/tests", "evil_test_address"));
  for (const lab::StageFolder& stage : request.stages) {
    checks.push_back(check_reference(request, stage, "address"));
  }
  return checks;
}

Checks check_tsan(const Request& request) {
  std::vector<lab::StageFolder> with_threads = request.stages;
  std::erase_if(with_threads, [](const lab::StageFolder& stage) { return stage.nodes; });
  build_all(request, "thread", with_threads);
  Checks checks;
  checks.push_back(run_tests(request, "nodes as processes", "runtime/tests", "runtime_test_thread",
                             "Conformance/Tcp.*:TcpProcess.*:*Disk.*:Link.*"));
  for (const lab::StageFolder& stage : with_threads) {
    checks.push_back(check_reference(request, stage, "thread"));
  }
  return checks;
}

}  // namespace octet::selftest
