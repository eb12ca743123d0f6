#include "graders/harness/coverage.h"

#include <fmt/format.h>

#include <map>
#include <string>
#include <utility>

#include "graders/harness/graded_test.h"
#include "graders/harness/sandbox/test_process.h"

namespace octet::grading {
namespace {

std::map<std::string, std::uint64_t, std::less<>> mark_counts;

}  // namespace

void expect_marks(std::initializer_list<std::string_view> situations) {
  if (!current_invocation().checks_coverage) return;
  for (const std::string_view situation : situations) mark_counts.emplace(situation, 0);
}

void mark(std::string_view situation) {
  if (const auto found = mark_counts.find(situation); found != mark_counts.end()) ++found->second;
}

void check_marks() {
  for (const auto& [situation, count] : std::exchange(mark_counts, {})) {
    fmt::print("{:6} times: {}\n", count, situation);
    if (count == 0) ADD_FAILURE() << "no run has reached this coverage mark: " << situation;
  }
}

}  // namespace octet::grading
