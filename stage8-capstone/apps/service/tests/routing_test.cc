#include "stage8-capstone/apps/service/stages/3-hash-ring/routing.h"

#include <gtest/gtest.h>

namespace octet::service::app {
namespace {

Routing two_hosts(Algorithm algorithm) {
  Routing routing({});
  routing.set_hosts({{.id = 1}, {.id = 2}}, algorithm);
  return routing;
}

/// Routes ten requests and counts those for host 1, which never responds.
int stuck_requests(Routing& routing) {
  int stuck = 0;
  for (int i = 0; i < 10; ++i) {
    const Routing::Route route = routing.pick({}, {}, {}).value();
    if (route.host == 1) ++stuck;
    if (route.host == 2) routing.finished(route, Outcome::success, {});
  }
  return stuck;
}

TEST(Routing, TheSelectedAlgorithmPicksTheHosts) {
  Routing routing = two_hosts(Algorithm::round_robin);
  EXPECT_EQ(stuck_requests(routing), 5);
  routing.set_hosts({{.id = 1}, {.id = 2}}, Algorithm::least_connections);
  EXPECT_EQ(stuck_requests(routing), 1);
}

TEST(Routing, FailedChecksEjectAHost) {
  Routing routing = two_hosts(Algorithm::round_robin);
  for (int i = 0; i < 3; ++i) routing.checked(1, /*passed=*/false, {});
  EXPECT_EQ(stuck_requests(routing), 0);
}

TEST(Routing, FailedRequestsEjectAHost) {
  Routing routing = two_hosts(Algorithm::round_robin);
  for (int i = 0; i < 3; ++i) routing.finished({.host = 1}, Outcome::failure, {});
  EXPECT_EQ(stuck_requests(routing), 0);
}

TEST(Routing, ARequestTriesEachHostOnce) {
  Routing routing = two_hosts(Algorithm::least_connections);
  EXPECT_EQ(routing.pick({}, {1}, {}).value().host, NodeId(2));
  EXPECT_FALSE(routing.pick({}, {1, 2}, {}));
}

}  // namespace
}  // namespace octet::service::app
