#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "graders/harness/graded_test.h"
#include "runtime/codec/json.h"
#include "stage5-membership/api/solution.h"
#include "testing/random.h"

/// Tests for the phi accrual detector (Hayashibara et al. 2004), which don't depend on the
/// distribution that a solution assumes.
namespace octet::membership::grader {
namespace {

using namespace std::chrono_literals;

// Phi must reach 1 and 8 after this many typical intervals of silence (5a.5).
constexpr int intervals_until_phi_1 = 5;
constexpr int intervals_until_phi_8 = 25;

/// Values of phi that should be equal may differ by this much, since running sums accumulate error.
constexpr double rounding_tolerance = 0.01;

/// Values of phi that should differ must do so by clearly more than rounding could explain.
constexpr double min_visible_difference = 0.1;

/// Wraps a detector together with a simulated clock.
class MonitoredNode {
 public:
  explicit MonitoredNode(const PhiConfig& config = {})
      : detector_(make_phi_detector(config, now_)) {}

  void beat_after(Duration interval) {
    now_ += interval;
    detector_->heartbeat(now_);
  }
  void beat(int times, Duration interval) {
    for (int i = 0; i < times; ++i) beat_after(interval);
  }
  /// Returns phi after this much silence, without advancing the clock.
  double phi_after(Duration silence) const { return detector_->phi(now_ + silence); }

 private:
  Time now_ = Time(5h);
  std::unique_ptr<AnyPhiDetector> detector_;
};

/// Checks that phi is nonnegative, reaches 1 and 8 in time, and neither falls nor overflows during
/// a year of silence.
void expect_growth(const MonitoredNode& node, Duration mean, const char* description) {
  double last = 0;
  for (Duration silence = 0ms; silence < 24h * 365; silence += silence / 50 + 1ms) {
    const double phi = node.phi_after(silence);
    ASSERT_TRUE(std::isfinite(phi) && phi >= last)
        << "phi must be finite and must not fall during a silence, but for " << description
        << " it goes from " << last << " to " << phi << " when the silence reaches "
        << codec::duration_text(silence) << cite("5a.5");
    last = phi;
  }

  EXPECT_GE(node.phi_after(intervals_until_phi_1 * mean), 1)
      << "phi must reach 1 when " << description << " has been silent for 5 usual intervals"
      << cite("5a.5");
  EXPECT_GE(node.phi_after(intervals_until_phi_8 * mean), 8)
      << "phi must reach 8 when " << description << " has been silent for 25 usual intervals"
      << cite("5a.5");
}

GRADED_TEST(
    Phi, SilenceIsSuspicious, 1,
    "phi grows as the silence continues, reaches 1 and then 8 in time, and always stays finite" +
        cite("5a.5")) {
  MonitoredNode regular;
  regular.beat(/*times=*/30, 100ms);
  expect_growth(regular, 100ms, "a regular node");

  MonitoredNode irregular;
  for (int i = 0; i < 30; ++i) irregular.beat_after(i % 3 == 0 ? 250ms : 25ms);
  expect_growth(irregular, 100ms, "an irregular node");

  MonitoredNode slow({.window = 20});
  slow.beat(/*times=*/30, 1min);
  expect_growth(slow, 1min, "a slow node");

  MonitoredNode duplicated;
  for (int i = 0; i < 30; ++i) duplicated.beat_after(i % 2 == 0 ? 0ms : 100ms);
  expect_growth(duplicated, 100ms, "a node whose heartbeats are duplicated");

  MonitoredNode repeated({.window = 1});
  repeated.beat(/*times=*/2, 100ms);
  repeated.beat_after(0ms);
  expect_growth(repeated, 100ms, "a node whose only known interval is 0");
}

GRADED_TEST(Phi, ANodeThatNeverStarts, 1,
            "phi grows for a node that has never sent a heartbeat" + cite("5a.5")) {
  expect_growth(MonitoredNode(), 100ms, "a node that never sent a heartbeat");
  const MonitoredNode slow({.first_interval = 10s});
  EXPECT_LE(slow.phi_after(10s), 1)
      << "before the first heartbeat, a silence of `first_interval` must count as normal"
      << cite("5a.5");
  expect_growth(slow, 10s, "a node that never sent a heartbeat");
}

GRADED_TEST(Phi, RegularHeartbeats, 1,
            "after regular heartbeats, a delay of `min_deviation` is not suspicious" +
                cite("5a.6")) {
  const std::vector<std::pair<Duration, Duration>> cases = {
      {100ms, 10ms}, {100ms, 50ms}, {2'999us, 1ms}, {7'654'321us, 1'500us}, {1h, 2min}};
  for (const auto& [interval, deviation] : cases) {
    for (const std::size_t window : {1U, 3U, 100U}) {
      MonitoredNode node({.window = window, .min_deviation = deviation});
      node.beat(/*times=*/300, interval);

      const std::string description = "a node with intervals of " + codec::duration_text(interval);
      const std::string too_high = "phi is too high when " + description;
      ASSERT_LE(node.phi_after(interval), 0.6) << too_high << " is exactly on time" << cite("5a.6");
      ASSERT_LE(node.phi_after(interval + 1ms), 1)
          << too_high << " is late by a millisecond" << cite("5a.6");
      ASSERT_LE(node.phi_after(interval + deviation), 2)
          << too_high << " is late by min_deviation, which is " << codec::duration_text(deviation)
          << cite("5a.6");
      expect_growth(node, interval, description.c_str());
    }
  }
}

/// Compares two detectors whose windows differ only at the start. `older` is the number of
/// intervals that differ.
void expect_whole_window_used(int older, int window) {
  MonitoredNode regular({.window = static_cast<std::size_t>(window)});
  MonitoredNode was_slow({.window = static_cast<std::size_t>(window)});
  regular.beat(1 + window, 100ms);
  was_slow.beat(/*times=*/1, 100ms);  // solutions can ignore the time before the first heartbeat
  was_slow.beat(older, 1s);
  was_slow.beat(window - older, 100ms);
  EXPECT_LT(was_slow.phi_after(500ms), regular.phi_after(500ms) - min_visible_difference)
      << "phi must be lower for a node whose window of " << window << " intervals begins with "
      << older << " intervals of 1 s than for a node whose intervals are all 100 ms"
      << cite("5a.7");
}

GRADED_TEST(Phi, TheWholeWindowCounts, 2,
            "phi is based on all intervals in the window, even before the window is full" +
                cite("5a.7")) {
  expect_whole_window_used(/*older=*/1, /*window=*/2);
  expect_whole_window_used(/*older=*/600, /*window=*/1'000);

  MonitoredNode small({.window = 30, .first_interval = 1s});
  MonitoredNode large({.window = 500, .first_interval = 1s});
  for (MonitoredNode* const node : {&small, &large}) node->beat(20, 100ms);
  EXPECT_NEAR(small.phi_after(600ms), large.phi_after(600ms), rounding_tolerance)
      << "phi must not depend on the window size while all intervals fit in the window"
      << cite("5a.7");
}

GRADED_TEST(
    Phi, OldIntervalsAreForgotten, 2,
    "only the latest `window` intervals count, so phi adapts when the heartbeat rate changes" +
        cite("5a.7")) {
  for (const int window : {10, 100}) {
    const auto size = static_cast<std::size_t>(window);
    MonitoredNode node({.window = size});
    MonitoredNode other({.window = size, .first_interval = 20s});
    node.beat(/*times=*/1'000, 100ms);
    other.beat(/*times=*/7, 20s);

    node.beat(window, 1s);
    other.beat(window, 1s);

    EXPECT_LE(node.phi_after(1s), 1)
        << "phi must be at most 1 after 1 s of silence, because each of the latest " << window
        << " intervals took 1 s" << cite("5a.7");
    expect_growth(node, 1s, "a node that has slowed down");
    for (const Duration silence : {500ms, 1'000ms, 1'005ms, 1'500ms}) {
      EXPECT_NEAR(node.phi_after(silence), other.phi_after(silence), rounding_tolerance)
          << "two nodes must have the same phi, because their latest " << window
          << " intervals were the same" << cite("5a.7");
    }
  }
}

/// We draw intervals uniformly between 0.5 and 1.5 times `mean`. A normal distribution with the
/// same deviation reaches phi = 1 at 1.37 `mean`, which 13% of our intervals exceed. With 5,000
/// intervals, that share will be above 20% in fewer than one in 10^9 runs.
void expect_few_suspicions(Duration mean) {
  grading::Random random(grading::seed(), "intervals");
  MonitoredNode node({.first_interval = mean});
  const int beats = 5'000;
  int over_one = 0;
  int over_two = 0;
  for (int i = 0; i < beats; ++i) {
    const Duration interval = mean / 2 + mean / 10'000 * random.below(10'000);
    const double phi = node.phi_after(interval);
    over_one += phi >= 1 ? 1 : 0;
    over_two += phi >= 2 ? 1 : 0;
    node.beat_after(interval);
  }

  EXPECT_LE(over_one, beats / 5)
      << "phi reached 1 in more than a fifth of a live node's heartbeat intervals" << cite("5a.8");
  EXPECT_LE(over_two, beats / 20)
      << "phi reached 2 in more than 5% of a live node's heartbeat intervals" << cite("5a.8");
  EXPECT_GE(node.phi_after(intervals_until_phi_8 * mean), 8)
      << "phi must reach 8 when the node has been silent for 25 usual intervals" << cite("5a.5");
}

GRADED_TEST(Phi, ALiveNodeIsRarelySuspected, 2,
            "for a live node, phi reaches 1 in at most a fifth of the intervals, and 2 in at most "
            "one in 20" +
                cite("5a.8")) {
  for (const Duration mean : {100ms, 10'000ms}) expect_few_suspicions(mean);
}

}  // namespace
}  // namespace octet::membership::grader
