#include <algorithm>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "graders/dsl/graded_test.h"
#include "graders/stage1-sockets/client/client_rig.h"

namespace octet::sockets::trial {
namespace {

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

/// Neither sending a request nor other bytes of the server give the request more time.
void expect_a_deadline_to_stay() {
  tell("a request waits for a connection, and then for its reply");
  ClientRig rig;
  rig.peer.stop_listening();
  const std::size_t place = rig.request("never answered", rig.longest_pause() + seconds(2));
  rig.settle();
  rig.peer.listen_again();
  rig.advance(rig.longest_pause());
  const ScriptedPeer::Request received = rig.await_request();
  rig.advance(seconds(1));
  rig.peer.send(received.connection, std::string(2, '\0'));
  rig.settle();
  rig.advance(seconds(1));
  EXPECT_EQ(rig.outcome(place), timed_out) << "its timeout counts from request()";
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
  expect_a_deadline_to_stay();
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

/// Something that happens after the second failure, and does not reset k.
struct Interlude {
  std::string name;
  std::function<void(ClientRig&)> happen;
  std::uint64_t next_failure = 3;
};

std::vector<Interlude> interludes() {
  return {
      {"the server sends an empty frame, which is no reply",
       [](ClientRig& rig) { rig.peer.send(rig.peer.newest(), std::string(4, '\0')); }},
      {"the connection lasts for a while", [](ClientRig& rig) { rig.advance(seconds(50)); }},
      {"two requests time out",
       [](ClientRig& rig) {
         for (const char* body : {"hasty", "hasty, too"}) rig.request(body, seconds(1));
         rig.settle();
         rig.advance(seconds(1));
       }},
      {"the client refuses a request that is too long",
       [](ClientRig& rig) { rig.request(std::string(default_max_payload - 7, 'x'), hours(1)); }},
      {"the connection ends, and the client has no request for an hour",
       [](ClientRig& rig) {
         rig.peer.close(rig.peer.newest());
         rig.settle();
         rig.advance(hours(1));
         rig.request("after an hour", hours(1));
         rig.settle();
         rig.advance(rig.longest_pause());
       },
       4}};
}

void expect_k_to_stay(const ClientConfig& config, const Interlude& interlude) {
  const auto declared = make_backoff(config.backoff, config.seed);
  ClientRig rig(config);
  rig.request("the first", hours(1000));
  rig.await_request();
  for (const std::uint64_t k : {1, 2}) expect_delay_in_range(rig, declared->range(k), k);
  tell(interlude.name);
  interlude.happen(rig);
  for (const std::uint64_t k : {interlude.next_failure, interlude.next_failure + 1}) {
    expect_delay_in_range(rig, declared->range(k), k);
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

/// Each refused attempt is one failure. Requests that come and time out do not change the pause.
void expect_refusals_to_count(std::uint64_t failures, std::uint64_t seed) {
  tell("the server refuses " + std::to_string(failures) + " attempts");
  // The delays are so long that none is zero by chance.
  const ClientConfig config = {.backoff = {.base = hours(100), .cap = hours(100'000)},
                               .seed = seed};
  const auto declared = make_backoff(config.backoff, seed);
  Clock::duration timeout = nanoseconds(1);
  for (std::uint64_t k = 1; k < failures; ++k) timeout += declared->range(k).max;
  ClientRig rig(config);
  rig.peer.stop_listening();
  rig.request("times out during the last pause", timeout);
  rig.settle();
  for (std::uint64_t k = 1; k < failures; ++k) rig.advance(declared->range(k).max);
  rig.peer.listen_again();
  const DelayRange range = declared->range(failures);
  const Clock::duration early = std::max(range.min - nanoseconds(1), nanoseconds(1));
  rig.advance(early);
  rig.request("comes during the last pause", Clock::duration::max());
  rig.settle();
  EXPECT_EQ(rig.peer.accepted(), 0u) << "the client must wait for range(" << failures << ").min";
  rig.advance(range.max - early);
  EXPECT_EQ(rig.peer.accepted(), 1u) << "range(" << failures << ").max has passed";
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
  for (const Interlude& interlude : interludes()) expect_k_to_stay(config, interlude);
  expect_a_broken_write_to_count_once(config);
  expect_a_pause_after_a_timeout(config);
  tell("the delays are no whole milliseconds");
  expect_a_pause_after_a_timeout({.backoff = {.base = nanoseconds(222'222)}, .seed = config.seed});
  for (const std::uint64_t failures : {1, 2, 4}) expect_refusals_to_count(failures, config.seed);
  expect_a_crowd_to_spread();
}

}  // namespace
}  // namespace octet::sockets::trial
