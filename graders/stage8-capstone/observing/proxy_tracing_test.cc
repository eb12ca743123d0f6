#include <fmt/format.h>

#include <chrono>
#include <set>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/proxy/proxy_control.h"
#include "graders/stage8-capstone/proxy/proxy_fixture.h"
#include "graders/stage8-capstone/require.h"

/// Tests the spans and attempts that a proxy reports.
namespace octet::service::grader {
namespace {

using namespace std::chrono_literals;

const std::string trace = "0af7651916cd43dd8448eb211c80319c";

/// Returns the traceparent header that an upstream received, in the form "00-TRACE-SPAN-01".
std::string traceparent_of(const Request& request) {
  const auto header = request.header("traceparent");
  require(header.has_value(), cite("8i.4"), "a request to an upstream must have a traceparent");
  require(request.header(time_left_header).has_value(), cite("8d.10"),
          "a request to an upstream has a traceparent, but its Time-Left-Ms header is missing");
  require(request.head.find(trace) == request.head.rfind(trace), cite("8i.4"),
          "the attempt's traceparent must replace the client's, but the upstream received both");
  return *header;
}

/// Makes a request fail once and then succeed, and returns both reported attempts.
std::vector<Attempt> two_attempts(const std::string& lines) {
  ScriptedUpstream left("the left upstream");
  ScriptedUpstream right("the right upstream");
  ProxyControl control;
  ProxyProcess proxy(control.start({&left, &right}, {}, {.check_interval = 1h}), {&left, &right});
  Wire client(proxy);

  const Request lost = proxy.forward_get(client, "/", lines);
  proxy.advance(3s);
  lost.close();
  proxy.advance(1s);  // allow for retry backoff
  const Request served = proxy.expect_request("/");
  expect_reply(served, client);

  const std::vector<Attempt> attempts = control.attempts(proxy);
  require(attempts.size() == 2, cite("8i.4"),
          "the proxy must report 2 attempts, one failed and one successful, but it reported {}",
          attempts.size());
  EXPECT_EQ(attempts[0].outcome, Outcome::failure)
      << "the first upstream closed the connection without responding" << cite("8i.4");
  EXPECT_EQ(attempts[1].outcome, Outcome::success)
      << "the second upstream responded with 200" << cite("8i.4");

  require(attempts[0].end - attempts[0].begin == 3s && attempts[1].end - attempts[1].begin <= 1s,
          cite("8i.4"),
          "the first attempt took 3 s and the second was instant, but the reported times differ");
  require(attempts[0].host == lost.upstream->address.host.id &&
              attempts[1].host == served.upstream->address.host.id,
          cite("8i.4"), "each attempt must report the upstream that it was sent to");

  for (const Attempt& attempt : attempts) {
    const std::string sent = traceparent_of(attempt.outcome == Outcome::failure ? lost : served);
    const std::string own = call_traceparent(attempt.span);
    require(sent == own, cite("8i.4"),
            "the upstream must receive its attempt's traceparent, {}, but it received {}", own,
            sent);
  }

  require(attempts[0].span.span_id != attempts[1].span.span_id, cite("8i.4"),
          "each attempt needs a span of its own");
  require(attempts[0].span.trace_id == attempts[1].span.trace_id, cite("8i.4"),
          "both attempts serve one request, so they must belong to one trace");
  return attempts;
}

GRADED_TEST(Tracing, AttemptsOfAProxy, 3,
            "each attempt of the proxy is a span, whose traceparent is sent to the upstream" +
                cite("8i.4")) {
  const std::string parent = fmt::format("b7ad6b716920{:04x}", grading::seed() % 0x10000);
  for (const Attempt& attempt :
       two_attempts("Traceparent: 00-" + trace + "-" + parent + "-01\r\n")) {
    require(attempt.span.trace_id == trace && attempt.span.parent_id == parent, cite("8i.4"),
            "an attempt belongs to the trace of its request, and its parent is the client's span");
  }

  for (const char* const lines : {"", "traceparent: invalid\r\n"}) two_attempts(lines);
}

/// The first request, whose trace is not sampled, holds the only connection for 5 s while the
/// second request waits.
GRADED_TEST(Tracing, QueueingCountsTowardAnAttempt, 1,
            "an attempt includes the time spent waiting for a connection, and is reported even if "
            "it is not sampled" +
                cite("8i.4")) {
  ScriptedUpstream upstream("the upstream");
  ProxyControl control;
  const ProxyConfig config{.check_interval = 1h, .max_connections = 1};
  ProxyProcess proxy(control.start({&upstream}, {}, config), {&upstream});
  Wire first(proxy, {.name = "the first client"});
  Wire second(proxy, {.name = "the second client"});

  const Request request =
      proxy.forward_get(first, "/first", "traceparent: 00-" + trace + "-b7ad6b7169203331-00\r\n");
  require(traceparent_of(request).ends_with("-00"), cite("8i.4"),
          "the client's trace is not sampled, but the upstream is told that it is");

  second.send(get("/second"));
  proxy.advance(5s);
  request.reply("done");
  expect_reply(proxy.expect_request("/second"), second);

  const std::vector<Attempt> attempts = control.attempts(proxy);
  require(attempts.size() == 2, cite("8i.4"),
          "the proxy must report 2 attempts, sampled or not, but it reports {}", attempts.size());
  for (const Attempt& attempt : attempts) {
    require(attempt.end - attempt.begin >= 5s, cite("8i.4"),
            "both attempts took 5 s, including any wait for a connection, but one was reported as "
            "shorter");
  }

  const auto next_trace = [&] {
    const std::size_t up_to_span_id = std::string_view("00-").size() + trace.size();
    return traceparent_of(proxy.expect_served(second, "/")).substr(0, up_to_span_id);
  };
  require(next_trace() != next_trace(), cite("8i.3"),
          "two requests without a traceparent must begin two traces, but they share one");
}

GRADED_TEST(Tracing, EveryAttemptIsReported, 1,
            "the proxy reports each attempt exactly once, however it ends" + cite("8i.4")) {
  ScriptedUpstream upstream("the upstream");
  ScriptedUpstream down("the upstream that is down", /*is_down=*/true);
  ProxyControl control;
  const ProxyConfig config{.health = {.fall = 100}, .check_interval = 1h, .response_timeout = 5s};
  ProxyProcess proxy(control.start({&upstream}, {&down}, config), {&upstream});

  std::set<std::string> spans;
  const auto expect_report = [&](const Request& request, const std::string& end,
                                 std::optional<Outcome> outcome = {}) {
    const std::vector<Attempt> attempts = control.attempts(proxy);
    require(attempts.size() == 1 && call_traceparent(attempts[0].span) == traceparent_of(request) &&
                spans.insert(attempts[0].span.span_id).second,
            cite("8i.4"),
            "{}, so the proxy must report this attempt once, with a span of its own; it has "
            "reported {} attempts",
            end, attempts.size());
    require(!outcome || attempts[0].outcome == outcome, cite("8i.4"),
            "{}, but the outcome is wrong", end);
  };

  Wire client(proxy);

  // 1. The upstream responds with various statuses.
  for (const auto& [status, outcome] : {std::pair(500, Outcome::failure),
                                        {400, Outcome::client_error},
                                        {499, Outcome::client_error},
                                        {302, Outcome::success}}) {
    Wire poster(proxy);
    poster.send(post("/"));
    const Request request = proxy.expect_request("/");
    request.send(fmt::format("HTTP/1.1 {} Done\r\nContent-Length: 0\r\n\r\n", status));
    expect_report(request, fmt::format("the upstream has responded with {}", status), outcome);
  }

  // 2. A request is resent and then misses its 5 s deadline.
  proxy.forward_get(client, "/").close();  // a reused connection, so a resend is allowed
  proxy.advance(1s);                       // allow for retry backoff
  for (const Attempt& attempt : control.attempts(proxy)) spans.insert(attempt.span.span_id);
  const Request late = proxy.expect_request("/");
  proxy.advance(5s);
  expect_report(late, "the deadline has passed", Outcome::failure);

  // 3. A client disconnects while waiting for its response.
  Wire leaving(proxy, {.name = "a client that leaves"});
  const Request left = proxy.forward_get(leaving, "/");
  leaving.reset();
  proxy.advance(1s);
  expect_report(left, "the client has left");

  // 4. The upstream responds after being replaced by one that refuses the next connection.
  Wire last(proxy, {.name = "the last client"});
  const Request old = proxy.forward_get(last, "/");
  control.change(proxy);
  expect_reply(old, last);
  expect_report(old, "an upstream has responded after it left the list", Outcome::success);
  last.send(get("/"));
  require(!control.attempts(proxy).empty(), cite("8i.4"),
          "a connection was refused, but no attempt is reported");
}

}  // namespace
}  // namespace octet::service::grader
