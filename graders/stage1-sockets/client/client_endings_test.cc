#include <functional>
#include <set>
#include <string>
#include <vector>

#include "graders/dsl/graded_test.h"
#include "graders/stage1-sockets/client/client_rig.h"
#include "graders/stage1-sockets/frames.h"

namespace octet::sockets::trial {
namespace {

using End = ClientRig::End;

/// The bodies of all requests that the server has received and the test has not taken yet.
std::set<std::string> received_bodies(ClientRig& rig) {
  std::set<std::string> bodies;
  for (const ScriptedPeer::Request& request : rig.peer.take_requests()) bodies.insert(request.body);
  return bodies;
}

/// One way for the server to end a connection.
struct Ending {
  std::string name;
  std::function<void(ScriptedPeer&, std::size_t connection)> happen;
};

std::vector<Ending> endings() {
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

void expect_the_last_reply_to_count(const Ending& ending) {
  tell("the server replies and then at once " + ending.name);
  ClientRig rig;
  const std::size_t answered = rig.request("the last", hours(1));
  rig.peer.reply(rig.await_request(), "goodbye");
  ending.happen(rig.peer, rig.peer.newest());
  rig.settle();
  EXPECT_EQ(rig.outcome(answered), ok("goodbye")) << "the reply came before the end";
}

GRADED_TEST(Client, EveryEndingLosesWhatWasSent, 1,
            "when a connection ends, every request sent on it ends as lost at once (1d.7)") {
  for (const Ending& ending : endings()) {
    tell("the server reads and then " + ending.name);
    ClientRig rig;
    std::vector<std::size_t> places;
    for (int i = 0; i < 5; ++i)
      places.push_back(rig.request("body " + std::to_string(i), hours(1)));
    rig.settle();
    const std::set<std::string> sent = received_bodies(rig);
    ASSERT_FALSE(sent.empty()) << "the client must send requests to a server that listens";
    const std::size_t first = rig.peer.newest();
    ending.happen(rig.peer, first);
    rig.settle();
    EXPECT_FALSE(rig.peer.is_open(first))
        << "the client must end the connection when the server " << ending.name;
    for (std::size_t i = 0; i < places.size(); ++i) {
      if (!sent.contains("body " + std::to_string(i))) continue;
      EXPECT_EQ(rig.outcome(places[i]), lost)
          << "this request was sent, and then the server " << ending.name;
    }
    rig.answer_until_ended(places);
    for (std::size_t i = 0; i < places.size(); ++i) {
      if (sent.contains("body " + std::to_string(i))) continue;
      EXPECT_TRUE(rig.has_ended(places[i]) && rig.outcome(places[i])->status == Reply::Status::ok)
          << "this request was not sent, so it must wait for the next connection";
    }
    rig.expect_that_it_still_works("after all");
    if (testing::Test::HasFailure()) return;
  }
  for (const Ending& ending : endings()) {
    if (ending.name != "resets") expect_the_last_reply_to_count(ending);
  }
  tell("a frame that is too short and a reply arrive together");
  ClientRig rig;
  const std::size_t place = rig.request("the last", hours(1));
  const ScriptedPeer::Request received = rig.await_request();
  rig.peer.send(received.connection, frame("short"));
  rig.peer.reply(received, "too late");
  rig.settle();
  EXPECT_EQ(rig.outcome(place), lost) << "the short frame has ended the connection";
}

/// The server ends the connection while the client has sent only a part of a request.
void expect_half_a_request_to_be_lost(const Ending& ending) {
  tell("the client sends a request larger than all buffers; the server does not read and then " +
       ending.name);
  ClientRig rig({.max_payload = any_payload});
  const std::size_t large = rig.request_more_than_fits(hours(1));
  rig.settle();
  ASSERT_EQ(rig.peer.accepted(), 1u);
  ending.happen(rig.peer, 0);
  rig.peer.read_again();
  rig.settle();
  EXPECT_EQ(rig.outcome(large), lost)
      << "a part of this request was sent, and its connection has ended";
  rig.expect_that_it_still_works("after half a request");
}

GRADED_TEST(Client, NoRequestIsSentTwice, 1,
            "the client never sends a request again after a part of it was sent (1d.6)") {
  for (std::size_t i = 0; i < 3; ++i) {
    expect_half_a_request_to_be_lost(endings()[i]);
    if (testing::Test::HasFailure()) return;
  }
  // The scripted peer fails the test if it receives a body a second time.
  ClientRig rig;
  std::vector<std::size_t> places;
  for (int i = 0; i < 12; ++i) {
    places.push_back(rig.request("add " + std::to_string(i), hours(1)));
    rig.settle();
    rig.peer.take_requests();
    tell("the server executes the request and ends the connection before it replies");
    if (rig.peer.accepted() == 0) continue;
    if (i % 2 == 0) rig.peer.close(rig.peer.newest());
    if (i % 2 == 1) rig.peer.reset(rig.peer.newest());
    rig.settle();
    if (i % 3 != 0) rig.advance(rig.longest_pause());
  }
  rig.advance(rig.longest_pause());
  rig.answer_until_ended(places);
  int lost_ones = 0;
  for (const std::size_t place : places) {
    ASSERT_TRUE(rig.has_ended(place)) << "request " << place << " must end";
    if (rig.outcome(place) == lost) ++lost_ones;
  }
  EXPECT_GT(lost_ones, 3)
      << "the server received these requests and never replied, so they must end as lost";
  rig.expect_that_it_still_works("after all");
}

void expect_closed(ClientRig& rig, std::size_t open_request, End how) {
  const std::size_t unsent = rig.request("just before the end", hours(1));
  rig.end(how);
  if (how == End::close) {
    const std::size_t after = rig.request("after close()", hours(1));
    rig.settle();
    EXPECT_EQ(rig.outcome(after), lost) << "a request after close() must end as lost";
    rig.end(how);
  }
  rig.settle();
  EXPECT_EQ(rig.outcome(open_request), lost);
  EXPECT_EQ(rig.outcome(unsent), lost);
  rig.expect_no_work_left();
  const std::size_t accepted = rig.peer.accepted();
  rig.advance(seconds(60));
  EXPECT_EQ(rig.peer.accepted(), accepted) << "a closed client must not connect";
}

GRADED_TEST(Client, CloseEndsEverything, 1,
            "close() ends every request as lost and leaves no work on the event loop (1d.5)") {
  for (const End how : {End::close, End::destroy}) {
    {
      ClientRig rig;
      const std::size_t open = rig.request("outstanding", hours(1));
      rig.await_request();
      expect_closed(rig, open, how);
    }
    {
      ClientRig rig;
      rig.peer.stop_listening();
      const std::size_t open = rig.request("before a retry", hours(1));
      rig.settle();
      rig.advance(std::chrono::nanoseconds(1));
      rig.peer.listen_again();
      expect_closed(rig, open, how);
    }
    {
      ClientRig rig({}, 0);
      rig.peer.ignore_attempts();
      const std::size_t open = rig.request("while connecting", hours(1));
      rig.settle();
      expect_closed(rig, open, how);
    }
    {
      ClientRig rig;
      expect_closed(rig, rig.request("closed before it began", hours(1)), how);
    }
    {
      ClientRig rig({.max_payload = any_payload});
      const std::size_t open = rig.request_more_than_fits(hours(1));
      rig.settle();
      expect_closed(rig, open, how);
    }
    {
      ClientRig rig;
      rig.expect_that_it_still_works("before a pause without requests");
      rig.peer.close(0);
      rig.settle();
      rig.end(how);
      rig.expect_no_work_left();
    }
    ClientRig idle;
    idle.expect_that_it_still_works("before it is idle");
    idle.end(how);
    idle.expect_no_work_left();
    EXPECT_FALSE(idle.peer.is_open(0)) << "a closed client must end its connection";
  }
}

GRADED_TEST(Client, HandlersMayDoAnything, 1,
            "a handler may make a request, close the client, or destroy it (1d.1)") {
  {
    ClientRig rig({.max_waiting = 1});  // a request has ended when its handler runs
    std::size_t chained = 0;
    const std::size_t first = rig.request(
        "first", hours(1), [&] { chained = rig.request("from the handler", hours(1)); });
    rig.peer.reply(rig.await_request(), "one");
    const ScriptedPeer::Request second = rig.await_request();
    EXPECT_EQ(second.body, "from the handler");
    rig.peer.reply(second, "two");
    rig.settle();
    EXPECT_EQ(rig.outcome(first), ok("one"));
    EXPECT_EQ(rig.outcome(chained), ok("two"));

    tell("the handler of a lost request makes another one");
    rig.request("lost", hours(1), [&] { chained = rig.request("once more", hours(1)); });
    rig.peer.close(rig.await_request().connection);
    rig.peer.reply(rig.await_request(), "three");
    rig.settle();
    EXPECT_EQ(rig.outcome(chained), ok("three"));
  }
  for (const End how : {End::close, End::destroy}) {
    for (const Reply::Status why :
         {Reply::Status::ok, Reply::Status::timed_out, Reply::Status::lost}) {
      ClientRig rig;
      const std::size_t waiting = rig.request("waiting", hours(1));
      rig.await_request();
      const std::size_t last = rig.request("last", seconds(1), [&] { rig.end(how); });
      rig.settle();
      const auto received = rig.peer.take_requests();
      if (why == Reply::Status::timed_out) rig.advance(seconds(1));
      if (why == Reply::Status::lost) rig.peer.close(rig.peer.newest());
      if (why == Reply::Status::ok && !received.empty()) rig.peer.reply(received.front(), "bye");
      // A client with one request at a time has not sent the last one yet.
      if (received.empty()) rig.advance(seconds(1));
      rig.settle();
      ASSERT_TRUE(rig.has_ended(last));
      EXPECT_EQ(rig.outcome(waiting), lost) << "the handler has ended the client";
      rig.expect_no_work_left();
    }
  }
}

}  // namespace
}  // namespace octet::sockets::trial
