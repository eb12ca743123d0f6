#pragma once

#include <cstdint>
#include <string>
#include <utility>

namespace octet::grading {

/// One reason why a test has failed. It comes in pieces, so that a report can leave some of them
/// out without having to search the text.
struct FailureMessage {
  enum class Source : std::uint8_t { other, sanitizer, leaked_process };

  FailureMessage() = default;
  FailureMessage(const char* sentence) : text(sentence) {}
  FailureMessage(std::string sentence, Source from = Source::other)
      : text(std::move(sentence)), source(from) {}

  std::string in_full() const {
    return text + details + (location.empty() ? "" : "\nat " + location);
  }

  std::string text;
  std::string details;   // further lines, for which a single screen has no room
  std::string location;  // the file and line of the test or the expectation, if one has failed
  Source source = Source::other;
};

}  // namespace octet::grading
