#include "graders/harness/expectation.h"

#include <string>
#include <utility>

#include "graders/harness/sandbox/report.h"
#include "graders/harness/text.h"

namespace octet::grading {
namespace {

ExpectationRedirect::Listener expectation_listener;

}  // namespace

ExpectationRedirect::ExpectationRedirect(Listener listener)
    : before_(std::exchange(expectation_listener, std::move(listener))) {}

ExpectationRedirect::~ExpectationRedirect() {
  expectation_listener = std::move(before_);
}

namespace detail {

void Explanation::add(const Violation& piece) {
  text_ << std::string(piece.text);
  pieces_ += piece;
}

void FailedExpectation::operator=(const Explanation& explanation) const {
  const std::string sentence = explanation.text_.GetString();

  Violation violation = explanation.pieces_;
  const std::string message = comparison + (sentence.empty() ? "" : "\n" + sentence);
  violation.text = {plain_message(message), violation.text.mentions};
  violation.location = std::string(file) + ":" + std::to_string(line);

  if (expectation_listener) {
    expectation_listener(std::move(violation));
    return;
  }

  record(violation);
  GTEST_MESSAGE_AT_(file, line, comparison, type) << sentence;
}

}  // namespace detail
}  // namespace octet::grading
