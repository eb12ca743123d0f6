// Part 8f: caching and rate limiting. This file tests request coalescing, cacheability and expiry,
// while invalidation_test.cc covers invalidate(), capacity_test.cc covers eviction, and
// rate_limit_test.cc covers the rate limiter.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>
#include <set>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/caching/cache_fixture.h"
#include "graders/stage8-capstone/require.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::grader {
namespace {

using namespace std::chrono_literals;

GRADED_TEST(Cache, RequestCoalescing, 4,
            "100 concurrent requests for the same target cause a single request to an upstream" +
                cite("8f.1")) {
  CacheFixture fixture;
  fixture.expect({.target = "/top"}, "fetch", "nothing is cached yet" + cite("8f.1"));
  const std::uint64_t fetch = fixture.last_fetch;
  constexpr std::size_t waiting_clients = 99;
  for (std::size_t i = 0; i < waiting_clients; ++i) {
    fixture.expect({.target = "/top"}, "wait",
                   "the first client's request is in flight" + cite("8f.1"));
  }

  fixture.expect({.target = "/other"}, "fetch", "only /top is in flight" + cite("8f.1"));
  require(fixture.complete_fetch(page("other")).respond.empty(), cite("8f.1"),
          "no client is waiting for /other, but fetched() responds to some");

  const Fetched fetched = fixture.cache().fetched(fetch, page(drawn("top")), fixture.now);
  require(fetched.respond.size() == waiting_clients && fetched.retry.empty(), cite("8f.1"),
          "99 clients wait for /top and must get its response, but {} do", fetched.respond.size());
  const std::set<std::uint64_t> callers(fetched.respond.begin(), fetched.respond.end());
  require(callers.size() == waiting_clients && *callers.begin() == 2 &&
              *callers.rbegin() == 1 + waiting_clients,
          cite("8f.1"),
          "callers 2 to 100 are waiting for /top, but fetched() returned other caller numbers");

  fixture.expect({.target = "/top"}, drawn("top"),
                 "the response may be cached for 60 s" + cite("8f.2"));
  fixture.expect({.target = "/top", .headers = {{"user-agent", "curl"}}}, drawn("top"),
                 "the response may be shared" + cite("8f.2", "8f.3"));
  const Headers kept = page(drawn("top")).headers;  // the cache may add others, such as Age
  require(fixture.last_hit.status == 200 && std::ranges::includes(fixture.last_hit.headers, kept),
          cite("8f.2"), "a cached response must keep its status and headers");

  for (const char* const target : {"/top?page=2", "/Top", "/top/", "/to"}) {
    fixture.expect({.target = target}, "fetch", "only /top and /other are cached" + cite("8f.1"));
  }
}

GRADED_TEST(Cache, FailuresAreNotShared, 2,
            "when a fetch fails, the waiting clients try again and one of them fetches" +
                cite("8f.1")) {
  CacheFixture fixture;
  fixture.look_up({.target = "/top"});
  for (int i = 0; i < 3; ++i) fixture.look_up({.target = "/top"});

  for (const auto& bad :
       {std::optional<CacheResponse>(), std::optional(CacheResponse{.status = 503})}) {
    const Fetched fetched = fixture.complete_fetch(bad);
    require(fetched.respond.empty() && fetched.retry.size() >= 2, cite("8f.1"),
            "a fetch failed, so the waiting clients must retry instead of sharing its error");
    fixture.expect({.target = "/top"}, "fetch", "this is the first client to retry" + cite("8f.1"));
    for (std::size_t i = 1; i < fetched.retry.size(); ++i) {
      fixture.expect({.target = "/top"}, "wait",
                     "another client has already retried" + cite("8f.1"));
    }
  }
}

GRADED_TEST(Cache, ResponsesExpire, 2,
            "a response is cached for its max-age and no longer" + cite("8f.2")) {
  CacheFixture fixture;
  fixture.fill({.target = "/top"}, page(drawn("old")));
  fixture.now += 50s;  // well before expiry, since a cache is allowed to refresh early
  fixture.expect({.target = "/top"}, drawn("old"), "50 of 60 s have passed" + cite("8f.2"));

  fixture.now += 11s;
  fixture.expect({.target = "/top"}, "fetch",
                 "61 s have passed, and max-age is 60" + cite("8f.2").as(FailureKind::safety));
  fixture.complete_fetch(page("new"));
  fixture.expect({.target = "/top"}, "new", "there is a new response" + cite("8f.2"));

  // The new response expires too. If the cache refreshes it early, that fetch is still in flight.
  fixture.now += 58s;
  const bool is_renewed = fixture.look_up({.target = "/top"}) == "fetch";
  fixture.now += 3s;
  fixture.expect({.target = "/top"}, is_renewed ? "wait" : "fetch",
                 "61 s have passed, and max-age is 60" + cite("8f.2").as(FailureKind::safety));

  for (const std::int64_t seconds : {0, 1, 5, 100'000, 31'536'000}) {
    for (const std::string others : {"public, ", "", "stale-if-error=77,must-revalidate,"}) {
      const std::string control = fmt::format("{}Max-Age={}, immutable", others, seconds);
      const CacheRequest request{.target = fmt::format("/{}/{}", seconds, others.size())};
      fixture.now += 777'777us;
      fixture.fill(request, page("kept", control));

      // A cache may refresh a response early, but not before 89% of its lifetime.
      fixture.now += seconds * 890ms;
      if (seconds > 0) {
        fixture.expect(request, "kept", "89 % of " + control + " have passed" + cite("8f.2"));
      }

      fixture.now += seconds * 110ms + 1us;
      fixture.expect(
          request, "fetch",
          "the response is too old for " + control + cite("8f.2").as(FailureKind::safety));
    }
  }
}

/// Serving a write from the cache, or coalescing it with a GET, would lose the write.
void expect_a_write_to_reach_an_upstream(const std::string& method) {
  CacheFixture fixture;
  const CacheRequest write{.method = method, .target = "/top"};
  const std::uint64_t early = fixture.begin_fetch(write);
  fixture.expect({.target = "/top"}, "fetch", "only a " + method + " is in flight" + cite("8f.3"));
  fixture.expect(write, "fetch",
                 "a GET for this target is in flight, but this is a " + method + cite("8f.3"));

  fixture.cache().fetched(early, page("written"), fixture.now);
  require(fixture.look_up({.target = "/top"}) != "written", cite("8f.3"),
          "the cache served a GET with the response to a {} request", method);

  CacheFixture filled;  // a fresh cache, since the write might have invalidated the target
  filled.fill({.target = "/top"}, page("top"));
  filled.expect(write, "fetch",
                "the response to a GET is cached, but this is a " + method + cite("8f.3"));
}

GRADED_TEST(Cache, PrivateResponsesAreNotShared, 3,
            "a response that is private or not cacheable is neither stored nor shared with waiting "
            "clients" +
                cite("8f.3")) {
  struct Case {
    std::string what;
    CacheResponse response;
    CacheRequest request = {.target = "/me"};
  };
  const std::vector<Case> cases{
      {"the response is private", page("mine", "private, max-age=60")},
      {"the response says Private, with a capital P", page("mine", "Private,max-age=60")},
      {"the response says private between tabs", page("mine", "max-age=60,\tprivate\t,public")},
      {"the response says private with an argument", page("mine", "max-age=60, private=\"user\"")},
      {"the response says no-store", page("mine", "max-age=60, no-store")},
      {"the response says no-cache", page("mine", "no-cache, max-age=60")},
      {"the response has Vary: *", with_header(page("mine"), "vary", "*")},
      {"the response has a * in its Vary", with_header(page("mine"), "vary", "Accept, *")},
      {"the response says public, but also private", page("mine", "public, max-age=60, private")},
      {"the response has no max-age", {.body = "mine"}},
      {"the response sets a cookie", with_header(page("mine"), "set-cookie", "id=7")},
      {"the response says public, but sets a cookie",
       with_header(page("mine", "public, max-age=60"), "set-cookie", "id=7")},
      {"the response says public, but also no-store",
       page("mine", "public, NO-STORE , max-age=60")},
      {"the response says public, but has no max-age", page("mine", "public, stale-if-error=60")},
      {"the response is an error", {.status = 500, .headers = page("").headers, .body = "mine"}},
      {"the response has status 206", {.status = 206, .headers = page("").headers, .body = "mine"}},
      {"the response has status 404", {.status = 404, .headers = page("").headers, .body = "mine"}},
      {"the client has logged in",
       page("mine"),
       {.target = "/me", .headers = {{"authorization", "Basic eDp5"}}}},
      {"the request is a POST",
       page("mine", "public, max-age=60"),
       {.method = "POST", .target = "/me"}}};

  for (const Case& each : cases) {
    CacheFixture fixture;
    const std::uint64_t fetch = fixture.begin_fetch(each.request);
    std::size_t waiting = fixture.look_up(each.request) == "wait" ? 1 : 0;
    if (fixture.look_up({.target = "/me"}) == "wait") ++waiting;

    const Fetched fetched = fixture.cache().fetched(fetch, each.response, fixture.now);
    require(fetched.respond.empty() && fetched.retry.size() == waiting, cite("8f.3"),
            "{}, so the waiting clients must retry instead of sharing the response", each.what);

    CacheFixture later;
    later.fill(each.request, each.response);
    later.expect(each.request, "fetch", each.what + cite("8f.3"));
  }

  CacheFixture fixture;
  fixture.fill({.target = "/top"}, page(drawn("top")));
  fixture.expect({.target = "/top"}, drawn("top"),
                 "this response may be shared" + cite("8f.2", "8f.3"));
}

GRADED_TEST(Cache, OnlyGetIsCached, 1,
            "a request with a method other than GET always reaches an upstream, and no GET "
            "receives its response" +
                cite("8f.3")) {
  for (const char* const method : {"POST", "PUT", "DELETE"}) {
    expect_a_write_to_reach_an_upstream(method);
  }

  for (const std::string method : {"HEAD", "OPTIONS", "PATCH", "POST", "PUT", "DELETE"}) {
    CacheFixture other;
    other.fill({.method = method, .target = "/top"}, page("not the page"));
    other.expect(
        {.target = "/top"}, "fetch",
        "the only response so far was to the method " + method + ", and not to GET" + cite("8f.3"));
  }

  CacheFixture fixture;
  fixture.fill({.target = "/top"}, page(drawn("top")));
  fixture.expect({.target = "/top"}, drawn("top"),
                 "the response to a GET is cached" + cite("8f.2"));
}

GRADED_TEST(Cache, PublicResponsesAreShared, 1,
            "a response marked public is shared even if its request had an Authorization header" +
                cite("8f.3")) {
  CacheFixture fixture;
  const CacheRequest logged_in{.target = "/top", .headers = {{"authorization", "Basic eDp5"}}};
  const std::uint64_t fetch = fixture.begin_fetch(logged_in);
  const std::size_t waiting = fixture.look_up(logged_in) == "wait" ? 1 : 0;

  const Fetched fetched =
      fixture.cache().fetched(fetch, page(drawn("top"), "max-age=60, Public"), fixture.now);
  require(fetched.respond.size() == waiting, cite("8f.1", "8f.3"),
          "a public response must be shared with waiting clients, but fetched() responds to {} of "
          "them instead of {}",
          fetched.respond.size(), waiting);

  for (const CacheRequest& request : {{.target = "/top"}, logged_in}) {
    fixture.expect(request, drawn("top"),
                   "the original request had an Authorization header, but the response is public" +
                       cite("8f.2", "8f.3"));
  }
}

CacheRequest request_in(const std::string& language) {
  return {.target = "/top", .headers = {{"accept-language", language}, {"x", language}}};
}

CacheResponse varying(const std::string& body) {
  return with_header(page(body), "vary", "Accept-Encoding, Accept-Language");
}

/// Checks that the response to `one` never reaches `other`, whether `other` arrives during or after
/// the fetch.
void expect_separate_variants(const Headers& one, const Headers& other) {
  for (const bool is_early : {false, true}) {
    CacheFixture fixture;
    const std::uint64_t fetch = fixture.begin_fetch({.target = "/top", .headers = one});
    if (is_early) fixture.look_up({.target = "/top", .headers = other});

    const CacheResponse response = with_header(page("one"), "vary", "A,b , Cookie");
    const bool is_shared = !fixture.cache().fetched(fetch, response, fixture.now).respond.empty();
    require(!is_shared && fixture.look_up({.target = "/top", .headers = other}) != "one",
            cite("8f.3"),
            "despite \"Vary: A,b , Cookie\", a request with the headers {} got the response that "
            "was fetched for the headers {}",
            other, one);
  }
}

GRADED_TEST(Cache, ResponsesVary, 2,
            "a response with Vary is served only to requests that match in the headers it names" +
                cite("8f.3")) {
  CacheFixture fixture;
  const std::uint64_t fetch = fixture.begin_fetch(request_in("en"));
  fixture.expect(request_in("en"), "wait", "an equal request is in flight" + cite("8f.1"));
  const std::vector<std::uint64_t> english = {fixture.caller};
  const bool waits = fixture.look_up(request_in("fr")) == "wait";

  const Fetched fetched = fixture.cache().fetched(fetch, varying(drawn("hello")), fixture.now);
  require(!waits || fetched.retry.size() == 1, cite("8f.3"),
          "a client that wants French was waiting for a response that turned out to be English, so "
          "it must be told to retry");
  require(fetched.respond == english, cite("8f.1"),
          "one client waits for the English response and must get it, but it goes to {} clients",
          fetched.respond.size());

  if (waits) {
    fixture.expect(request_in("fr"), "fetch", "only the English response is cached" + cite("8f.3"));
  }
  fixture.complete_fetch(varying("bonjour"));

  fixture.expect(request_in("en"), drawn("hello"),
                 "the response varies with Accept-Language" + cite("8f.2", "8f.3"));
  fixture.expect(request_in("fr"), "bonjour",
                 "the response varies with Accept-Language" + cite("8f.2", "8f.3"));
  fixture.expect({.target = "/top", .headers = {{"accept-language", "en"}}}, drawn("hello"),
                 "only the headers listed in Vary matter" + cite("8f.2", "8f.3"));

  const std::vector<Headers> all{{},
                                 {{"a", "x"}},
                                 {{"b", "x"}},
                                 {{"a", "X"}},
                                 {{"a", "x,y"}},
                                 {{"a", "x"}, {"b", "y"}},
                                 {{"a", "y"}, {"b", "x"}},
                                 {{"a", "x,y"}, {"b", "z"}},
                                 {{"a", "x"}, {"b", "y,z"}},
                                 {{"cookie", "x"}}};
  for (const Headers& one : all) {
    for (const Headers& other : all) {
      if (one != other) expect_separate_variants(one, other);
    }
  }
}

}  // namespace
}  // namespace octet::service::grader
