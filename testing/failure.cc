#include "testing/failure.h"

#include "runtime/setup_error.h"
#include "runtime/text/untrusted_text.h"

namespace octet::grading {
namespace {

LogRedirect::Listener log_listener;
thread_local Violation streamed_pieces;

}  // namespace

void fail(Violation violation, std::source_location site) {
  if (violation.location.empty()) violation.location = location_of(site);

  // A zero byte would cut off what().
  Description& text = violation.text;
  if (text.contains('\0')) text = {printable(text), text.mentions};
  throw Failed(std::move(violation));
}

void log_step(const std::string& line) {
  if (log_listener) log_listener(line);
}

LogRedirect::LogRedirect(Listener listener)
    : before_(std::exchange(log_listener, std::move(listener))) {}

LogRedirect::~LogRedirect() {
  log_listener = std::move(before_);
}

void note_streamed(const Violation& piece) {
  streamed_pieces += piece;
  streamed_pieces.text.clear();
}

Violation failed_expectation(std::string message, const char* file, int line) {
  while (message.ends_with('\n')) message.pop_back();

  Violation violation = std::exchange(streamed_pieces, {});
  violation.text = {std::move(message), violation.text.mentions};
  violation.location = file == nullptr ? "" : std::string(file) + ":" + std::to_string(line);
  return violation;
}

}  // namespace octet::grading
