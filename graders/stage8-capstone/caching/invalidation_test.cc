#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <string>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/caching/cache_fixture.h"
#include "graders/stage8-capstone/require.h"
#include "runtime/random.h"

namespace octet::service::grader {
namespace {

using namespace std::chrono_literals;

/// Requests two targets in two languages while the targets change and fetches complete in random
/// order. Each response body identifies its target, version and language, which allows us to detect
/// a stale or mismatched response.
struct RandomWorkload {
  struct Caller {
    std::string target;
    std::string page;  // the body that was current at the time of the request
    Clock::time_point at;
  };

  void look_up(const std::string& target, const std::string& language) {
    const Caller requester{target, fmt::format("{} {:04} {}", target, versions[target], language),
                           fixture.now};

    const bool is_in_flight = has_pending_fetch(requester.page);
    const std::string got =
        fixture.look_up({.target = target, .headers = {{"language", language}}});
    grading::log_step(
        fmt::format("client {} asks for {}: {}", fixture.caller, requester.page, got));

    // We allow the age to be measured from either the start or the end of the fetch.
    constexpr Clock::duration max_age = 60s;
    constexpr Clock::duration earliest_refresh = 53s;  // allows a refresh during the last tenth
    const bool may_be_cached = fixture.now - completed_at[requester.page] <= max_age;
    const bool may_be_stale = fixture.now - began_at[requester.page] > earliest_refresh;
    const bool is_hit = got != "fetch" && got != "wait";
    require(!is_hit || (got == requester.page && may_be_cached), cite("8f.4", "8f.3", "8f.2"),
            "look_up() may return only the current page \"{}\", and only while it is fresh, but "
            "the result was \"{}\"",
            requester.page, got);
    require(is_hit || may_be_stale, cite("8f.2", "8f.3", "8f.4"),
            "look_up() must return the page \"{}\" while it is cached and fresh, but the result "
            "was \"{}\"",
            requester.page, got);
    require(got != "fetch" || !is_in_flight, cite("8f.1"),
            "\"{}\" is fetched again while a fetch is in flight", requester.page);

    if (got == "fetch") fetches[fixture.last_fetch] = requester;
    if (got == "wait") waiting[fixture.caller] = requester;
    const std::string in_any_language = requester.page.substr(0, requester.page.rfind(' '));
    require(got != "wait" || has_pending_fetch(in_any_language), cite("8f.4"),
            "a client is told to wait for {}, but no fetch of its current version is in flight",
            target);
  }

  /// Whether a fetch in flight will return a body with the given prefix.
  bool has_pending_fetch(const std::string& begin) const {
    return std::ranges::any_of(
        fetches, [&](const auto& fetch) { return fetch.second.page.starts_with(begin); });
  }

  void end_fetch(std::size_t index, bool fails) {
    const auto node = fetches.extract(std::next(fetches.begin(), static_cast<int>(index)));
    const std::string& body = node.mapped().page;
    grading::log_step(fmt::format("the fetch of {} {}", body, fails ? "fails" : "succeeds"));
    const std::optional response = with_header(page(body), "vary", "Language");
    const Fetched fetched =
        fixture.cache().fetched(node.key(), fails ? std::nullopt : response, fixture.now);

    if (!fails) {
      began_at[body] = node.mapped().at;
      completed_at[body] = fixture.now;
    }

    for (const std::uint64_t caller : fetched.respond) {
      const Caller& requester = waiting[caller];
      const bool is_recent = body >= requester.page;  // versions are padded, so they sort as text
      const bool is_same_language = body.back() == requester.page.back();
      const bool fits =
          !fails && requester.target == node.mapped().target && is_recent && is_same_language;
      require(fits, cite("8f.3", "8f.4"), "client {} waits for \"{}\", but gets \"{}\"", caller,
              requester.page, body);
      waiting.erase(caller);
    }

    for (const std::uint64_t caller : fetched.retry) {
      require(waiting.erase(caller) == 1, cite("8f.1"),
              "client {} is told to retry, but it was not waiting", caller);
    }

    for (const auto& [caller, requester] : waiting) {
      require(has_pending_fetch(requester.target + " "), cite("8f.1"),
              "no fetch of {} is in flight, but client {} still waits", requester.target, caller);
    }
  }

  CacheFixture fixture;
  std::map<std::string, int> versions;
  std::map<std::uint64_t, Caller> fetches;
  std::map<std::uint64_t, Caller> waiting;
  std::map<std::string, Clock::time_point> began_at;
  std::map<std::string, Clock::time_point> completed_at;
};

void run_random_workload() {
  RandomWorkload workload;
  Random random(grading::seed(), "site");
  for (int step = 0; step < 10'000; ++step) {
    const std::string target = random.below(2) == 0 ? "/top" : "/topic";
    const std::uint64_t action = random.below(11);

    // Of 11 steps, 6 are requests, 1 lets time pass, 1 changes a page, and 3 end a fetch.
    if (action < 6) workload.look_up(target, action % 2 == 0 ? "en" : "fr");
    if (action == 6) workload.fixture.now += random.below(50) * 1s;
    if (action == 7) {
      grading::log_step(target + " changes");
      workload.fixture.cache().invalidate(target);
      ++workload.versions[target];
    }
    if (action > 7 && !workload.fetches.empty()) {
      const bool fails = random.below(4) == 0;
      workload.end_fetch(random.below(workload.fetches.size()), fails);
    }
  }
}

GRADED_TEST(Cache, Invalidation, 4,
            "after invalidate(), no new request gets an older response" + cite("8f.4")) {
  CacheFixture fixture;
  fixture.fill({.target = "/top"}, page("old"));
  fixture.cache().invalidate("/top");
  fixture.expect({.target = "/top"}, "fetch", "/top has changed" + cite("8f.4"));

  run_random_workload();
}

}  // namespace
}  // namespace octet::service::grader
