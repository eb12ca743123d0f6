#pragma once

#include <gtest/gtest.h>

#include <string>

#include "testing/failure.h"

/// Lets a failed EXPECT_* or ASSERT_* carry the fields of a Violation along with its text:
///
///     EXPECT_EQ(count, 3) << quote(command) << " must be applied three times" << cite("4b.8");
namespace octet {

namespace grading {

inline testing::Message& stream(testing::Message& message, const Violation& piece) {
  note_streamed(piece);
  return message << static_cast<const std::string&>(piece.text);
}

}  // namespace grading

// These can't be templates, or they would be ambiguous with the member template of Message.

inline testing::Message& operator<<(testing::Message& message, const Violation& piece) {
  return grading::stream(message, piece);
}
inline testing::Message& operator<<(testing::Message&& message, const Violation& piece) {
  return grading::stream(message, piece);
}
inline testing::Message& operator<<(testing::Message& message, const Description& piece) {
  return grading::stream(message, piece);
}
inline testing::Message& operator<<(testing::Message&& message, const Description& piece) {
  return grading::stream(message, piece);
}
inline testing::Message& operator<<(testing::Message& message, const Citation& piece) {
  return grading::stream(message, piece);
}
inline testing::Message& operator<<(testing::Message&& message, const Citation& piece) {
  return grading::stream(message, piece);
}

}  // namespace octet
