#include "runtime/trace/excerpt.h"

#include <gtest/gtest.h>

namespace octet::trace {
namespace {

TEST(Excerpt, KeepsChangesWithTheirCausesAndNoIdleHeartbeats) {
  using Kind = Event::Kind;
  const Trace whole{
      .events = {{.kind = Kind::start, .node = 1, .state = "0"},
                 {.kind = Kind::start, .node = 2, .state = "0"},
                 {.kind = Kind::fire, .node = 1, .name = "idle", .state = "0"},
                 {.kind = Kind::send, .node = 1, .peer = 2, .id = 1, .cause = 3},
                 {.kind = Kind::deliver, .node = 2, .peer = 1, .id = 1, .state = "0"},
                 {.kind = Kind::fire, .node = 1, .name = "useful", .state = "0"},
                 {.kind = Kind::send, .node = 1, .peer = 2, .id = 2, .cause = 6},
                 {.kind = Kind::deliver, .node = 2, .peer = 1, .id = 2, .state = "1"}}};

  const Events part = excerpt(whole, /*first=*/3).events;
  ASSERT_EQ(part.size(), 3U);
  EXPECT_EQ(part[0].name, "useful");
  EXPECT_EQ(part[1].cause, 1U);
  EXPECT_EQ(part[2].state, "1");
}

}  // namespace
}  // namespace octet::trace
