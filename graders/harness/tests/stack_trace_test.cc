#include "graders/harness/sandbox/diagnostics/stack_trace.h"

#include <gtest/gtest.h>

#include <filesystem>

namespace octet::grading {
namespace {

TEST(StackTrace, EveryHiddenSourceExists) {
  for (const std::string_view source : hidden_sources) {
    EXPECT_TRUE(exists(std::filesystem::path(OCTET_SOURCE_DIR) / source)) << source;
  }
}

TEST(StackTrace, BeginsWithTheCallerAndSurvivesAForgedDepth) {
  CallStack stack = [] { return current_call_stack(); }();
  stack.depth = SIZE_MAX;

  const std::vector<StackFrame> frames = stack_trace(stack, {""});

  ASSERT_FALSE(frames.empty());
  EXPECT_EQ(frames.front().file, "graders/harness/tests/stack_trace_test.cc");
}

}  // namespace
}  // namespace octet::grading
