// Tests for part 1d, a client that has to report each request's outcome correctly. Start with
// backoff_test.cc, which doesn't use the network, and continue with deadlines here, then
// client_disconnect_test.cc and client_reconnect_test.cc. The tests control the server via
// scripted_peer.h.

#include <algorithm>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage1-sockets/client/client_fixture.h"

namespace octet::sockets::grader {
namespace {

constexpr std::size_t number_size = 8;  // bytes of each payload that hold the request's number

std::string body(std::size_t request) {
  return "request " + std::to_string(request);
}

/// Replies to received requests, newest first, until no more arrive, and returns how many there
/// were.
std::size_t answer_in_reverse(ClientFixture& fixture) {
  std::size_t answered = 0;
  fixture.settle();
  for (auto requests = fixture.peer.take_requests(); !requests.empty();
       requests = fixture.peer.take_requests()) {
    std::ranges::reverse(requests);
    answered += requests.size();
    for (const ScriptedPeer::Request& request : requests) {
      fixture.peer.reply(request, "answer to " + request.body);
    }
    fixture.settle();
  }
  return answered;
}

GRADED_TEST(Client, EachRequestGetsItsOwnReply, 3,
            "each request ends once, with its own reply, in whatever order the replies arrive" +
                cite("1d.1", "1d.3")) {
  ClientFixture fixture;
  constexpr std::size_t count = 300;  // enough that request numbers need more than one byte

  for (std::size_t i = 0; i < count; ++i) fixture.request(body(i), hours(1));
  answer_in_reverse(fixture);
  for (std::size_t i = 0; i < count; ++i)
    ASSERT_EQ(fixture.outcome(i), ok("answer to " + body(i)))
        << "a request must end with its own reply" << cite("1d.1");

  // Bodies can be empty, binary, or as long as the default limit allows.
  std::string all_bytes;
  for (int byte = 0; byte < 256; ++byte) all_bytes += static_cast<char>(byte);
  const std::string longest((1 << 20) - number_size, 'x');
  for (const std::string& sent : {std::string(), all_bytes, longest}) {
    const std::size_t request_id = fixture.request(sent, hours(1));
    const ScriptedPeer::Request received = fixture.await_request();
    EXPECT_TRUE(received.body == sent)
        << "a body of " << sent.size() << " bytes must arrive unchanged";
    fixture.peer.reply(received, sent);
    fixture.settle();
    ASSERT_TRUE(fixture.has_ended(request_id))
        << "a reply of " << sent.size() << " bytes has come, so the request must end";
    EXPECT_TRUE(*fixture.outcome(request_id) == ok(sent))
        << "expected the server's reply unchanged, but the outcome was: "
        << *fixture.outcome(request_id);
  }
}

/// Catches clients that queue requests in a vector of strings. Short strings store their bytes
/// inline, so growing the vector can move the buffer of a write in flight.
GRADED_TEST(Client, ShortRequestsStayWhole, 1,
            "short requests that are queued behind a long one arrive intact" + cite("1d.1")) {
  log_step("the server does not read yet, and short requests wait behind a long one");
  ClientFixture fixture({.max_payload = huge_payload});
  std::vector<std::size_t> request_ids = {fixture.request_oversized(hours(1))};
  for (std::size_t i = 1; i <= 50; ++i) {
    request_ids.push_back(fixture.request(std::to_string(i), hours(1)));
    if (i % 10 == 1) fixture.settle();
  }

  fixture.peer.resume_reading();
  fixture.answer_until_ended(request_ids);
  for (std::size_t i = 1; i <= 50; ++i) {
    ASSERT_EQ(fixture.outcome(request_ids[i]), ok("answer to " + std::to_string(i)))
        << "a request must end with its own reply" << cite("1d.1");
  }
}

/// The server replies to a request that is only partly sent. The client is free to read this reply
/// either before or after sending the rest.
GRADED_TEST(Client, AnEarlyReplyLeavesFramesWhole, 1,
            "a reply to a partly sent request does not leave half a frame in the stream" +
                cite("1d.1")) {
  log_step("the server replies to a request of which it has read only the beginning");
  ClientFixture fixture({.max_payload = huge_payload});
  fixture.request_oversized(hours(1));
  fixture.settle();
  ASSERT_EQ(fixture.peer.accepted(), 1u)
      << "the client must connect when a request waits" << cite("1d.5");
  fixture.peer.reply(/*connection=*/0, fixture.peer.next_number(/*connection=*/0), "I know enough");
  fixture.settle();
  fixture.expect_next_request_succeeds(
      "the next request must arrive intact after one that got an early reply");
}

/// Checks that requests with deadlines at 1, 2 and 3 seconds time out at exactly those instants.
void expect_exact_deadlines(ClientFixture& fixture) {
  const std::vector<std::size_t> request_ids = {fixture.request("to end at 3 s", seconds(3)),
                                                fixture.request("to end at 1 s", seconds(1)),
                                                fixture.request("to end at 2 s", seconds(2))};
  fixture.settle();

  // Visit the requests in the order of their deadlines.
  for (const std::size_t index : {1u, 2u, 0u}) {
    fixture.advance(seconds(1) - nanoseconds(1));
    EXPECT_FALSE(fixture.has_ended(request_ids[index]))
        << "the request must stay open until its deadline, one nanosecond from now, but it has "
           "ended as "
        << *fixture.outcome(request_ids[index]);
    fixture.advance(nanoseconds(1));
    EXPECT_EQ(fixture.outcome(request_ids[index]), timed_out)
        << "the request must have timed out, because its deadline has passed";
    if (testing::Test::HasFailure()) return;
  }
}

GRADED_TEST(Client, DeadlinesCoverTheWholeWait, 3,
            "a request ends exactly at its deadline, whatever it is waiting for" + cite("1d.2")) {
  {
    log_step("the server refuses connections");
    ClientFixture fixture;
    fixture.peer.stop_listening();
    expect_exact_deadlines(fixture);
    fixture.peer.resume_listening();
    fixture.expect_round_trip("after refused connections");
  }

  {
    log_step("the server ignores connection attempts");
    ClientFixture fixture({}, /*backlog=*/0);
    fixture.peer.fill_accept_queue();
    expect_exact_deadlines(fixture);
  }

  ClientFixture fixture;
  const std::size_t unanswered = fixture.request("never answered", seconds(2));
  fixture.await_request();
  fixture.advance(seconds(2) - nanoseconds(1));
  EXPECT_FALSE(fixture.has_ended(unanswered))
      << "a request must not end before its deadline" << cite("1d.2");
  fixture.advance(nanoseconds(1));
  EXPECT_EQ(fixture.outcome(unanswered), timed_out)
      << "a request must end as timed_out at its deadline" << cite("1d.2");

  const std::size_t no_deadline = fixture.request("no deadline", Clock::duration::max());
  fixture.advance(hours(1));
  EXPECT_FALSE(fixture.has_ended(no_deadline))
      << "this request has no deadline, and it has ended as " << *fixture.outcome(no_deadline);

  const std::size_t at_once = fixture.request("no time at all", seconds(0));
  fixture.advance(nanoseconds(1));
  EXPECT_EQ(fixture.outcome(at_once), timed_out)
      << "a request must end as timed_out at its deadline" << cite("1d.2");
}

GRADED_TEST(Client, ATimeoutLeavesFramesWhole, 1,
            "a request that times out while being sent does not leave half a frame in the stream" +
                cite("1d.2")) {
  log_step("the server does not read, and a request times out after a part of it was sent");
  ClientFixture fixture({.max_payload = huge_payload});
  const std::size_t large = fixture.request_oversized(seconds(1));
  fixture.settle();
  fixture.advance(seconds(1));
  EXPECT_EQ(fixture.outcome(large), timed_out)
      << "a request must end as timed_out at its deadline" << cite("1d.2");
  fixture.expect_next_request_succeeds(
      "the next request must arrive intact after one that timed out");
}

GRADED_TEST(
    Client, ALateReplyIsIgnored, 2,
    "a reply that arrives after its request's deadline is not delivered to another request" +
        cite("1d.3")) {
  ClientFixture fixture;
  for (const bool before_next_request : {true, false}) {
    const std::string first_body = before_next_request ? "slow" : "slow again";
    const std::size_t slow = fixture.request(first_body, seconds(1));
    const ScriptedPeer::Request first = fixture.await_request();
    fixture.advance(seconds(1));
    ASSERT_EQ(fixture.outcome(slow), timed_out)
        << "a request must end as timed_out at its deadline" << cite("1d.2");

    if (before_next_request) fixture.peer.reply(first, "late");
    fixture.settle();
    const std::size_t next = fixture.request("after " + first_body, hours(1));
    const ScriptedPeer::Request second = fixture.await_request();
    if (!before_next_request) fixture.peer.reply(first, "late");
    fixture.settle();
    ASSERT_FALSE(fixture.has_ended(next))
        << "the server has not replied to this request, and it has ended as "
        << *fixture.outcome(next) << cite("1d.3");

    fixture.peer.reply(second, "in time");
    fixture.settle();
    EXPECT_EQ(fixture.outcome(next), ok("in time"))
        << "a late reply must not affect another request" << cite("1d.3");
    EXPECT_EQ(fixture.outcome(slow), timed_out) << "a late reply must be ignored" << cite("1d.3");
  }
}

GRADED_TEST(Client, UnknownNumbersAreIgnored, 1,
            "a reply with an unknown number, or a second reply, is not delivered to any request" +
                cite("1d.3")) {
  ClientFixture fixture;
  for (const std::uint64_t offset : {1ULL, 2ULL, 1000ULL, 1ULL << 32, 1ULL << 63}) {
    const std::size_t request_id = fixture.request("offset " + std::to_string(offset), hours(1));
    const ScriptedPeer::Request received = fixture.await_request();

    fixture.peer.reply(received.connection, received.number + offset, "to an unknown number");
    fixture.settle();
    for (const char* text : {"right", "a second reply"}) fixture.peer.reply(received, text);
    fixture.settle();

    ASSERT_TRUE(fixture.has_ended(request_id))
        << "a request must end when its reply comes" << cite("1d.1");
    EXPECT_TRUE(*fixture.outcome(request_id) == ok("right") || *fixture.outcome(request_id) == lost)
        << "the request must end as ok or lost; it has ended as " << *fixture.outcome(request_id)
        << cite("1d.3");
    fixture.expect_round_trip("after number + " + std::to_string(offset));
  }
}

GRADED_TEST(Client, AReplyAtTheDeadlineCountsOnce, 1,
            "a request ends once, even if its reply arrives exactly at the deadline" +
                cite("1d.1")) {
  for (int i = 0; i < 4; ++i) {
    ClientFixture fixture;
    const std::size_t request_id = fixture.request("close call " + std::to_string(i), seconds(1));
    const ScriptedPeer::Request received = fixture.await_request();
    ASSERT_FALSE(fixture.has_ended(request_id))
        << "a request must not end before its reply or its deadline" << cite("1d.2");

    const bool reply_first = i % 2 == 0;
    if (reply_first) fixture.peer.reply(received, "just in time");
    fixture.advance(seconds(1));
    if (!reply_first) fixture.peer.reply(received, "just too late");
    fixture.settle();

    ASSERT_TRUE(fixture.has_ended(request_id))
        << "the request must have ended, because its deadline has passed";
    const Reply& outcome = *fixture.outcome(request_id);
    EXPECT_TRUE(outcome == timed_out || (reply_first && outcome == ok("just in time")))
        << "expected a timeout, or the reply if it came in time, but the outcome was: " << outcome;
    fixture.expect_round_trip("after a close call");
  }
}

/// Checks that the client keeps its connection when the deadline of a successful request passes,
/// even if the reply arrived at that very instant. Only a real timeout would allow it to
/// disconnect.
void expect_a_reply_to_keep_the_connection(bool at_the_deadline) {
  log_step(at_the_deadline ? "a reply comes at its deadline, and another request is open"
                           : "a deadline comes after its reply, and another request is open");
  ClientFixture fixture;
  const std::size_t quick = fixture.request("quick", seconds(1));
  const ScriptedPeer::Request received = fixture.await_request();
  const std::size_t slow = fixture.request("slow", hours(1));
  fixture.settle();

  fixture.peer.reply(received, "in time");
  if (!at_the_deadline) fixture.settle();
  fixture.advance(seconds(1));
  if (at_the_deadline && fixture.outcome(quick) == timed_out) return;

  EXPECT_EQ(fixture.outcome(quick), ok("in time"))
      << "a reply before the deadline must count" << cite("1d.1", "1d.2");
  fixture.answer_until_ended({slow});
  EXPECT_EQ(fixture.outcome(slow), ok("answer to slow"))
      << "no request has timed out, so the client must not end the connection";
}

GRADED_TEST(Client, AReplyKeepsTheConnection, 1,
            "the deadline of a request that already has its reply does not end the connection" +
                cite("1d.7")) {
  for (const bool at_the_deadline : {false, true}) {
    expect_a_reply_to_keep_the_connection(at_the_deadline);
  }
}

GRADED_TEST(Client, HoldsNoMoreThanItsLimit, 1,
            "a request beyond `max_waiting` ends as lost without affecting the others" +
                cite("1d.1")) {
  ClientFixture fixture({.max_payload = 1000, .max_waiting = 5});
  std::vector<std::size_t> held;
  for (std::size_t i = 0; i < 5; ++i) held.push_back(fixture.request(body(i), hours(1)));

  const std::size_t excess = fixture.request("one too many", hours(1));
  fixture.settle();
  EXPECT_EQ(fixture.outcome(excess), lost)
      << "a sixth outstanding request must end as lost, because max_waiting is 5";
  const std::size_t later = fixture.request("again one too many", hours(1));
  fixture.settle();
  EXPECT_EQ(fixture.outcome(later), lost)
      << "sent requests count toward max_waiting until they end";

  EXPECT_EQ(answer_in_reverse(fixture), 5u)
      << "the server must receive the five accepted requests and none of the rejected ones";
  for (const std::size_t i : held)
    EXPECT_EQ(fixture.outcome(i), ok("answer to " + body(i)))
        << "a rejected request must not affect other requests" << cite("1d.1");

  log_step("five requests time out; they no longer count for max_waiting");
  for (std::size_t i = 0; i < 5; ++i) fixture.request("late " + body(i), seconds(1));
  fixture.advance(seconds(1));
  fixture.peer.take_requests();
  fixture.expect_round_trip("after five timeouts");
}

GRADED_TEST(Client, PayloadsAreLimited, 1,
            "a request or a reply that exceeds `max_payload` makes the request end as lost" +
                cite("1d.1", "1d.7")) {
  ClientFixture fixture({.max_payload = 1000, .max_waiting = 5});
  constexpr std::size_t max_body = 1000 - number_size;
  fixture.expect_round_trip("the first");

  const std::size_t too_long = fixture.request(std::string(max_body + 1, 'x'), hours(1));
  fixture.settle();
  EXPECT_EQ(fixture.outcome(too_long), lost) << "the request must end as lost: its number and body "
                                                "take 1001 bytes, but max_payload is 1000";

  const std::size_t longest = fixture.request(std::string(max_body, 'y'), hours(1));
  fixture.peer.reply(fixture.await_request(), "fits");
  fixture.settle();
  EXPECT_EQ(fixture.outcome(longest), ok("fits"))
      << "a payload may be as long as max_payload" << cite("1d.1");

  const std::size_t flooded = fixture.request("a short question", hours(1));
  fixture.peer.reply(fixture.await_request(), std::string(max_body + 1, 'z'));
  fixture.settle();
  EXPECT_EQ(fixture.outcome(flooded), lost)
      << "a reply above max_payload ends its connection" << cite("1d.7");
}

}  // namespace
}  // namespace octet::sockets::grader
