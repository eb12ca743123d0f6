// Part 8g: a primary and its replicas behind one address. Begin with this file, which tests where
// reads and writes go. monitor_test.cc is about a primary that fails, and pooler_test.cc about many
// sessions on few connections.

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "graders/dsl/graded_test.h"
#include "graders/stage8-capstone/require.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::trial {
namespace {

const Roles roles{.primary = 8, .replicas = {3, 21}, .epoch = 4};

std::string text_of(std::optional<NodeId> server) {
  return server ? fmt::format("server {}", server->value) : "no server";
}

void expect_route(AnyRouter& router, SessionId session, Statement statement,
                  std::optional<NodeId> server, const std::string& why) {
  const auto chosen = router.route(session, statement);
  require(chosen == server, "{}, so the statement must go to {}, but it goes to {}", why,
          text_of(server), text_of(chosen));
}

GRADED_TEST(Router, ReadsAreSpread, 1,
            "writes go to the primary, and reads to all replicas (8g.1)") {
  const auto router = make_router(roles);
  std::map<NodeId, int> reads;
  for (SessionId session = 0; session < 3'000; ++session) {
    expect_route(*router, session, Statement::write, NodeId(8),
                 "only the primary takes writes (8g.1)");
    const auto server = router->route(session + 1'000'000, Statement::read);
    require(server.has_value(), "a read needs a server (8g.1)");
    ++reads[*server];
  }
  for (const NodeId replica : roles.replicas) {
    require(reads[replica] >= 500, "of 3,000 reads, server {} gets only {} (8g.1)", replica.value,
            reads[replica]);
  }
  router->set_roles({.primary = 8, .replicas = {5}, .epoch = 4});
  for (SessionId session = 0; session < 100; ++session) {
    const auto server = router->route(session + 2'000'000, Statement::read);
    require(server == NodeId(5) || server == NodeId(8),
            "server 5 has replaced all replicas, but a read goes to {} (8g.1)", text_of(server));
  }
  router->set_roles({.primary = 8, .replicas = {}, .epoch = 4});
  expect_route(*router, 3'000'000, Statement::read, NodeId(8), "there are no replicas (8g.1)");
}

GRADED_TEST(Router, SessionsReadTheirWrites, 2,
            "a session reads from a server that has its writes (8g.2)") {
  const auto router = make_router(roles);
  router->reported(3, 100);
  router->reported(21, 100);
  router->written(7, 101);
  const auto expect_fresh = [&](std::vector<NodeId> fresh, const std::string& when) {
    for (int i = 0; i < 50; ++i) {
      const auto server = router->route(7, Statement::read);
      require(server && std::ranges::find(fresh, *server) != fresh.end(),
              "{}; a read of the session that wrote number 101 goes to {}, which does not have it "
              "(8g.2)",
              when, text_of(server));
    }
  };
  expect_fresh({8}, "both replicas have 100 writes");
  for (const Statement statement : {Statement::begin, Statement::end}) router->route(7, statement);
  expect_fresh({8}, "both replicas have 100 writes, and a transaction has ended");
  router->reported(21, 101);
  expect_fresh({8, 21}, "server 21 has 101 writes");
  for (int i = 0; i < 10; ++i) {
    const auto server = router->route(7, Statement::begin_read_only);
    router->route(7, Statement::end);
    require(server != NodeId(3),
            "server 3 has 100 writes; a transaction of the session that wrote number 101 begins "
            "there (8g.2)");
  }
  router->reported(21, 90);  // was sent earlier
  expect_fresh({8, 21}, "server 21 has 101 writes, and an old report arrives late");
  router->written(7, 50);  // was sent earlier, too
  expect_fresh({8, 21}, "an older write is acknowledged last");
  router->written(9, 60);
  router->set_roles({.primary = 8, .replicas = {3, 21, 5}, .epoch = 4});
  expect_fresh({8, 21}, "server 5 is new and has not reported, and another session has written");
  router->reported(8, 103);
  router->route(7, Statement::begin);
  router->set_roles({.primary = 21, .replicas = {3, 8}, .epoch = 5});
  router->route(7, Statement::end);  // this transaction is lost, but not the earlier writes
  router->reported(3, 100);
  expect_fresh({8, 21}, "there is a new primary, and server 3 still has 100 writes");
  router->written(7, 102);
  expect_fresh({21}, "server 8 has lost its numbers 102 and 103, which are used again");
  router->reported(3, 104);
  router->set_roles({.primary = 21, .replicas = {3, 8}, .epoch = 7});
  router->written(7, 104);
  expect_fresh({21}, "server 3 has reported 104 writes, but the primary has changed twice since");
}

/// Several transactions are open while another replica joins.
void expect_transactions_side_by_side() {
  const auto router = make_router(roles);
  std::map<SessionId, std::optional<NodeId>> servers;
  for (SessionId session = 1; session < 20; ++session) {
    servers[session] =
        router->route(session, session % 3 == 0 ? Statement::begin : Statement::begin_read_only);
  }
  router->set_roles({.primary = 8, .replicas = {5, 21, 3}, .epoch = 4});
  router->set_roles({.primary = 3, .replicas = {8}, .epoch = 3});  // arrives late
  router->written(3, 1);
  for (const auto& [session, server] : servers) {
    for (const Statement statement : {Statement::read, Statement::end}) {
      expect_route(*router, session, statement, server, "a transaction has one server (8g.3)");
    }
    expect_route(*router, session, Statement::write, NodeId(8), "the transaction has ended (8g.1)");
  }
}

GRADED_TEST(
    Router, TransactionsStayTogether, 1,
    "all statements of a transaction go to one server, and to the primary if it can write (8g.3)") {
  const auto router = make_router(roles);
  for (SessionId session = 1; session < 20; ++session) {
    const std::string why = "the transaction began at the primary (8g.3)";
    for (const Statement statement :
         {Statement::begin, Statement::read, Statement::write, Statement::read, Statement::end}) {
      expect_route(*router, session, statement, NodeId(8), why);
    }
    const auto server = router->route(session, Statement::begin_read_only);
    for (const Statement statement : {Statement::read, Statement::read, Statement::end}) {
      expect_route(*router, session, statement, server, "a transaction has one server (8g.3)");
    }
    router->route(session, Statement::begin_read_only);
    router->left(session);
    expect_route(*router, session, Statement::write, NodeId(8),
                 "the session has left, and another one with its number begins (8g.3)");
  }
  expect_transactions_side_by_side();
}

/// Transactions of both kinds are open while server 3 becomes the primary, and then this one. The
/// router may miss the first change.
void expect_all_transactions_to_be_lost(NodeId primary, bool misses_a_change) {
  const auto router = make_router(roles);
  for (SessionId session = 1; session <= 4; ++session) {
    router->route(session, session % 2 == 0 ? Statement::begin : Statement::begin_read_only);
  }
  if (!misses_a_change) router->set_roles({.primary = 3, .replicas = {8, 21}, .epoch = 5});
  router->set_roles({.primary = primary, .replicas = {3}, .epoch = 6});
  for (SessionId session = 1; session <= 4; ++session) {
    expect_route(*router, session, session <= 2 ? Statement::end : Statement::read, std::nullopt,
                 "the transaction began in an earlier epoch (8g.4)");
    for (const Statement statement : {Statement::begin, Statement::write, Statement::end}) {
      expect_route(*router, session, statement, primary, "the session begins anew (8g.4)");
    }
  }
}

GRADED_TEST(
    Router, NothingGoesToTheOldPrimary, 2,
    "after a change, no write reaches the old primary, and open transactions are lost (8g.4)") {
  const auto router = make_router(roles);
  router->route(1, Statement::begin);
  router->set_roles({.primary = 21, .replicas = {3, 8}, .epoch = 5});
  router->set_roles(roles);  // arrives late
  expect_route(*router, 2, Statement::write, NodeId(21),
               "server 21 is the primary of epoch 5 (8g.4)");
  expect_route(*router, 1, Statement::write, std::nullopt,
               "the transaction began at a server that is no longer the primary (8g.4)");
  expect_route(*router, 1, Statement::write, NodeId(21), "the session begins anew (8g.4)");
  expect_all_transactions_to_be_lost(21, false);
  for (const bool misses : {false, true}) expect_all_transactions_to_be_lost(8, misses);
}

}  // namespace
}  // namespace octet::service::trial
