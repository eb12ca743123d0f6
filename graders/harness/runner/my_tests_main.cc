// Entry point for student-written tests, linked in place of the grader's main().
#include <fmt/format.h>

#include <algorithm>

#include "graders/harness/graded_test.h"
#include "graders/harness/runner/grade.h"

namespace octet::grading {
namespace {

/// Returns an error message if there are no tests or one would never run, and "" otherwise.
std::string find_mistake() {
  const testing::UnitTest& all = *testing::UnitTest::GetInstance();
  for (int i = 0; i < all.total_test_suite_count(); ++i) {
    const testing::TestSuite& suite = *all.GetTestSuite(i);
    for (int k = 0; k < suite.total_test_count(); ++k) {
      const testing::TestInfo& test = *suite.GetTestInfo(k);
      const std::string file = test.file();
      const std::size_t folder = file.rfind("my-tests/");
      const auto count =
          std::ranges::count(graded_tests(), std::string(test.name()), &GradedTest::name);
      if (folder == std::string::npos || count == 1) continue;
      return fmt::format("{}:{}: {}", file.substr(folder), test.line(),
                         count == 0 ? "begin this test with MY_TEST(Name, \"its claim\")"
                                    : "another test has the same name; rename one");
    }
  }
  return graded_tests().empty() ? "no .cc file in this stage's my-tests/ has a test" : "";
}

}  // namespace
}  // namespace octet::grading

int main(int argc, char** argv) {
  using namespace octet::grading;
  // Drop any graded tests that were linked in along with the grader's helpers.
  std::erase_if(graded_tests(), [](const GradedTest& test) { return test.suite != "My"; });
  if (const std::string mistake = find_mistake(); !mistake.empty()) {
    fmt::print(stderr, "grade: {} (see docs/learn/testing.md)\n", mistake);
    return 1;
  }

  const Part part{
      .id = "my",
      .title = "Your own tests",
      .points = static_cast<int>(graded_tests().size()),  // so that the score counts tests
      .suites = {"My"}};
  return grade({.number = OCTET_MY_TESTS_STAGE,
                .name = OCTET_MY_TESTS_NAME,
                .parts = {part},
                .is_graded = false},
               argc, argv);
}
