// Part 8h: a tier whose servers come and go. This file tests the class that remembers addresses.
// autoscaler_test.cc tests the one that decides how many servers there should be.

#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>
#include <string>
#include <vector>

#include "graders/dsl/graded_test.h"
#include "graders/stage8-capstone/require.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::trial {
namespace {

using namespace std::chrono_literals;

GRADED_TEST(
    Resolver, AnswersAreValidForTheirTtl, 2,
    "the name server is asked again when the TTL is over; old addresses serve until then (8h.1)") {
  const std::string name = "backends.notes.example";
  auto resolver = make_resolver(5s);
  Clock::time_point now = Clock::time_point(1h);
  const auto expect = [&](const std::vector<std::string>& addresses, bool ask,
                          const std::string& when) {
    Resolved resolved = resolver->resolve(name, now);
    std::ranges::sort(resolved.addresses);  // their order is a free choice
    require(resolved.addresses == addresses,
            "{}, the name must have the addresses {}, but it has {} (8h.1)", when, addresses,
            resolved.addresses);
    require(resolved.ask == ask, "{}, the proxy must {}ask the name server (8h.1)", when,
            ask ? "" : "not ");
  };
  const std::vector<std::string> old = {"10.0.0.1", "10.0.0.2"};
  const std::vector<std::string> fresh = {"10.0.0.3"};
  expect({}, true, "at first");
  expect({}, false, "while the name server is being asked");
  resolver->answered(name, DnsAnswer{old, 30s}, now);
  expect(old, false, "after the answer");
  now += 29s;
  expect(old, false, "after 29 of 30 s");
  now += 2s;
  expect(old, true, "after 31 of 30 s");
  expect(old, false, "while the name server is being asked again");
  now += 3s;
  resolver->answered(name, std::nullopt, now);
  expect(old, false, "right after the name server has failed");
  now += 4s;
  expect(old, false, "4 s after the name server has failed");
  now += 2s;
  expect(old, true, "6 s after the name server has failed");
  resolver->answered(name, DnsAnswer{{}, 30s}, now);
  expect(old, false, "right after an answer without addresses");
  now += 6s;
  expect(old, true, "6 s after an answer without addresses");
  resolver->answered(name, DnsAnswer{fresh, 2s}, now);
  expect(fresh, false, "after the new answer");
  now += 3s;
  expect(fresh, true, "after 3 of 2 s");

  const Resolved other = resolver->resolve("another.notes.example", now);
  require(other.addresses.empty() && other.ask,
          "another name has no addresses yet, so the proxy must ask the name server for it (8h.1)");
  resolver->answered("another.notes.example", DnsAnswer{old, 30s}, now);
  expect(fresh, false, "after the answer for another name");

  resolver = make_resolver(20s);
  expect({}, true, "at first");
  resolver->answered(name, std::nullopt, now);
  now += 19s;
  expect({}, false, "19 s after the first question has failed, with a retry_interval of 20 s");
  now += 2s;
  expect({}, true, "21 s after the first question has failed");
  resolver->answered(name, DnsAnswer{old, 0s}, now);
  now += 1ms;
  expect(old, true, "after an answer with a TTL of 0");
  resolver->answered(name, DnsAnswer{old, 30s}, now);
  now += 29s;
  expect(old, false, "29 of 30 s after an answer with the same addresses");
  now += 24h;
  expect(old, true, "a day later");
}

}  // namespace
}  // namespace octet::service::trial
