// Part 8h: service discovery and autoscaling. This file tests the DNS cache, while
// autoscaler_test.cc tests the autoscaler.

#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/require.h"
#include "runtime/random.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::grader {
namespace {

using namespace std::chrono_literals;

GRADED_TEST(Resolver, AnswersAreValidForTheirTtl, 6,
            "a name is looked up again once its TTL has expired, and the old addresses are served "
            "in the meantime" +
                cite("8h.1")) {
  const std::string name = "backends.notes.example";
  auto resolver = make_resolver(5s);
  Clock::time_point now = Clock::time_point(1h);

  const auto expect = [&](const std::vector<std::string>& addresses, bool should_query,
                          const std::string& when) {
    Resolved resolved = resolver->resolve(name, now);
    std::ranges::sort(resolved.addresses);  // any order is allowed
    require(resolved.addresses == addresses, cite("8h.1"),
            "{}, the name must have the addresses {}, but it has {}", when, addresses,
            resolved.addresses);
    require(resolved.should_query == should_query, cite("8h.1"),
            "{}, the proxy must {}ask the name server", when, should_query ? "" : "not ");
  };

  const std::vector<std::string> old = {"10.0.0.1", "10.0.0.2"};
  const std::vector<std::string> fresh = {"10.0.0.3"};

  expect({}, /*should_query=*/true, "at first");
  expect({}, /*should_query=*/false, "while the name server is being asked");
  resolver->answered(name, DnsAnswer{old, 30s}, now);
  expect(old, /*should_query=*/false, "after the answer");

  const Resolved other = resolver->resolve("notes.example", now);
  require(other.addresses.empty() && other.should_query, cite("8h.1"),
          "for a name that it has not seen before, resolve() must return no addresses and request "
          "a query");

  now += 31s;
  expect(old, /*should_query=*/true, "31 s into a TTL of 30 s");
  expect(old, /*should_query=*/false, "while the name server is being asked again");

  // Queries now fail or succeed at random, interleaved with queries for another name.
  Random random(grading::seed(), "answers");
  for (const Clock::duration retry_interval : {20'000ms, 350ms}) {
    resolver = make_resolver(retry_interval);
    std::vector<std::string> known;
    for (int round = 0; round < 200; ++round) {
      expect(known, /*should_query=*/true,
             round == 0 ? "at first" : "after the TTL or retry interval");
      now += random.below(300) * 1ms;
      expect(known, /*should_query=*/false, "while the name server is being asked");

      constexpr std::array ttls = {0ms, 2ms, 1'900ms, 60'000ms, 5'000'000'000ms};
      const Clock::duration ttl = ttls[random.below(ttls.size())];
      const std::vector<std::optional<DnsAnswer>> answers{
          DnsAnswer{old, ttl}, DnsAnswer{fresh, ttl}, DnsAnswer{{old[0]}, ttl}, DnsAnswer{{}, ttl},
          std::nullopt};

      // The very first query fails, while there are no old addresses to fall back on.
      const auto& answer = round == 0 ? answers.back() : answers[random.below(answers.size())];
      const bool has_addresses = answer && !answer->addresses.empty();
      if (has_addresses) known = answer->addresses;
      const Clock::duration time = has_addresses ? ttl : retry_interval;

      grading::log_step(
          fmt::format("a query {} {} ms",
                      has_addresses ? "is answered with a TTL of" : "fails, and retry_interval is",
                      time / 1ms));
      resolver->answered(name, answer, now);
      if (resolver->resolve("notes.example", now).should_query) {
        resolver->answered("notes.example", answers[random.below(answers.size())], now);
      }

      now += std::max<Clock::duration>(time - 1ms, 0ms);
      if (time > 0ms) {
        expect(known, /*should_query=*/false, "1 ms before the TTL or retry interval expires");
      }
      now += 2ms + random.below(2) * 24h;
    }
  }
}

}  // namespace
}  // namespace octet::service::grader
