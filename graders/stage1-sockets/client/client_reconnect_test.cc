#include <algorithm>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage1-sockets/client/client_fixture.h"

namespace octet::sockets::grader {
namespace {

constexpr hours distant_timeout{1000};  // no test waits for it to pass

GRADED_TEST(Client, WaitsForTheServerToComeBack, 1,
            "unsent requests wait until the client can reconnect" + cite("1d.2", "1d.7")) {
  ClientFixture fixture;
  fixture.peer.stop_listening();
  std::vector<std::size_t> request_ids;
  for (int i = 0; i < 5; ++i) {
    request_ids.push_back(fixture.request("patient " + std::to_string(i), hours(1)));
    fixture.advance(milliseconds(300));
  }

  const std::size_t short_deadline = fixture.request("impatient", seconds(1));
  fixture.advance(seconds(20));
  EXPECT_EQ(fixture.outcome(short_deadline), timed_out)
      << "a request must end as timed_out at its deadline" << cite("1d.2");
  for (const std::size_t request_id : request_ids) {
    EXPECT_FALSE(fixture.has_ended(request_id))
        << "this request must wait: it was not sent, and its deadline has not come; it ended as "
        << *fixture.outcome(request_id);
  }

  fixture.peer.resume_listening();
  fixture.advance(fixture.max_backoff());
  EXPECT_EQ(fixture.peer.accepted(), 1u)
      << "the client must reconnect within the maximum backoff delay";
  fixture.answer_until_ended(request_ids);
  for (std::size_t i = 0; i < request_ids.size(); ++i) {
    EXPECT_EQ(fixture.outcome(request_ids[i]), ok("answer to patient " + std::to_string(i)))
        << "a request that was not sent must wait for the next connection" << cite("1d.7");
  }
}

GRADED_TEST(Client, UnsentRequestsSurviveAReset, 1,
            "a request that is queued behind a partly sent one waits for the next connection" +
                cite("1d.7")) {
  log_step("the server does not read, and resets the connection in the middle of a request");
  ClientFixture fixture({.max_payload = huge_payload});
  fixture.request_oversized(hours(1));
  fixture.settle();
  fixture.expect_next_request_succeeds(
      "this request was not sent, so it must wait for the next connection",
      [&] { fixture.peer.reset(fixture.peer.newest()); });
}

GRADED_TEST(Client, DeadlinesAreNeverExtended, 1,
            "neither sending a request nor receiving part of a reply extends its deadline" +
                cite("1d.2")) {
  log_step("a request waits for a connection, and then for its reply");
  ClientFixture fixture;
  fixture.peer.stop_listening();
  const std::size_t request_id =
      fixture.request("never answered", fixture.max_backoff() + seconds(2));

  fixture.settle();
  fixture.peer.resume_listening();
  fixture.advance(fixture.max_backoff());
  const ScriptedPeer::Request received = fixture.await_request();

  fixture.advance(seconds(1));
  fixture.peer.send(received.connection, std::string(2, '\0'));
  fixture.settle();
  fixture.advance(seconds(1));
  EXPECT_EQ(fixture.outcome(request_id), timed_out)
      << "the request must have timed out, because its timeout is measured from the call to "
         "request()";
}

/// Closes the current connection, which the client should count as failure number `attempt`. Then
/// queues a request of at least `size` bytes and checks that the client reconnects after a delay
/// within `range`.
void expect_delay_in_range(ClientFixture& fixture, DelayRange range, std::uint64_t attempt,
                           std::size_t size = 0) {
  fixture.peer.close(fixture.peer.newest());
  fixture.settle();

  const std::size_t accepted = fixture.peer.accepted();
  std::string body = "something to send " + std::to_string(accepted);
  body.resize(std::max(body.size(), size), '.');
  fixture.request(std::move(body), distant_timeout);
  fixture.settle();

  Clock::duration passed = Clock::duration::zero();
  if (range.min > passed) {
    passed = range.min - nanoseconds(1);
    fixture.advance(passed);
  }
  const std::string after = "after failed attempt " + std::to_string(attempt);
  if (range.min > Clock::duration::zero() && fixture.peer.accepted() != accepted) {
    grading::fail(after + " the client must wait for range(" + std::to_string(attempt) +
                  ").min; it reconnected sooner" + cite("1d.4"));
  }

  fixture.advance(range.max - passed);
  if (fixture.peer.accepted() == accepted + 1) return;
  grading::fail(after + " the client must make 1 attempt by the time range(" +
                std::to_string(attempt) + ").max has passed; it has made " +
                std::to_string(fixture.peer.accepted() - accepted) + cite("1d.4"));
}

/// Refuses at least `count` connection attempts before accepting one.
void refuse_attempts(ClientFixture& fixture, int count) {
  fixture.peer.close(fixture.peer.newest());
  fixture.settle();
  fixture.peer.stop_listening();
  fixture.request("something to send meanwhile", distant_timeout);
  for (int i = 0; i < count; ++i) fixture.advance(fixture.max_backoff());

  const std::size_t accepted = fixture.peer.accepted();
  fixture.peer.resume_listening();
  fixture.advance(fixture.max_backoff());
  if (fixture.peer.accepted() == accepted + 1) return;
  grading::fail("the client must reconnect within the maximum backoff delay; after " +
                std::to_string(count) + " more failures it is still disconnected" + cite("1d.4"));
}

ClientConfig short_delays() {
  return {.backoff = {.base = milliseconds(50), .cap = seconds(1)}, .seed = grading::seed()};
}

GRADED_TEST(Client, ReconnectsBackOff, 2,
            "the client waits within range(k) after failure k, and a reply resets k" +
                cite("1d.4")) {
  const ClientConfig config = short_delays();
  const auto backoff = make_backoff(config.backoff, config.seed);
  ClientFixture fixture(config);
  fixture.request("the first", distant_timeout);
  fixture.settle();
  ASSERT_EQ(fixture.peer.accepted(), 1u)
      << "the client must connect when a request waits" << cite("1d.5");

  for (std::uint64_t attempt = 1; attempt <= 6; ++attempt) {
    expect_delay_in_range(fixture, backoff->range(attempt), attempt);
  }

  log_step("at least 60 more attempts fail");
  refuse_attempts(fixture, 60);

  // So far there were 6 failures, 1 more disconnect and 60 refusals, enough to overflow a shift.
  for (std::uint64_t attempt = 68; attempt <= 69; ++attempt) {
    expect_delay_in_range(fixture, backoff->range(attempt), attempt);
  }

  log_step("the server sends one reply and then ends the connection");
  const auto requests = fixture.peer.take_requests();
  ASSERT_FALSE(requests.empty()) << "the client must send a waiting request on its new connection"
                                 << cite("1d.7");
  fixture.peer.reply(requests.back(), "hello");
  fixture.settle();

  for (std::uint64_t attempt = 1; attempt <= 3; ++attempt) {
    expect_delay_in_range(fixture, backoff->range(attempt), attempt);
  }
}

/// An event after the second failure that must not reset the failure count.
struct InterveningEvent {
  std::string name;
  std::function<void(ClientFixture&)> perform;
  std::uint64_t next_failure = 3;
};

std::vector<InterveningEvent> intervening_events() {
  const auto send_an_empty_frame = [](ClientFixture& fixture) {
    fixture.peer.send(fixture.peer.newest(), std::string(4, '\0'));
  };
  const auto stay_connected = [](ClientFixture& fixture) { fixture.advance(seconds(50)); };
  const auto time_out_twice = [](ClientFixture& fixture) {
    for (const char* body : {"hasty", "hasty, too"}) fixture.request(body, seconds(1));
    fixture.settle();
    fixture.advance(seconds(1));
  };

  const auto request_too_much = [](ClientFixture& fixture) {
    // Together with its 8-byte number, this body is one byte too long.
    fixture.request(std::string(default_max_payload - 7, 'x'), hours(1));
  };
  const auto disconnect_and_idle = [](ClientFixture& fixture) {
    fixture.peer.close(fixture.peer.newest());
    fixture.settle();
    fixture.advance(hours(1));
    fixture.request("after an hour", hours(1));
    fixture.settle();
    fixture.advance(fixture.max_backoff());
  };

  return {{"the server sends an empty frame, which is not a reply", send_an_empty_frame},
          {"the connection lasts for a while", stay_connected},
          {"two requests time out", time_out_twice},
          {"the client rejects a request that is too long", request_too_much},
          {.name = "the connection ends, and the client has no request for an hour",
           .perform = disconnect_and_idle,
           .next_failure = 4}};
}

GRADED_TEST(Client, OnlyAReplyResetsTheBackoff, 1,
            "nothing but a reply resets the number of failures" + cite("1d.4")) {
  const ClientConfig config = short_delays();
  for (const InterveningEvent& event : intervening_events()) {
    const auto backoff = make_backoff(config.backoff, config.seed);
    ClientFixture fixture(config);
    fixture.request("the first", distant_timeout);
    fixture.await_request();
    for (const std::uint64_t k : {1, 2}) expect_delay_in_range(fixture, backoff->range(k), k);

    log_step(event.name);
    event.perform(fixture);
    for (const std::uint64_t k : {event.next_failure, event.next_failure + 1}) {
      expect_delay_in_range(fixture, backoff->range(k), k);
    }
  }
}

/// Breaks each connection with both a read and a write pending. Although two operations report an
/// error, this is a single failure.
GRADED_TEST(Client, ABrokenWriteIsOneFailure, 1,
            "a connection that breaks during a write counts as exactly one failure" +
                cite("1d.4")) {
  ClientConfig config = short_delays();
  log_step("the server does not read, and each connection ends in the middle of a request");
  config.max_payload = huge_payload;
  const auto backoff = make_backoff(config.backoff, config.seed);
  ClientFixture fixture(config);
  fixture.request_oversized(distant_timeout);
  fixture.settle();
  ASSERT_EQ(fixture.peer.accepted(), 1u)
      << "the client must connect when a request waits" << cite("1d.5");

  for (std::uint64_t attempt = 1; attempt <= 4; ++attempt) {
    expect_delay_in_range(fixture, backoff->range(attempt), attempt, oversized_body_bytes());
  }
}

/// If the client chooses to close its connection after a timeout, it has to back off as for any
/// other failure.
void expect_a_pause_after_a_timeout(const ClientConfig& config) {
  ClientFixture fixture(config);
  fixture.request("never answered", seconds(1));
  fixture.settle();
  ASSERT_EQ(fixture.peer.accepted(), 1u)
      << "the client must connect when a request waits" << cite("1d.5");
  fixture.advance(seconds(1));
  expect_delay_in_range(fixture, make_backoff(config.backoff, config.seed)->range(1), 1);
}

GRADED_TEST(
    Client, BacksOffAfterATimeout, 1,
    "the client waits within range(1), to the nanosecond, when a connection ends after a timeout" +
        cite("1d.4")) {
  expect_a_pause_after_a_timeout(short_delays());
  log_step("the delays are not whole milliseconds");
  expect_a_pause_after_a_timeout(
      {.backoff = {.base = nanoseconds(222'222)}, .seed = grading::seed()});
}

/// Checks that each refused attempt is one failure, and that requests arriving or timing out during
/// the pause don't change its length.
void expect_refusals_to_count(std::uint64_t failures, std::uint64_t seed) {
  log_step("the server refuses " + std::to_string(failures) + " attempts");
  // Use delays so long that none will be zero by chance.
  const ClientConfig config = {.backoff = {.base = hours(100), .cap = hours(100'000)},
                               .seed = seed};
  const auto backoff = make_backoff(config.backoff, seed);
  Clock::duration timeout = nanoseconds(1);
  for (std::uint64_t k = 1; k < failures; ++k) timeout += backoff->range(k).max;

  ClientFixture fixture(config);
  fixture.peer.stop_listening();
  fixture.request("times out during the last pause", timeout);
  fixture.settle();
  for (std::uint64_t k = 1; k < failures; ++k) fixture.advance(backoff->range(k).max);
  fixture.peer.resume_listening();

  const DelayRange range = backoff->range(failures);
  const Clock::duration early = std::max(range.min - nanoseconds(1), nanoseconds(1));
  fixture.advance(early);
  fixture.request("comes during the last pause", Clock::duration::max());
  fixture.settle();
  EXPECT_EQ(fixture.peer.accepted(), 0u)
      << "the client must wait for range(" << failures << ").min";

  fixture.advance(range.max - early);
  EXPECT_EQ(fixture.peer.accepted(), 1u)
      << "range(" << failures << ").max has passed, so the client must have connected exactly once";
}

GRADED_TEST(Client, RefusedAttemptsBackOff, 1,
            "each refused attempt counts as a failure, and no request shortens the pause" +
                cite("1d.4")) {
  for (const std::uint64_t failures : {1, 2, 4})
    expect_refusals_to_count(failures, grading::seed());
}

/// Fails if all clients reconnect within the same eighth of the range of delays.
GRADED_TEST(Client, NoThunderingHerd, 1,
            "clients that are disconnected together do not all reconnect at the same time" +
                cite("1d.4")) {
  constexpr std::size_t clients = 16;
  constexpr int slices = 8;
  log_step("the server resets the connections of 16 clients with different seeds");
  ClientConfig config = {.backoff = {.base = seconds(16), .cap = hours(1)}};
  const DelayRange range = make_backoff(config.backoff, config.seed)->range(1);
  grading::EventLoop loop;
  ScriptedPeer peer;
  peer.stop_reading();  // the requests do not matter here

  const auto advance = [&](Clock::duration by) {
    loop.advance(by);
    while (peer.pump()) loop.settle();
  };

  std::vector<std::unique_ptr<AnyClient>> many_clients;
  for (; config.seed <= clients; ++config.seed) {
    many_clients.push_back(make_client(loop.io(), peer.endpoint(), config));
    many_clients.back()->request("the first", distant_timeout, [](const Reply&) {});
  }
  advance(Clock::duration::zero());
  ASSERT_EQ(peer.accepted(), clients)
      << "each client must connect once when a request waits" << cite("1d.5");

  for (std::size_t i = 0; i < clients; ++i) peer.reset(i);
  advance(Clock::duration::zero());
  for (const auto& client : many_clients) {
    client->request("another", distant_timeout, [](const Reply&) {});
  }
  advance(range.min);

  std::size_t peak_per_slice = peer.accepted() - clients;
  for (int slice = 0; slice < slices; ++slice) {
    const std::size_t before = peer.accepted();
    advance((range.max - range.min) / slices + nanoseconds(1));
    peak_per_slice = std::max(peak_per_slice, peer.accepted() - before);
  }

  EXPECT_EQ(peer.accepted(), 2 * clients)
      << "range(1).max has passed, so every client must have connected again";
  EXPECT_LT(peak_per_slice, clients) << "the clients must not all connect again at the same time";
}

}  // namespace
}  // namespace octet::sockets::grader
