#include "graders/harness/runner/progress.h"

#include <fmt/format.h>
#include <unistd.h>

#include <cstdio>

#include "runtime/terminal/capabilities.h"
#include "runtime/terminal/status_line.h"

namespace octet::grading {

Progress::Progress(const std::vector<RegisteredTest>& tests)
    : terminal_(can_redraw(STDERR_FILENO)), total_(tests.size()) {
  for (const RegisteredTest& registered : tests) ++remaining_[registered.part];
}

Progress::~Progress() {
  if (terminal_) show_status_line("");
}

void Progress::show(const RegisteredTest& started) {
  if (terminal_) show_status_line(fmt::format("[{}/{}] {}", done_, total_, started.name()));
}

void Progress::finish(const TestResult& result) {
  ++done_;
  if (--remaining_[result.registered.part] > 0 || terminal_) return;
  fmt::print(stderr, "graded part {}; {} of {} tests have run\n", result.registered.part->id, done_,
             total_);
}

}  // namespace octet::grading
