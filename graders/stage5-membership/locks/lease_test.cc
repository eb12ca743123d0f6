#include <fmt/format.h>

#include <chrono>

#include "graders/harness/graded_test.h"
#include "runtime/codec/json.h"
#include "stage5-membership/api/solution.h"

namespace octet::locks::grader {
namespace {

using namespace std::chrono_literals;

/// Checks that the lease expires no later than `end`, and at most a tenth of `granted` earlier.
void expect_expiry(const AnyLease& lease, Duration end, const std::string& why,
                   Duration granted = 10s) {
  const bool is_too_short = !lease.is_valid(Time(end - granted / 10 - 1ns));
  if (!is_too_short && !lease.is_valid(Time(end))) return;
  grading::fail(fmt::format("{}, so the lease must end at {}; it ends {}", why,
                            codec::duration_text(end), is_too_short ? "much earlier" : "later") +
                cite("5f.8"));
}

GRADED_TEST(Lease, CountsFromTheRequest, 3,
            "a lease counts from the moment the request was sent, not from the response" +
                cite("5f.8")) {
  const auto lease = make_lease();
  lease->sent(1, Time(100s));
  if (lease->is_valid(Time(100s)))
    grading::fail("the lease must not be valid before the service has responded" + cite("5f.8"));
  lease->answered(1, 10s);
  expect_expiry(*lease, 110s, "a request was sent at 100 s, and the service grants 10 s");

  lease->sent(2, Time(105s));
  expect_expiry(*lease, 110s, "the request sent at 105 s has had no response");
  lease->answered(2, 10s);
  expect_expiry(*lease, 115s, "the request sent at 105 s was answered");

  lease->sent(3, Time(200s));
  lease->answered(3, 10s);
  expect_expiry(*lease, 210s, "the lease was over, and the request sent at 200 s was answered");
}

GRADED_TEST(Lease, AShorterLeaseReplacesALongerOne, 1,
            "the response to the latest request determines the end of the lease, even if that is "
            "earlier than before" +
                cite("5f.8")) {
  const auto lease = make_lease();
  lease->sent(3, Time(200s));
  lease->answered(3, 10s);

  lease->sent(4, Time(203s));
  lease->answered(4, 2s);
  expect_expiry(*lease, 205s,
                "the request sent at 203 s was answered, and now the service grants 2 s", 2s);

  lease->answered(3, 10s);
  expect_expiry(*lease, 205s, "a duplicate of an older response arrived after the shorter lease",
                2s);
}

GRADED_TEST(Lease, AnyLength, 1,
            "a lease ends on time, whether it lasts milliseconds or weeks" + cite("5f.8")) {
  for (const Duration granted : {Duration(1'900us), Duration(250ms), Duration(1'000h)}) {
    const auto other = make_lease();
    other->sent(1, Time(3'700us));
    other->answered(1, granted);
    expect_expiry(
        *other, 3'700us + granted,
        "a request was sent at 3.7 ms, and the service grants " + codec::duration_text(granted),
        granted);
  }
}

GRADED_TEST(Lease, AnswersAreLostAndLate, 2,
            "lost, duplicated and reordered responses neither shorten nor extend a lease" +
                cite("5f.8")) {
  const auto lease = make_lease();
  for (std::uint64_t request = 1; request <= 5; ++request) {
    lease->sent(request, Time(request * 1s));
  }

  lease->sent(4, Time(8s));  // a retry
  lease->answered(2, 10s);
  expect_expiry(*lease, 12s, "only the request sent at 2 s was answered");

  lease->answered(4, 10s);
  expect_expiry(*lease, 14s,
                "the response to the request sent at 4 s may belong to its first attempt");

  lease->answered(3, 10s);
  lease->answered(4, 10s);
  lease->answered(2, 10s);
  expect_expiry(*lease, 14s,
                "only older and duplicated responses followed the one for the request sent at 4 s");

  lease->sent(6, Time(9s));
  lease->answered(6, 10s);
  expect_expiry(*lease, 19s, "the request sent at 9 s was answered");
}

GRADED_TEST(Lease, ALateRetryExtendsNothing, 1,
            "retrying a request does not extend the lease once that request, or a newer one, has "
            "been answered" +
                cite("5f.8")) {
  const auto lease = make_lease();
  lease->sent(5, Time(5s));
  lease->sent(6, Time(9s));
  lease->answered(6, 10s);
  expect_expiry(*lease, 19s, "the request sent at 9 s was answered");

  lease->sent(5, Time(20s));  // a late retry
  lease->answered(5, 10s);
  expect_expiry(*lease, 19s,
                "the request sent at 5 s was retried after a newer one had been answered");

  lease->sent(6, Time(21s));
  lease->answered(6, 10s);
  expect_expiry(*lease, 19s, "the request sent at 9 s was retried after it had been answered");
}

GRADED_TEST(Lease, ManyRequestsInFlight, 1,
            "a lease is measured from the request that was answered, even with hundreds of "
            "requests in flight" +
                cite("5f.8")) {
  const auto lease = make_lease();

  // The request numbers differ only in their upper 32 bits, to catch truncation.
  for (std::uint64_t i = 1; i <= 300; ++i) lease->sent(i << 32, Time(30s + i * 2s));
  for (std::uint64_t i = 1; i <= 300; i += 13) {
    lease->answered(i << 32, 10s);
    expect_expiry(*lease, 40s + i * 2s,
                  fmt::format("300 requests are in flight, and the one sent at {} s was answered",
                              30 + 2 * i));
  }
}

}  // namespace
}  // namespace octet::locks::grader
