#include "runtime/trace/content_limit.h"

#include <gtest/gtest.h>

namespace octet::trace {
namespace {

TEST(ContentLimit, KeepsTheLatestContentsWhileATraceGrows) {
  const std::string half(ContentLimit::max_bytes / 2, '1');
  ContentLimit limit;
  Events events = {{.json = "7", .state = half}, {.json = half}};
  limit.apply(events);
  EXPECT_EQ(events[0].json, "7");
  EXPECT_LT(events[0].state.capacity(), 100U);
  EXPECT_EQ(events[1].json.size(), half.size());

  events.push_back({.printed = half});
  limit.apply(events);
  EXPECT_EQ(events[1].json.size(), half.size());

  events.push_back({.json = "8"});
  limit.apply(events);
  EXPECT_TRUE(events[1].json.contains("left out"));
  EXPECT_EQ(events[2].printed.size(), half.size());
}

}  // namespace
}  // namespace octet::trace
