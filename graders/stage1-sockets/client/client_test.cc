// Part 1d: a client that must report correctly how each request ended. Begin with backoff_test.cc,
// which needs no network, and continue here with deadlines. Then connections break or are closed
// (client_endings_test.cc) and come back (client_reconnect_test.cc). The server is a script
// (scripted_peer.h).

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include "graders/dsl/graded_test.h"
#include "graders/stage1-sockets/client/client_rig.h"
#include "graders/stage1-sockets/client/random_requests.h"

namespace octet::sockets::trial {
namespace {

std::string body(std::size_t request) {
  return "request " + std::to_string(request);
}

/// Replies to all requests that the server has received, the newest first, until no more come.
/// Returns their number.
std::size_t answer_in_reverse(ClientRig& rig) {
  std::size_t answered = 0;
  rig.settle();
  for (auto requests = rig.peer.take_requests(); !requests.empty();
       requests = rig.peer.take_requests()) {
    std::reverse(requests.begin(), requests.end());
    answered += requests.size();
    for (const ScriptedPeer::Request& request : requests) {
      rig.peer.reply(request, "answer to " + request.body);
    }
    rig.settle();
  }
  return answered;
}

/// A short string keeps its bytes inside itself. So when a queue of strings grows, it may move the
/// bytes of a write in flight.
void expect_short_requests_to_stay_whole() {
  tell("the server does not read yet, and short requests wait behind a long one");
  ClientRig rig({.max_payload = any_payload});
  std::vector<std::size_t> places = {rig.request_more_than_fits(hours(1))};
  for (std::size_t i = 1; i <= 50; ++i) {
    places.push_back(rig.request(std::to_string(i), hours(1)));
    if (i % 10 == 1) rig.settle();
  }
  rig.peer.read_again();
  rig.answer_until_ended(places);
  for (std::size_t i = 1; i <= 50; ++i) {
    ASSERT_EQ(rig.outcome(places[i]), ok("answer to " + std::to_string(i)));
  }
}

/// The client may read this reply before it has sent the rest of the request, or after that.
void expect_an_early_reply_to_leave_frames_whole() {
  tell("the server replies to a request of which it has read only the beginning");
  ClientRig rig({.max_payload = any_payload});
  rig.request_more_than_fits(hours(1));
  rig.settle();
  ASSERT_EQ(rig.peer.accepted(), 1u);
  rig.peer.reply(0, rig.peer.next_number(0), "I know enough");
  rig.settle();
  rig.expect_the_next_to_arrive(
      "the server must find the next frame behind the request that has its reply");
}

GRADED_TEST(
    Client, EachRequestGetsItsOwnReply, 1,
    "each request ends once, with its own reply, in whatever order replies come (1d.1, 1d.3)") {
  ClientRig rig;
  constexpr std::size_t count = 300;  // their numbers need more than one byte
  for (std::size_t i = 0; i < count; ++i) rig.request(body(i), hours(1));
  answer_in_reverse(rig);
  for (std::size_t i = 0; i < count; ++i) ASSERT_EQ(rig.outcome(i), ok("answer to " + body(i)));

  std::string all_bytes;
  for (int byte = 0; byte < 256; ++byte) all_bytes += static_cast<char>(byte);
  const std::string longest((1 << 20) - 8, 'x');
  for (const std::string& sent : {std::string(), all_bytes, longest}) {
    const std::size_t place = rig.request(sent, hours(1));
    const ScriptedPeer::Request received = rig.await_request();
    EXPECT_TRUE(received.body == sent)
        << "a body of " << sent.size() << " bytes must arrive unchanged";
    rig.peer.reply(received, sent);
    rig.settle();
    ASSERT_TRUE(rig.has_ended(place))
        << "a reply of " << sent.size() << " bytes has come, so the request must end";
    EXPECT_TRUE(*rig.outcome(place) == ok(sent)) << "it ends as " << *rig.outcome(place);
  }
  expect_short_requests_to_stay_whole();
  expect_an_early_reply_to_leave_frames_whole();
}

/// Makes requests with deadlines at 1, 2 and 3 seconds. Fails the test unless each ends exactly
/// then.
void expect_exact_deadlines(ClientRig& rig) {
  const std::vector<std::size_t> places = {rig.request("to end at 3 s", seconds(3)),
                                           rig.request("to end at 1 s", seconds(1)),
                                           rig.request("to end at 2 s", seconds(2))};
  rig.settle();
  for (const std::size_t index : {1u, 2u, 0u}) {
    rig.advance(seconds(1) - nanoseconds(1));
    EXPECT_FALSE(rig.has_ended(places[index]))
        << "the deadline comes in one nanosecond, and the request has ended as "
        << *rig.outcome(places[index]);
    rig.advance(nanoseconds(1));
    EXPECT_EQ(rig.outcome(places[index]), timed_out) << "its deadline has come";
    if (testing::Test::HasFailure()) return;
  }
}

/// A deadline must not leave half a frame in the stream.
void expect_a_deadline_to_leave_frames_whole() {
  tell("the server does not read, and a request times out after a part of it was sent");
  ClientRig rig({.max_payload = any_payload});
  const std::size_t large = rig.request_more_than_fits(seconds(1));
  rig.settle();
  rig.advance(seconds(1));
  EXPECT_EQ(rig.outcome(large), timed_out);
  rig.expect_the_next_to_arrive(
      "the server must find the next frame behind the request that timed out");
}

GRADED_TEST(Client, DeadlinesCoverTheWholeWait, 1,
            "a request ends exactly at its deadline, whatever it is waiting for (1d.2)") {
  expect_a_deadline_to_leave_frames_whole();
  {
    tell("the server refuses connections");
    ClientRig rig;
    rig.peer.stop_listening();
    expect_exact_deadlines(rig);
    rig.peer.listen_again();
    rig.expect_that_it_still_works("after refused connections");
  }
  {
    tell("the server does not react to attempts");
    ClientRig rig({}, 0);
    rig.peer.ignore_attempts();
    expect_exact_deadlines(rig);
  }
  ClientRig rig;
  const std::size_t unanswered = rig.request("never answered", seconds(2));
  rig.await_request();
  rig.advance(seconds(2) - nanoseconds(1));
  EXPECT_FALSE(rig.has_ended(unanswered));
  rig.advance(nanoseconds(1));
  EXPECT_EQ(rig.outcome(unanswered), timed_out);
  const std::size_t endless = rig.request("no deadline", Clock::duration::max());
  rig.advance(hours(1));
  EXPECT_FALSE(rig.has_ended(endless))
      << "this request has no deadline, and it has ended as " << *rig.outcome(endless);
  const std::size_t at_once = rig.request("no time at all", seconds(0));
  rig.advance(nanoseconds(1));
  EXPECT_EQ(rig.outcome(at_once), timed_out);
}

GRADED_TEST(Client, ALateReplyAnswersNothing, 1,
            "a reply that comes after its request's deadline answers no other request (1d.3)") {
  ClientRig rig;
  for (const bool before_next_request : {true, false}) {
    const std::string first_body = before_next_request ? "slow" : "slow again";
    const std::size_t slow = rig.request(first_body, seconds(1));
    const ScriptedPeer::Request first = rig.await_request();
    rig.advance(seconds(1));
    ASSERT_EQ(rig.outcome(slow), timed_out);
    if (before_next_request) rig.peer.reply(first, "late");
    rig.settle();
    const std::size_t next = rig.request("after " + first_body, hours(1));
    const ScriptedPeer::Request second = rig.await_request();
    if (!before_next_request) rig.peer.reply(first, "late");
    rig.settle();
    ASSERT_FALSE(rig.has_ended(next))
        << "the server has not replied to this request, and it has ended as " << *rig.outcome(next);
    rig.peer.reply(second, "in time");
    rig.settle();
    EXPECT_EQ(rig.outcome(next), ok("in time"));
    EXPECT_EQ(rig.outcome(slow), timed_out);
  }
  for (const std::uint64_t offset : {1ULL, 2ULL, 1000ULL, 1ULL << 32, 1ULL << 63}) {
    const std::size_t place = rig.request("offset " + std::to_string(offset), hours(1));
    const ScriptedPeer::Request received = rig.await_request();
    rig.peer.reply(received.connection, received.number + offset, "to an unknown number");
    rig.settle();
    for (const char* text : {"right", "a second reply"}) rig.peer.reply(received, text);
    rig.settle();
    ASSERT_TRUE(rig.has_ended(place));
    EXPECT_TRUE(*rig.outcome(place) == ok("right") || *rig.outcome(place) == lost)
        << "the request must end as ok or lost; it has ended as " << *rig.outcome(place);
    rig.expect_that_it_still_works("after number + " + std::to_string(offset));
  }
}

/// A client may end its connection after a timeout. After a reply it must not, even if the deadline
/// comes at the same time or later.
void expect_a_reply_to_keep_the_connection(bool at_the_deadline) {
  tell(at_the_deadline ? "a reply comes at its deadline, and another request is open"
                       : "a deadline comes after its reply, and another request is open");
  ClientRig rig;
  const std::size_t quick = rig.request("quick", seconds(1));
  const ScriptedPeer::Request received = rig.await_request();
  const std::size_t slow = rig.request("slow", hours(1));
  rig.settle();
  rig.peer.reply(received, "in time");
  if (!at_the_deadline) rig.settle();
  rig.advance(seconds(1));
  if (at_the_deadline && rig.outcome(quick) == timed_out) return;
  EXPECT_EQ(rig.outcome(quick), ok("in time"));
  rig.answer_until_ended({slow});
  EXPECT_EQ(rig.outcome(slow), ok("answer to slow"))
      << "no request has timed out, so the client must not end the connection";
}

GRADED_TEST(Client, AReplyAtTheDeadlineCountsOnce, 1,
            "a reply ends its request once and no other, even if it comes at the deadline (1d.1, "
            "1d.7)") {
  for (int i = 0; i < 4; ++i) {
    ClientRig rig;
    const std::size_t place = rig.request("close call " + std::to_string(i), seconds(1));
    const ScriptedPeer::Request received = rig.await_request();
    ASSERT_FALSE(rig.has_ended(place));
    const bool tick_first = i % 2 == 0;
    if (tick_first) rig.peer.reply(received, "just in time");
    rig.advance(seconds(1));
    if (!tick_first) rig.peer.reply(received, "just too late");
    rig.settle();
    ASSERT_TRUE(rig.has_ended(place)) << "its deadline has come";
    const Reply& outcome = *rig.outcome(place);
    EXPECT_TRUE(outcome == timed_out || (tick_first && outcome == ok("just in time")))
        << "the request has ended as " << outcome;
    rig.expect_that_it_still_works("after a close call");
  }
  for (const bool at_the_deadline : {false, true}) {
    expect_a_reply_to_keep_the_connection(at_the_deadline);
  }
}

GRADED_TEST(
    Client, HoldsNoMoreThanItsLimit, 1,
    "a request above max_waiting or max_payload ends as lost and disturbs no other (1d.1)") {
  ClientRig rig({.max_payload = 1000, .max_waiting = 5});
  std::vector<std::size_t> held;
  for (std::size_t i = 0; i < 5; ++i) held.push_back(rig.request(body(i), hours(1)));
  const std::size_t excess = rig.request("one too many", hours(1));
  rig.settle();
  EXPECT_EQ(rig.outcome(excess), lost) << "five requests are open, and max_waiting is 5";
  const std::size_t later = rig.request("again one too many", hours(1));
  rig.settle();
  EXPECT_EQ(rig.outcome(later), lost)
      << "requests that were sent and have not ended count for max_waiting, too";
  EXPECT_EQ(answer_in_reverse(rig), 5u) << "requests at the server; a refused one is never sent";
  for (const std::size_t i : held) EXPECT_EQ(rig.outcome(i), ok("answer to " + body(i)));
  const std::size_t too_long = rig.request(std::string(1000 - 7, 'x'), hours(1));
  rig.settle();
  EXPECT_EQ(rig.outcome(too_long), lost)
      << "with its number the payload has 1001 bytes, and max_payload is 1000";
  const std::size_t longest = rig.request(std::string(1000 - 8, 'y'), hours(1));
  rig.peer.reply(rig.await_request(), "fits");
  rig.settle();
  EXPECT_EQ(rig.outcome(longest), ok("fits"));
  tell("five requests time out; they no longer count for max_waiting");
  for (std::size_t i = 0; i < 5; ++i) rig.request("late " + body(i), seconds(1));
  rig.advance(seconds(1));
  rig.peer.take_requests();
  rig.expect_that_it_still_works("after five timeouts");
  const std::size_t flooded = rig.request("a short question", hours(1));
  rig.peer.reply(rig.await_request(), std::string(1000 - 7, 'z'));
  rig.settle();
  EXPECT_EQ(rig.outcome(flooded), lost) << "a reply above max_payload ends its connection (1d.7)";
  expect_random_requests_to_end_correctly();
}

}  // namespace
}  // namespace octet::sockets::trial
