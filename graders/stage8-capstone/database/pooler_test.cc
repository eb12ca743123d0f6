#include <fmt/format.h>

#include <numeric>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/require.h"
#include "stage8-capstone/api/solution.h"
#include "testing/random.h"

namespace octet::service::grader {
namespace {

constexpr std::size_t sessions = 500;
constexpr std::size_t connections = 20;
constexpr std::size_t staying_sessions = 400;  // the other 100 leave the queue and rejoin it

void expect_acquire(AnyPooler& pooler, SessionId session, bool is_granted) {
  require(pooler.acquire(session) == is_granted, cite("8g.8"), "{}, so session {} must {}",
          is_granted ? "a connection is free" : "all 20 connections are in use", session,
          is_granted ? "get one" : "wait");
}

void expect_release(AnyPooler& pooler, SessionId session, std::optional<SessionId> next) {
  const auto chosen = pooler.release(session);
  require(chosen == next, cite("8g.8"),
          "session {} leaves; its connection must go to {}, but it goes to {}", session,
          next ? fmt::format("session {}, which has waited longest", *next) : "nobody",
          chosen ? fmt::format("session {}", *chosen) : "nobody");
}

GRADED_TEST(Pooler, AnIdleSessionReleasesNothing, 1,
            "a session without a connection frees none when it leaves" + cite("8g.8")) {
  const auto small = make_pooler(1);
  require(
      small->acquire(0) && !small->acquire(7), cite("8g.8"),
      "there is one connection, so the first session must get it, and the second one must wait");

  expect_release(*small, /*session=*/0, /*next=*/7);
  for (const SessionId idle : {0, 9}) {
    expect_release(*small, idle, std::nullopt);  // neither holds a connection
  }

  require(!small->acquire(0), cite("8g.8"),
          "session 7 has the only connection, so session 0 must wait");
  expect_release(*small, /*session=*/9, std::nullopt);
  expect_release(*small, /*session=*/7, /*next=*/0);
}

/// Chooses a random service order, then arranges arrivals and departures so that a FIFO pooler has
/// to follow it.
void serve_all(AnyPooler& pooler, Random& random) {
  std::vector<SessionId> order(sessions);
  std::iota(order.begin(), order.end(), 1);
  for (SessionId& session : order) session <<= 30;  // catches ids that are truncated to 32 bits
  grading::shuffle(order, random);

  // The sessions that will leave the queue arrive too early, somewhere among those that wait.
  std::vector<SessionId> arrivals(order.begin(), order.begin() + staying_sessions);
  for (std::size_t i = staying_sessions; i < sessions; ++i) {
    const std::size_t index = connections + random.below(arrivals.size() - connections + 1);
    arrivals.insert(arrivals.begin() + static_cast<std::ptrdiff_t>(index), order[i]);
  }

  for (std::size_t i = 0; i < sessions; ++i) expect_acquire(pooler, arrivals[i], i < connections);

  // By leaving and rejoining, they end up in their proper places.
  for (std::size_t i = staying_sessions; i < sessions; ++i) {
    expect_release(pooler, order[i], std::nullopt);
    expect_acquire(pooler, order[i], /*is_granted=*/false);
  }

  // Whichever session finishes, its connection must go to the next one in the order.
  std::vector<SessionId> served(order.begin(), order.begin() + connections);
  for (std::size_t i = connections; i < sessions; ++i) {
    SessionId& leaving = served[random.below(served.size())];
    expect_release(pooler, leaving, order[i]);
    leaving = order[i];
  }
  for (const SessionId session : served) expect_release(pooler, session, std::nullopt);
}

GRADED_TEST(Pooler, ManySessionsAndFewConnections, 3,
            "500 sessions share 20 connections in first-come, first-served order" + cite("8g.8")) {
  const auto pooler = make_pooler(connections);
  Random random(grading::seed(), "sessions");
  for (int round = 0; round < 20; ++round) serve_all(*pooler, random);
}

}  // namespace
}  // namespace octet::service::grader
