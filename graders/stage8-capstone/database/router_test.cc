// Part 8g: a primary and its replicas behind one address. Start with this file, which tests how
// reads and writes are routed, before reading monitor_test.cc (failover) and pooler_test.cc
// (connection pooling).

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/require.h"
#include "stage8-capstone/api/solution.h"
#include "testing/random.h"

namespace octet::service::grader {
namespace {

const Roles roles{.primary = 8, .replicas = {3, 21}, .epoch = 4};

std::string to_string(std::optional<NodeId> server) {
  return server ? fmt::format("server {}", server->value) : "no server";
}

void expect_route(AnyRouter& router, SessionId session, Statement statement,
                  std::optional<NodeId> server, const Violation& why) {
  const auto chosen = router.route(session, statement);
  if (chosen == server) return;
  grading::fail(why + fmt::format(", so the statement must go to {}, but it goes to {}",
                                  to_string(server), to_string(chosen)));
}

/// Checks that reads are spread over all replicas. For read-only transactions and for sessions that
/// have written, we also accept a router that sends every read to the primary.
void expect_all_replicas_to_work(Statement statement, Position written) {
  const auto router = make_router({.primary = 8, .replicas = {3, 21, 5, 6}});
  // Without writes, two of the replicas never report, and must get reads all the same.
  for (const NodeId replica : {3, 21, 5, 6}) {
    if (written > 0 || replica.value > 5) router->reported(replica, 10 + replica.value);
  }

  constexpr int readers = 1'000;
  constexpr SessionId writer = 5'000;
  std::map<std::optional<NodeId>, int> reads;
  for (SessionId session = 0; session < readers; ++session) {
    if (written > 0) router->written(session, written);
    ++reads[router->route(session, statement)];

    // A round-robin cursor that also advanced on these writes would always pick the same replica.
    for (int i = 0; i < 3; ++i) {
      expect_route(*router, writer, Statement::write, NodeId(8),
                   "only the primary takes writes" + cite("8g.1"));
    }
  }

  const bool may_use_only_primary = written > 0 || statement != Statement::read;
  if (reads[NodeId(8)] == readers && may_use_only_primary) return;

  // An even spread gives each replica 250 reads, but rule 8g.1 doesn't require one.
  constexpr int min_reads = 50;
  for (const NodeId replica : {3, 21, 5, 6}) {
    require(reads[replica] >= min_reads, cite("8g.1"),
            "the reads of 1,000 sessions must be spread over 4 up-to-date replicas, but server {} "
            "got only {}",
            replica.value, reads[replica]);
  }
}

/// Runs random statements while the replicas change and reports arrive out of order, using session
/// ids and positions that exceed 32 bits.
void run_random_workload(bool has_writes, bool has_failovers) {
  struct SessionModel {
    Position written = 0;
    std::optional<NodeId> server = {};  // runs the open transaction
    std::uint64_t epoch = 0;
  };

  const auto router = make_router(roles);
  Random random(grading::seed(), "statements");
  Roles current = roles;
  std::map<SessionId, SessionModel> sessions;
  std::map<NodeId, Position> reports;
  std::vector<NodeId> servers{8, 3, 21, 5, 6};

  for (std::uint64_t step = 0; step < 20'000; ++step) {
    const SessionId id = random.below(4) << 32;
    SessionModel& session = sessions[id];
    const Position position = (step / 50 + random.below(4)) << 28;
    const std::uint64_t action = random.below(40);

    // Of 40 steps, 1 changes the roles, 1 ends a session, 3 record a write, 10 deliver a report,
    // and the rest route a statement.
    if (action == 0) {
      const Roles late{.primary = 99, .replicas = {98}, .epoch = current.epoch - 1};
      grading::shuffle(servers, random);
      if (has_failovers && random.below(3) == 0) {
        const NodeId primary = servers.back();
        // If the primary is the same, another server had the role for an epoch in between.
        const std::uint64_t epochs = primary == current.primary ? 2 : 1;
        current = {.primary = primary, .replicas = {}, .epoch = current.epoch + epochs};
        reports.clear();
      }

      current.replicas.assign(servers.begin(), servers.end() - static_cast<int>(random.below(6)));
      std::erase(current.replicas, current.primary);

      grading::log_step(fmt::format("the roles change; the epoch is {}", current.epoch));
      for (const Roles& each : {current, late}) router->set_roles(each);
    } else if (action == 1) {
      router->left(id);
      session = {};
    } else if (action < 5 && has_writes) {
      grading::log_step(fmt::format("session {} has written at position {}", id, position));
      router->written(id, position);
      session.written = std::max(session.written, position);
    } else if (action < 15) {
      const NodeId server = servers[random.below(5)];
      grading::log_step(fmt::format("server {} reports {} writes", server.value, position));
      router->reported(server, position);
      reports[server] = std::max(reports[server], position);
    } else if (session.server) {
      const bool is_lost = session.epoch != current.epoch;
      const bool ends = action % 4 == 0;
      expect_route(*router, id, ends ? Statement::end : Statement::read,
                   is_lost ? std::nullopt : session.server,
                   is_lost ? "the transaction began in an earlier epoch" + cite("8g.4")
                           : "a transaction is pinned to one server" + cite("8g.3"));
      if (is_lost || ends) session.server.reset();
    } else {
      const auto statement = static_cast<Statement>(action % 4);
      const auto server = router->route(id, statement);
      const bool reads = statement == Statement::read || statement == Statement::begin_read_only;
      const bool can_read = server && std::ranges::contains(current.replicas, *server) &&
                            reports[*server] >= session.written;
      require(server == current.primary || (reads && can_read), cite("8g.2", "8g.1", "8g.4"),
              "session {} needs the primary{}, but its statement goes to {}", id,
              reads ? " or a current replica that has the session's writes" : "",
              to_string(server));

      const bool begins = statement == Statement::begin || statement == Statement::begin_read_only;
      if (begins) session = {.written = session.written, .server = server, .epoch = current.epoch};
    }
  }
}

GRADED_TEST(Router, ReadsAreSpread, 2,
            "writes go to the primary, and reads are spread over all replicas" + cite("8g.1")) {
  const auto router = make_router(roles);
  router->set_roles({.primary = 8, .replicas = {}, .epoch = 4});
  expect_route(*router, /*session=*/1, Statement::read, NodeId(8),
               "there are no replicas" + cite("8g.1"));

  for (const Statement statement : {Statement::read, Statement::begin_read_only}) {
    for (const Position written : {0, 7}) expect_all_replicas_to_work(statement, written);
  }
}

GRADED_TEST(Router, SessionsReadTheirWrites, 4,
            "a session only reads from servers that have its writes" + cite("8g.2")) {
  run_random_workload(/*has_writes=*/true, /*has_failovers=*/false);
  run_random_workload(/*has_writes=*/true, /*has_failovers=*/true);
}

GRADED_TEST(Router, TransactionsArePinned, 2,
            "all statements of a transaction go to the same server, which is the primary unless it "
            "is read-only" +
                cite("8g.3")) {
  const auto router = make_router(roles);
  for (SessionId session = 1; session < 20; ++session) {
    const Violation why = "the transaction began at the primary" + cite("8g.3");
    for (const Statement statement :
         {Statement::begin, Statement::read, Statement::write, Statement::read, Statement::end}) {
      expect_route(*router, session, statement, NodeId(8), why);
    }
  }

  run_random_workload(/*has_writes=*/false, /*has_failovers=*/false);
}

GRADED_TEST(Router, NothingGoesToTheOldPrimary, 4,
            "after a failover, no write reaches the old primary and open transactions are lost" +
                cite("8g.4")) {
  const auto router = make_router(roles);
  router->route(/*session=*/1, Statement::begin);
  router->set_roles({.primary = 21, .replicas = {3, 8}, .epoch = 5});
  router->set_roles(roles);  // arrives late

  expect_route(*router, /*session=*/2, Statement::write, NodeId(21),
               "server 21 is the primary of epoch 5" + cite("8g.4"));
  expect_route(*router, /*session=*/1, Statement::write, std::nullopt,
               "the transaction began at a server that is no longer the primary" + cite("8g.4"));
  expect_route(*router, /*session=*/1, Statement::write, NodeId(21),
               "the session's lost transaction is over" + cite("8g.4"));

  run_random_workload(/*has_writes=*/false, /*has_failovers=*/true);
}

}  // namespace
}  // namespace octet::service::grader
