#include <functional>
#include <set>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage1-sockets/client/client_fixture.h"
#include "graders/stage1-sockets/frames.h"

namespace octet::sockets::grader {
namespace {

using End = ClientFixture::End;

/// Takes the requests that the server has received and returns their bodies.
std::set<std::string> received_bodies(ClientFixture& fixture) {
  std::set<std::string> bodies;
  for (const ScriptedPeer::Request& request : fixture.peer.take_requests()) {
    bodies.insert(request.body);
  }
  return bodies;
}

/// One way for the server to end a connection.
struct Disconnect {
  std::string name;
  std::function<void(ScriptedPeer&, std::size_t connection)> perform;
};

std::vector<Disconnect> disconnect_kinds() {
  return {
      {"closes", [](ScriptedPeer& peer, std::size_t on) { peer.close(on); }},
      {"resets", [](ScriptedPeer& peer, std::size_t on) { peer.reset(on); }},
      {"ends its stream", [](ScriptedPeer& peer, std::size_t on) { peer.shut_down_sending(on); }},
      {"ends its stream inside a reply",
       [](ScriptedPeer& peer, std::size_t on) {
         peer.send(on, header(18) + std::string("\0\0\0\0\0\0\0\1hal", 11));
         peer.shut_down_sending(on);
       }},
      {"announces 4294967295 bytes",
       [](ScriptedPeer& peer, std::size_t on) { peer.send(on, header(0xffffffff)); }},
      {"announces 2147483649 bytes",
       [](ScriptedPeer& peer, std::size_t on) { peer.send(on, header(0x80000001)); }},
      {"sends a frame of seven bytes",
       [](ScriptedPeer& peer, std::size_t on) { peer.send(on, frame("seven b")); }},
      {"sends an empty frame",
       [](ScriptedPeer& peer, std::size_t on) { peer.send(on, frame("")); }},
  };
}

GRADED_TEST(Client, EveryDisconnectLosesSentRequests, 2,
            "when a connection ends, every request that was sent on it immediately ends as lost" +
                cite("1d.7")) {
  for (const Disconnect& disconnect : disconnect_kinds()) {
    log_step("the server reads and then " + disconnect.name);
    ClientFixture fixture;
    std::vector<std::size_t> request_ids;
    for (int i = 0; i < 5; ++i) {
      request_ids.push_back(fixture.request("body " + std::to_string(i), hours(1)));
    }
    fixture.settle();
    const std::set<std::string> sent = received_bodies(fixture);
    ASSERT_FALSE(sent.empty()) << "the client must send requests to a server that listens";

    const std::size_t first = fixture.peer.newest();
    disconnect.perform(fixture.peer, first);
    fixture.settle();
    EXPECT_FALSE(fixture.peer.is_open(first))
        << "the client must end the connection when the server " << disconnect.name;

    for (std::size_t i = 0; i < request_ids.size(); ++i) {
      if (!sent.contains("body " + std::to_string(i))) continue;
      EXPECT_EQ(fixture.outcome(request_ids[i]), lost)
          << "a sent request must end as lost when the server " << disconnect.name;
    }

    fixture.answer_until_ended(request_ids);
    for (std::size_t i = 0; i < request_ids.size(); ++i) {
      if (sent.contains("body " + std::to_string(i))) continue;
      EXPECT_TRUE(fixture.has_ended(request_ids[i]) &&
                  fixture.outcome(request_ids[i])->status == Reply::Status::ok)
          << "this request was not sent, so it must wait for the next connection";
    }

    fixture.expect_round_trip("after all");
    if (testing::Test::HasFailure()) return;
  }
}

void expect_the_last_reply_to_count(const Disconnect& disconnect) {
  log_step("the server replies and then at once " + disconnect.name);
  ClientFixture fixture;
  const std::size_t answered = fixture.request("the last", hours(1));
  fixture.peer.reply(fixture.await_request(), "goodbye");
  disconnect.perform(fixture.peer, fixture.peer.newest());
  fixture.settle();
  EXPECT_EQ(fixture.outcome(answered), ok("goodbye"))
      << "a reply that arrives before the connection ends must be delivered";
}

GRADED_TEST(Client, RepliesCountUntilTheDisconnect, 1,
            "the client delivers the replies that precede the end of a connection, and none that "
            "follow it" +
                cite("1d.7")) {
  for (const Disconnect& disconnect : disconnect_kinds()) {
    // A reset may discard a reply that the client hasn't read yet.
    if (disconnect.name != "resets") expect_the_last_reply_to_count(disconnect);
  }
  log_step("a frame that is too short and a reply arrive together");
  ClientFixture fixture;
  const std::size_t request_id = fixture.request("the last", hours(1));
  const ScriptedPeer::Request received = fixture.await_request();

  fixture.peer.send(received.connection, frame("short"));
  fixture.peer.reply(received, "too late");
  fixture.settle();
  EXPECT_EQ(fixture.outcome(request_id), lost)
      << "the request must end as lost, because a malformed frame ended the connection before the "
         "reply";
}

/// Disconnects while the client is partway through sending a request.
void expect_half_a_request_to_be_lost(const Disconnect& disconnect) {
  log_step(
      "the client sends a request larger than all buffers; the server does not read and then " +
      disconnect.name);
  ClientFixture fixture({.max_payload = huge_payload});
  const std::size_t large = fixture.request_oversized(hours(1));
  fixture.settle();
  ASSERT_EQ(fixture.peer.accepted(), 1u)
      << "the client must connect when a request waits" << cite("1d.5");

  disconnect.perform(fixture.peer, 0);
  fixture.peer.resume_reading();
  fixture.settle();
  EXPECT_EQ(fixture.outcome(large), lost)
      << "a partly sent request must end as lost when its connection ends";

  fixture.expect_round_trip("after half a request");
}

GRADED_TEST(Client, NoRequestIsSentTwice, 2,
            "the client never resends a request once any part of it has been sent" + cite("1d.6")) {
  constexpr std::size_t kinds_without_data = 3;  // close, reset and end of stream
  for (std::size_t i = 0; i < kinds_without_data; ++i) {
    expect_half_a_request_to_be_lost(disconnect_kinds()[i]);
    if (testing::Test::HasFailure()) return;
  }

  // The scripted peer fails the test if it receives a body a second time.
  ClientFixture fixture;
  std::vector<std::size_t> request_ids;

  for (int i = 0; i < 12; ++i) {
    request_ids.push_back(fixture.request("add " + std::to_string(i), hours(1)));
    fixture.settle();
    fixture.peer.take_requests();
    log_step("the server executes the request and ends the connection before it replies");
    if (fixture.peer.accepted() == 0) continue;
    if (i % 2 == 0) {
      fixture.peer.close(fixture.peer.newest());
    } else {
      fixture.peer.reset(fixture.peer.newest());
    }
    fixture.settle();
    if (i % 3 != 0) fixture.advance(fixture.max_backoff());
  }

  fixture.advance(fixture.max_backoff());
  fixture.answer_until_ended(request_ids);

  int lost_count = 0;
  for (const std::size_t request_id : request_ids) {
    ASSERT_TRUE(fixture.has_ended(request_id)) << "request " << request_id << " must end";
    if (fixture.outcome(request_id) == lost) ++lost_count;
  }
  // Some requests are still unsent when their connection ends, but the client reconnects for at
  // least a third of the twelve (1d.7).
  constexpr int too_few = 3;
  EXPECT_GT(lost_count, too_few)
      << "the server received these requests and never replied, so they must end as lost";
  fixture.expect_round_trip("after all");
}

void expect_closed(ClientFixture& fixture, std::size_t open_request, End how) {
  const std::size_t unsent = fixture.request("just before the end", hours(1));
  fixture.end(how);
  if (how == End::close) {
    const std::size_t after = fixture.request("after close()", hours(1));
    fixture.settle();
    EXPECT_EQ(fixture.outcome(after), lost) << "a request after close() must end as lost";
    fixture.end(how);
  }

  fixture.settle();
  EXPECT_EQ(fixture.outcome(open_request), lost)
      << "closing must end a sent request as lost" << cite("1d.5");
  EXPECT_EQ(fixture.outcome(unsent), lost)
      << "closing must end a waiting request as lost" << cite("1d.5");

  fixture.expect_no_work_left();
  const std::size_t accepted = fixture.peer.accepted();
  fixture.advance(seconds(60));
  EXPECT_EQ(fixture.peer.accepted(), accepted) << "a closed client must not connect";
}

GRADED_TEST(Client, CloseEndsEverything, 1,
            "close() ends every request as lost and leaves no work on the event loop" +
                cite("1d.5")) {
  for (const End how : {End::close, End::destroy}) {
    // While a request awaits its reply.
    {
      ClientFixture fixture;
      const std::size_t open = fixture.request("outstanding", hours(1));
      fixture.await_request();
      expect_closed(fixture, open, how);
    }

    // During the pause after a refused connection.
    {
      ClientFixture fixture;
      fixture.peer.stop_listening();
      const std::size_t open = fixture.request("before a retry", hours(1));
      fixture.settle();
      fixture.advance(std::chrono::nanoseconds(1));
      fixture.peer.resume_listening();
      expect_closed(fixture, open, how);
    }

    // During a connection attempt.
    {
      ClientFixture fixture({}, /*backlog=*/0);
      fixture.peer.fill_accept_queue();
      const std::size_t open = fixture.request("while connecting", hours(1));
      fixture.settle();
      expect_closed(fixture, open, how);
    }

    // Before the event loop has run at all.
    {
      ClientFixture fixture;
      expect_closed(fixture, fixture.request("closed before it began", hours(1)), how);
    }

    // In the middle of a write.
    {
      ClientFixture fixture({.max_payload = huge_payload});
      const std::size_t open = fixture.request_oversized(hours(1));
      fixture.settle();
      expect_closed(fixture, open, how);
    }

    // After a disconnect, with nothing to send.
    {
      ClientFixture fixture;
      fixture.expect_round_trip("before a pause without requests");
      fixture.peer.close(0);
      fixture.settle();
      fixture.end(how);
      fixture.expect_no_work_left();
    }

    // On an idle connection.
    ClientFixture idle;
    idle.expect_round_trip("before it is idle");
    idle.end(how);
    idle.expect_no_work_left();
    EXPECT_FALSE(idle.peer.is_open(0)) << "a closed client must end its connection";
  }
}

GRADED_TEST(Client, HandlersMayReenter, 2,
            "a handler can make a request, close the client or destroy it" + cite("1d.1")) {
  {
    ClientFixture fixture({.max_waiting = 1});  // the slot must be free before the handler runs
    std::size_t chained = 0;
    const std::size_t first = fixture.request(
        "first", hours(1), [&] { chained = fixture.request("from the handler", hours(1)); });
    fixture.peer.reply(fixture.await_request(), "one");
    const ScriptedPeer::Request second = fixture.await_request();
    EXPECT_EQ(second.body, "from the handler")
        << "the client must send a request that a handler makes" << cite("1d.1");
    fixture.peer.reply(second, "two");
    fixture.settle();
    EXPECT_EQ(fixture.outcome(first), ok("one"))
        << "a request must end with its own reply" << cite("1d.1");
    EXPECT_EQ(fixture.outcome(chained), ok("two"))
        << "a request must end with its own reply" << cite("1d.1");

    log_step("the handler of a lost request makes another one");
    fixture.request("lost", hours(1), [&] { chained = fixture.request("once more", hours(1)); });
    fixture.peer.close(fixture.await_request().connection);
    fixture.peer.reply(fixture.await_request(), "three");
    fixture.settle();
    EXPECT_EQ(fixture.outcome(chained), ok("three"))
        << "the handler of a lost request may make another request" << cite("1d.1");
  }

  for (const End how : {End::close, End::destroy}) {
    for (const Reply::Status why :
         {Reply::Status::ok, Reply::Status::timed_out, Reply::Status::lost}) {
      ClientFixture fixture;
      const std::size_t waiting = fixture.request("waiting", hours(1));
      fixture.await_request();
      const std::size_t last = fixture.request("last", seconds(1), [&] { fixture.end(how); });

      fixture.settle();
      const auto received = fixture.peer.take_requests();
      if (why == Reply::Status::timed_out) fixture.advance(seconds(1));
      if (why == Reply::Status::lost) fixture.peer.close(fixture.peer.newest());
      if (why == Reply::Status::ok && !received.empty()) {
        fixture.peer.reply(received.front(), "bye");
      }
      // If the client doesn't pipeline, "last" is still unsent and can only time out.
      if (received.empty()) fixture.advance(seconds(1));
      fixture.settle();

      ASSERT_TRUE(fixture.has_ended(last))
          << "each request must end, whatever its handler does" << cite("1d.1");
      EXPECT_EQ(fixture.outcome(waiting), lost)
          << "the other request must end as lost after a handler closes or destroys the client";
      fixture.expect_no_work_left();
    }
  }
}

}  // namespace
}  // namespace octet::sockets::grader
