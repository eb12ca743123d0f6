#include "graders/harness/coverage.h"

#include <fmt/format.h>

#include <utility>

#include "graders/harness/graded_test.h"
#include "graders/harness/sandbox/test_process.h"
#include "testing/coverage.h"

namespace octet::grading {
namespace {

Coverage marks;

}  // namespace

void expect_marks(std::initializer_list<std::string_view> situations) {
  if (!current_invocation().checks_coverage) return;
  for (const std::string_view situation : situations) marks.expect(situation);
}

void mark(std::string_view situation) {
  marks.hit(situation);
}

void check_marks() {
  const Coverage counted = std::exchange(marks, {});
  for (const auto& [name, situation] : counted.situations()) {
    fmt::print("{:6} times: {}\n", situation.hits, name);
    if (situation.hits == 0) ADD_FAILURE() << "no run has reached this coverage mark: " << name;
  }
}

}  // namespace octet::grading
