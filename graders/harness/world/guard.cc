#include "graders/harness/world/guard.h"

#include <string_view>
#include <utility>

#include "graders/harness/sandbox/report.h"
#include "graders/harness/text.h"
#include "graders/harness/world/setup.h"
#include "testing/googletest/redirect.h"

namespace octet::grading {

Scenario with_expectations(Scenario play) {
  return [play = std::move(play)](sim::World& world) {
    begin_setup();
    const ExpectationRedirect expectations([&world](Violation violation) {
      violation.text = {plain_message(violation.text), violation.text.mentions};
      world.fail(expectation_property, std::move(violation));
    });
    play(world);
  };
}

bool is_students_test() {
  const testing::TestInfo* const test = testing::UnitTest::GetInstance()->current_test_info();
  return test != nullptr && std::string_view(test->test_suite_name()) == "My";
}

void remark(const std::string& sentence) {
  if (report() == nullptr || sentence.empty() || !is_students_test()) return;

  const std::string before(report()->remarks.get());
  if (!before.contains(sentence)) report()->remarks.set(before + sentence + "\n");
}

}  // namespace octet::grading
