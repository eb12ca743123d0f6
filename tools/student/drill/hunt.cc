#include "tools/student/drill/hunt.h"

#include <fmt/format.h>

#include "runtime/terminal/screen.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/console/terminal.h"
#include "tools/student/drill/working_folder.h"

namespace octet::drill {
namespace {

/// Returns the tests that accept our solution and every alternative, printing why each of the rest
/// was disqualified.
std::vector<std::string> sound_tests(const lab::GraderProgram& grader,
                                     std::vector<variants::Variant> designs) {
  std::erase_if(designs, [](const variants::Variant& each) { return !each.is_alternative; });
  designs.insert(designs.begin(), {.name = "0", .description = "It is our solution."});

  std::vector<std::string> tests = {"*"};
  lab::Progress progress("trying your tests on correct designs");
  for (int i = 0; i < std::ssize(designs) && !tests.empty(); ++i) {
    progress.at(i, static_cast<int>(designs.size()));
    const lab::Grade grade = grade_variant(grader, designs[i].number(), std::exchange(tests, {}));
    for (const lab::TestResult& test : grade.tests) {
      if (test.passed) {
        tests.push_back(test.name);
        continue;
      }
      progress.clear();
      print_wrapped(fmt::format(
          "{} doesn't count, because it rejects a correct design. {} Your test says: {}\n\n",
          test.name, designs[i].description, test.first_message()));
    }
  }
  return tests;
}

}  // namespace

int hunt(const lab::Project& project, const lab::StageFolder& stage, const lab::Part& part) {
  const std::vector<variants::Variant> all = read_pool(stage, part).hunt;
  if (all.empty()) throw lab::Failure("only parts 4a, 4b and 4c have bugs for your tests to catch");

  const auto grader =
      build_variants(project, stage, sources_with_all(stage, part, all), lab::my_tests_id);
  const std::vector<std::string> tests = sound_tests(grader, all);
  if (tests.empty()) throw lab::Failure("none of your tests accepts all correct designs");

  int bugs = 0;
  int caught = 0;
  for (const variants::Variant& bug : all) {
    if (bug.is_alternative) continue;
    const auto failed = grade_variant(grader, bug.number(), tests).failed_tests();
    caught += failed.empty() ? 0 : 1;
    print_wrapped(fmt::format("- Bug {} {}. {}", ++bugs,
                              failed.empty() ? "SURVIVES" : "is caught by " + failed.front(),
                              bug.description));
  }

  fmt::print("\nYour tests catch {} of {} bugs. This exercise earns no points.\n", caught, bugs);
  return 0;
}

}  // namespace octet::drill
