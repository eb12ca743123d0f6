#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "graders/dsl/graded_test.h"
#include "graders/stage1-sockets/client/client_rig.h"

namespace octet::sockets::trial {
namespace {

using grading::tell;
using std::chrono::hours;
using std::chrono::milliseconds;
using std::chrono::nanoseconds;
using std::chrono::seconds;

/// The connection ends while one request is half sent. Another one waits behind it.
void expect_an_unsent_request_to_wait() {
  tell("the server does not read, and resets the connection in the middle of a request");
  ClientRig rig({.max_payload = any_payload});
  rig.request_more_than_fits(hours(1));
  rig.settle();
  rig.expect_the_next_to_arrive(
      "this request was not sent, so it must wait for the next connection",
      [&] { rig.peer.reset(rig.peer.newest()); });
}

GRADED_TEST(Client, WaitsForTheServerToComeBack, 1,
            "requests that were not sent wait until the client can connect again (1d.2, 1d.7)") {
  ClientRig rig;
  rig.peer.stop_listening();
  std::vector<std::size_t> places;
  for (int i = 0; i < 5; ++i) {
    places.push_back(rig.request("patient " + std::to_string(i), hours(1)));
    rig.advance(milliseconds(300));
  }
  const std::size_t impatient = rig.request("impatient", seconds(1));
  rig.advance(seconds(20));
  EXPECT_EQ(rig.outcome(impatient), timed_out);
  for (const std::size_t place : places) {
    EXPECT_FALSE(rig.has_ended(place))
        << "this request must wait: it was not sent, and its deadline has not come; it ended as "
        << *rig.outcome(place);
  }
  rig.peer.listen_again();
  rig.advance(rig.longest_pause());
  EXPECT_EQ(rig.peer.accepted(), 1u)
      << "the client must connect again within the cap of its delays";
  rig.answer_until_ended(places);
  for (std::size_t i = 0; i < places.size(); ++i) {
    EXPECT_EQ(rig.outcome(places[i]), ok("answer to patient " + std::to_string(i)));
  }
  expect_an_unsent_request_to_wait();
}

/// The server accepts and closes at once. Fails the test unless the client's next attempt comes
/// within the range of the delay after failure `attempt`. The client then has a request of at
/// least `size` bytes to send.
void expect_delay_in_range(ClientRig& rig, DelayRange range, std::uint64_t attempt,
                           std::size_t size = 0) {
  rig.peer.close(rig.peer.newest());
  rig.settle();
  const std::size_t accepted = rig.peer.accepted();
  std::string body = "something to send " + std::to_string(accepted);
  body.resize(std::max(body.size(), size), '.');
  rig.request(std::move(body), hours(1000));
  rig.settle();
  Clock::duration passed = Clock::duration::zero();
  if (range.min > passed) {
    passed = range.min - nanoseconds(1);
    rig.advance(passed);
  }
  const std::string after = "after failed attempt " + std::to_string(attempt);
  if (range.min > Clock::duration::zero() && rig.peer.accepted() != accepted) {
    grading::fail(after + " the client must wait for range(" + std::to_string(attempt) +
                  ").min; it has connected before");
  }
  rig.advance(range.max - passed);
  if (rig.peer.accepted() == accepted + 1) return;
  grading::fail(after + " the client must make 1 attempt until range(" + std::to_string(attempt) +
                ").max has passed; it has made " + std::to_string(rig.peer.accepted() - accepted));
}

/// Each connection ends while the client reads and writes. That is one failure, although two
/// operations report it.
void expect_a_broken_write_to_count_once(ClientConfig config) {
  tell("the server does not read, and each connection ends in the middle of a request");
  config.max_payload = any_payload;
  const auto declared = make_backoff(config.backoff, config.seed);
  ClientRig rig(config);
  rig.request_more_than_fits(hours(1000));
  rig.settle();
  ASSERT_EQ(rig.peer.accepted(), 1u);
  for (std::uint64_t attempt = 1; attempt <= 4; ++attempt) {
    expect_delay_in_range(rig, declared->range(attempt), attempt, more_than_buffers_hold());
  }
}

/// A client may end its connection when a request times out. That is a failure, too.
void expect_a_pause_after_a_timeout(const ClientConfig& config) {
  ClientRig rig(config);
  rig.request("never answered", seconds(1));
  rig.settle();
  ASSERT_EQ(rig.peer.accepted(), 1u);
  rig.advance(seconds(1));
  expect_delay_in_range(rig, make_backoff(config.backoff, config.seed)->range(1), 1);
}

/// Lets at least `count` attempts fail and then one succeed.
void refuse_attempts(ClientRig& rig, int count) {
  rig.peer.close(rig.peer.newest());
  rig.settle();
  rig.peer.stop_listening();
  rig.request("something to send meanwhile", hours(1000));
  for (int i = 0; i < count; ++i) rig.advance(rig.longest_pause());
  const std::size_t accepted = rig.peer.accepted();
  rig.peer.listen_again();
  rig.advance(rig.longest_pause());
  if (rig.peer.accepted() == accepted + 1) return;
  grading::fail("the client must connect again within the cap of its delays; after " +
                std::to_string(count) + " more failures it has not");
}

/// Many clients lose their connections at the same time. Fails the test if all of them connect
/// again in the same eighth of the delay's interval.
void expect_a_crowd_to_spread() {
  constexpr std::size_t clients = 16;
  constexpr int slices = 8;
  tell("the server resets the connections of 16 clients with different seeds");
  ClientConfig config = {.backoff = {.base = seconds(16), .cap = hours(1)}};
  const DelayRange range = make_backoff(config.backoff, config.seed)->range(1);
  grading::EventLoop loop;
  ScriptedPeer peer;
  peer.stop_reading();  // the requests do not matter here
  const auto advance = [&](Clock::duration by) {
    loop.advance(by);
    while (peer.look()) loop.settle();
  };
  std::vector<std::unique_ptr<AnyClient>> crowd;
  for (; config.seed <= clients; ++config.seed) {
    crowd.push_back(make_client(loop.io(), peer.endpoint(), config));
    crowd.back()->request("the first", hours(1000), [](const Reply&) {});
  }
  advance(Clock::duration::zero());
  ASSERT_EQ(peer.accepted(), clients);
  for (std::size_t i = 0; i < clients; ++i) peer.reset(i);
  advance(Clock::duration::zero());
  for (const auto& client : crowd) client->request("another", hours(1000), [](const Reply&) {});
  advance(range.min);
  std::size_t most_in_one_slice = peer.accepted() - clients;
  for (int slice = 0; slice < slices; ++slice) {
    const std::size_t before = peer.accepted();
    advance((range.max - range.min) / slices + nanoseconds(1));
    most_in_one_slice = std::max(most_in_one_slice, peer.accepted() - before);
  }
  EXPECT_EQ(peer.accepted(), 2 * clients)
      << "range(1).max has passed, so every client must have connected again";
  EXPECT_LT(most_in_one_slice, clients)
      << "the clients must not all connect again at the same time";
}

GRADED_TEST(Client, AttemptsKeepTheirDistance, 1,
            "the client waits within range(k) after failure k, and only a reply resets k (1d.4)") {
  ClientConfig config = {.backoff = {.base = milliseconds(50), .cap = seconds(1)},
                         .seed = grading::seed()};
  const auto declared = make_backoff(config.backoff, config.seed);
  {
    ClientRig rig(config);
    rig.request("the first", hours(1000));
    rig.settle();
    ASSERT_EQ(rig.peer.accepted(), 1u);
    for (std::uint64_t attempt = 1; attempt <= 6; ++attempt) {
      expect_delay_in_range(rig, declared->range(attempt), attempt);
    }
    tell("at least 60 more attempts fail");
    refuse_attempts(rig, 60);
    for (std::uint64_t attempt = 68; attempt <= 69; ++attempt) {
      expect_delay_in_range(rig, declared->range(attempt), attempt);
    }
    tell("the server sends one reply and then ends the connection");
    const auto requests = rig.peer.take_requests();
    ASSERT_FALSE(requests.empty());
    rig.peer.reply(requests.back(), "hello");
    rig.settle();
    for (std::uint64_t attempt = 1; attempt <= 3; ++attempt) {
      expect_delay_in_range(rig, declared->range(attempt), attempt);
    }
  }
  expect_a_broken_write_to_count_once(config);
  expect_a_pause_after_a_timeout(config);
  expect_a_crowd_to_spread();
}

void expect_no_connection_without_a_request() {
  ClientRig rig;
  rig.advance(rig.longest_pause());
  EXPECT_EQ(rig.peer.accepted(), 0u) << "the client must not connect before the first request";
  rig.expect_that_it_still_works("the first");
  tell("the connection ends, and the client has nothing to send");
  rig.peer.close(rig.peer.newest());
  for (int i = 0; i < 3; ++i) rig.advance(rig.longest_pause());
  EXPECT_EQ(rig.peer.accepted(), 1u)
      << "the client must not connect again if it has nothing to send";
  rig.expect_that_it_still_works("the second");
  rig.request("lost", hours(1));
  rig.await_request();
  const std::size_t accepted = rig.peer.accepted();
  rig.peer.reset(rig.peer.newest());
  for (int i = 0; i < 3; ++i) rig.advance(rig.longest_pause());
  EXPECT_EQ(rig.peer.accepted(), accepted)
      << "the client must not connect again for a lost request";
}

/// The first attempt fails, and the only request times out before the second one is due.
void expect_no_connection_for_an_ended_request() {
  tell("the server refuses a connection, and the request times out during the pause");
  ClientRig rig;
  rig.peer.stop_listening();
  const std::size_t place = rig.request("in a hurry", nanoseconds(1));
  rig.settle();
  rig.advance(nanoseconds(1));
  EXPECT_EQ(rig.outcome(place), timed_out);
  rig.peer.listen_again();
  for (int i = 0; i < 3; ++i) rig.advance(rig.longest_pause());
  EXPECT_EQ(rig.peer.accepted(), 0u)
      << "the client must not connect again if its only request has timed out";
  rig.expect_that_it_still_works("after that");
}

GRADED_TEST(Client, OneAttemptAtATime, 1,
            "the client connects only to send, and makes one attempt at a time (1d.5)") {
  expect_no_connection_without_a_request();
  expect_no_connection_for_an_ended_request();
  ClientRig rig({}, 0);
  rig.peer.ignore_attempts();
  for (int i = 1; i <= 10; ++i) {
    rig.request("waits " + std::to_string(i), seconds(i));
    rig.settle();
    EXPECT_LE(rig.peer.attempts_under_way(), 1u);
  }
  EXPECT_EQ(rig.peer.attempts_under_way(), 1u)
      << "requests wait, so the client must make an attempt";
  for (int i = 1; i <= 10; ++i) {
    rig.advance(seconds(1));
    EXPECT_LE(rig.peer.attempts_under_way(), 1u)
        << "after " << i << " s without an answer to the attempt";
  }
  rig.end(ClientRig::End::close);
  rig.expect_no_work_left();
  EXPECT_EQ(rig.peer.attempts_under_way(), 0u) << "a closed client must end its attempt";
}

}  // namespace
}  // namespace octet::sockets::trial
