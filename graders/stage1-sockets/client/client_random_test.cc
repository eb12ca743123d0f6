#include <algorithm>
#include <map>
#include <set>

#include "graders/harness/graded_test.h"
#include "graders/stage1-sockets/client/client_fixture.h"
#include "testing/random.h"

namespace octet::sockets::grader {
namespace {

/// Replies, timeouts and disconnects occur in random order.
GRADED_TEST(Client, RandomRequests, 2,
            "in random runs, every request ends once and with the correct outcome" + cite("1d.1")) {
  constexpr std::size_t max_waiting = 4;
  log_step("a client with a max_waiting of 4 runs through random events");
  grading::Random random(grading::seed(), "random requests");
  const auto time_up_to = [&](nanoseconds max_time) {
    constexpr std::uint64_t fractions = 997;  // a prime, so that the times are rarely round
    return max_time * (1 + random.below(fractions)) / fractions;
  };

  ClientFixture fixture(
      {.backoff = {.base = milliseconds(3), .cap = milliseconds(31)}, .max_waiting = max_waiting});
  std::size_t request_count = 0;  // the body of a request is its index
  std::set<std::size_t> open;
  std::vector<ScriptedPeer::Request> unanswered;

  for (int step = 0; step < 600; ++step) {
    std::map<std::size_t, std::optional<Reply>> expected;

    // Of 20 events, 8 are requests, 5 are replies and 1 is a disconnect. Otherwise, time passes.
    const std::uint64_t event = random.below(20);
    if (event < 8) {
      if (open.size() == max_waiting) expected[request_count] = lost;
      open.insert(fixture.request(std::to_string(request_count++), time_up_to(milliseconds(100))));
    } else if (event < 13 && !unanswered.empty()) {
      grading::shuffle(unanswered, random);
      const ScriptedPeer::Request& chosen = unanswered.back();
      fixture.peer.reply(chosen, "answer to " + chosen.body);
      expected[std::stoul(chosen.body)] = ok("answer to " + chosen.body);
      unanswered.pop_back();
    } else if (event == 13 && fixture.peer.accepted() > 0) {
      fixture.peer.close(fixture.peer.newest());
    } else {
      fixture.advance(time_up_to(milliseconds(30)));
    }

    // A request that the server has received is lost once its connection has ended.
    fixture.settle();
    for (const auto& request : fixture.peer.take_requests()) unanswered.push_back(request);
    for (const auto& request : unanswered) {
      if (!fixture.peer.is_open(request.connection))
        expected.emplace(std::stoul(request.body), lost);
    }

    // The fixture already checks deadlines. After a timeout, the client is allowed to close the
    // connection, which can lose even requests that the server hasn't received yet.
    const auto is_late = [&](std::size_t request_id) {
      return fixture.outcome(request_id) == timed_out;
    };
    const bool may_lose = std::ranges::any_of(open, is_late);
    for (const std::size_t request_id : open) {
      if (is_late(request_id) || (may_lose && fixture.outcome(request_id) == lost)) continue;
      ASSERT_EQ(fixture.outcome(request_id), expected[request_id])
          << "wrong outcome for request " << request_id << " after the last event"
          << cite("1d.1", "1d.3", "1d.7");
    }

    std::erase_if(open, [&](std::size_t request_id) { return fixture.has_ended(request_id); });
  }

  // Let the remaining requests time out, and discard those that reached the server.
  fixture.advance(seconds(1));
  fixture.peer.take_requests();
  fixture.expect_round_trip("after random events");
}

}  // namespace
}  // namespace octet::sockets::grader
