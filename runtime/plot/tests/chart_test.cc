#include <gtest/gtest.h>

#include "runtime/plot/timeline.h"

namespace octet::plot {
namespace {

TEST(Chart, AMissingValueLeavesAGap) {
  const Line line = {"", {{0, 0}, {1, 4}, {2}, {4, 8}}};
  const std::string svg = to_svg(Chart{"gap", "", {""}, {{{""}, {line}}}});
  EXPECT_NE(svg.find("M52 244h0L150 154M444 64h0"), svg.npos) << svg;
}

TEST(Chart, LogarithmicAxesSpacePowersOfTenEvenlyAndSkipZero) {
  const Line line = {"", {{1, 0.1}, {10, 1}, {100, 10}, {100, 0}}};
  const Axis logarithmic{.label = "", .is_logarithmic = true};
  const std::string svg = to_svg(Chart{"log", "", logarithmic, {{logarithmic, {line}}}});
  EXPECT_NE(svg.find("'M52 244h0L248 154L444 64'"), svg.npos) << svg;
}

TEST(Chart, SmallValuesGetFractionalTicks) {
  const Line line = {"", {{1, 0.35}}};
  const std::string svg = to_svg(Chart{"", "", {""}, {{{""}, {line}}}});
  EXPECT_NE(svg.find(">0.15<"), svg.npos) << svg;
}

TEST(Chart, EscapesItsTexts) {
  const std::string svg = to_svg(Timeline{.title = "<b>", .incidents = {{"<b>", 1, 2}}});
  EXPECT_EQ(svg.find("<b>"), svg.npos) << svg;
}

TEST(Chart, AnIdleServiceHasFiniteCoordinates) {
  const std::string svg = to_svg(Timeline{.title = "idle", .seconds = {{}, {}}});
  EXPECT_EQ(svg.find("nan"), svg.npos) << svg;
}

}  // namespace
}  // namespace octet::plot
