#include "graders/harness/world/guard.h"

#include <gtest/gtest-spi.h>

#include <cctype>
#include <stdexcept>
#include <string>
#include <utility>

#include "graders/harness/graded_test.h"
#include "graders/harness/sandbox/report.h"
#include "graders/harness/text.h"

namespace octet::grading {
namespace {

/// Strips digits so that failures of the same kind will compare equal.
std::string without_numbers(std::string text) {
  std::erase_if(text, [](unsigned char c) { return std::isdigit(c) != 0; });
  return text;
}

/// Hides failed expectations from GoogleTest while in scope, remembering the first.
class Expectations : testing::ScopedFakeTestPartResultReporter {
 public:
  explicit Expectations(sim::World& world)
      : ScopedFakeTestPartResultReporter(INTERCEPT_ONLY_CURRENT_THREAD, nullptr), world_(world) {
    events_before_failure = 0;
    take_streamed_mentions();  // discard leftovers from earlier runs
  }

  void report_failure() const {
    if (!failure_.empty()) world_.fail(location_, failure_);
  }

 private:
  void ReportTestPartResult(const testing::TestPartResult& result) override {
    if (result.passed() || !failure_.empty()) return;
    if (world_.failure().empty()) events_before_failure = world_.trace().size();
    location_ = std::string(result.file_name() != nullptr ? result.file_name() : "") + ":" +
                std::to_string(result.line_number());
    failure_ = {plain_message(result.message()) + location_marker + location_,
                take_streamed_mentions()};
  }

  sim::World& world_;
  std::string location_;
  Description failure_;
};

}  // namespace

std::function<void(sim::World&)> guarded(std::function<void(sim::World&)> play) {
  return [play = std::move(play)](sim::World& world) {
    const LogRedirect notes([&world](const std::string& line) { world.note(line); });
    Expectations expectations(world);
    try {
      world.always("nothing has failed", [&] {
        expectations.report_failure();
        return world.failure();
      });
      play(world);
    } catch (const Failed& failed) {
      world.fail(without_numbers(std::string(first_lines(failed.what(), 1))),
                 {failed.what(), failed.mentions});
    } catch (const std::out_of_range&) {
      // Ignore this exception if the run has already failed, since the test might then look up a
      // node or output that doesn't exist.
      if (world.failure().empty()) throw;
    }
    expectations.report_failure();
  };
}

}  // namespace octet::grading
