#include "graders/harness/runner/progress.h"

#include <fmt/format.h>
#include <unistd.h>

#include <cstdio>
#include <utility>

#include "runtime/terminal/capabilities.h"
#include "runtime/terminal/screen.h"
#include "runtime/terminal/status_line.h"

namespace octet::grading {

Progress::Progress(const std::vector<RegisteredTest>& tests)
    : terminal_(can_redraw(STDERR_FILENO)), total_(tests.size()) {
  for (const RegisteredTest& registered : tests) ++remaining_[registered.part];
}

Progress::~Progress() {
  if (terminal_) show_status_line("");
}

void Progress::show(const RegisteredTest& started, std::uint64_t seed) {
  status_ = fmt::format("[{}/{}] {}, seed {}", done_, total_, started.name(), seed);
  if (terminal_) show_status_line(status_);
}

void Progress::preview(const std::string& report) {
  if (terminal_) show_status_line("");
  fmt::print(stderr, "{}", report);
  if (!terminal_) return;

  preview_rows_ = count_rows(report, screen_of(STDERR_FILENO).value_or(Screen()).columns);
  show_status_line(status_);
}

void Progress::erase_preview() {
  if (preview_rows_ > 0) fmt::print(stderr, "\r\033[{}A\033[J", std::exchange(preview_rows_, 0));
}

void Progress::finish(const TestResult& result) {
  ++done_;
  if (--remaining_[result.registered.part] > 0 || terminal_) return;
  fmt::print(stderr, "graded part {}; {} of {} tests have run\n", result.registered.part->id, done_,
             total_);
}

}  // namespace octet::grading
