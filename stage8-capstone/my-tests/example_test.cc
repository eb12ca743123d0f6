// Your own tests: ./lab grade 8 --my-tests (docs/learn/testing.md). This example needs part 8a.
#include "graders/harness/my_test.h"
#include "runtime/random.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service {
namespace {

MY_TEST(ADrainedHost, "a host without weight gets no request, however often the weights change") {
  Random random(grading::seed(), "weights");
  const auto balancer = make_balancer(Algorithm::round_robin, {});
  for (int request = 0; request < 100; ++request) {
    std::vector<Host> hosts = {{.id = 1}, {.id = 2}, {.id = 3}};
    Host& drained = hosts[random.below(hosts.size())];
    drained.weight = 0;
    grading::log_step("only host " + std::to_string(drained.id.value) + " has no weight");
    balancer->set_hosts(hosts);

    const std::optional<NodeId> picked = balancer->pick({.address = "203.0.113.7"});
    if (!picked) grading::fail("the balancer picks no host");
    ASSERT_NE(picked->value, drained.id.value);
    balancer->finished(*picked);
  }
}

}  // namespace
}  // namespace octet::service
