#include "office.h"

#include <octet/testing.h>

namespace festival {
namespace {

using namespace octet;
using namespace std::chrono_literals;

constexpr NodeId north = 1;
constexpr NodeId south = 2;
constexpr std::uint32_t all_tickets = 100;

std::unique_ptr<AnyNode> make_office(NodeId id, std::uint32_t tickets) {
  const NodeId other = id == north ? south : north;
  return make_node(Office({.other_office = other, .share = tickets / 2}));
}

/// The invariant. We can't see the tickets that are in transit, so the sum may fall short.
Violation find_extra_tickets(const Office::View& one, const Office::View& other,
                             std::uint32_t tickets) {
  const std::uint32_t sum = one.sold + one.held + other.sold + other.held;
  if (sum <= tickets) return {};
  return describe("offices {} and {} have sold or hold {} tickets, but only {} exist", north, south,
                  sum, tickets);
}

/// Adds both offices and the safety rules to a world, and plays the customers.
class Festival {
 public:
  explicit Festival(sim::World& world) : world_(world) {
    for (const NodeId id : {north, south}) {
      world.add(id, [id] { return make_office(id, all_tickets); });
      world.listen<Protocol::Output>(id, [this](const Protocol::Output& output) {
        if (std::holds_alternative<Ticket>(output)) ++delivered_;
      });
    }

    world.always("the festival is not oversold", [this]() -> Violation {
      if (delivered_ <= all_tickets) return {};
      return describe("customers have received {} tickets", delivered_);
    });
    world.always("no ticket is created", [this]() -> Violation {
      if (!world_.is_up(north) || !world_.is_up(south)) return {};
      return find_extra_tickets(view(north), view(south), all_tickets);
    });
  }

  std::uint32_t delivered() const { return delivered_; }

  void buy(NodeId office, std::uint64_t count) {
    for (std::uint64_t i = 0; i < count; ++i) world_.input(office, Protocol::Input(Buy{}));
  }

  /// The liveness rule, which requires both offices to be running and connected.
  void expect_sale(NodeId office) {
    constexpr int max_attempts = 10;
    const std::uint32_t before = delivered_;
    for (int attempt = 0; attempt < max_attempts; ++attempt) {
      buy(office, 1);
      world_.run_for(1s);
      if (delivered_ > before || view(north).sold + view(south).sold == all_tickets) return;
    }
    world_.fail("a customer gets a ticket",
                describe("office {} sells nothing, although tickets are left", office));
  }

 private:
  Office::View view(NodeId office) const { return world_.view<Office::View>(office); }

  sim::World& world_;
  std::uint32_t delivered_ = 0;
};

MY_TEST(Partition, "an office sells its share alone, and gets more after the network heals") {
  grading::simulate({}, [](sim::World& world) {
    Festival festival(world);

    world.isolate(north);
    festival.buy(north, 60);
    world.run_for(1s);
    EXPECT_EQ(festival.delivered(), 50U) << "the tickets sold during the partition";

    world.heal();
    festival.expect_sale(north);
  });
}

MY_TEST(RandomFaults, "no ticket is sold twice or lost, whatever the nemesis does") {
  grading::simulate({.runs = 300}, [](sim::World& world) {
    Festival festival(world);

    // Demand is uneven, or the offices would sell out together and never transfer a ticket.
    const auto buy = [&](NodeId office, Random& random) {
      festival.buy(office, 1 + random.below(office == north ? 20 : 2));
    };
    const auto expect_sales = [&](const std::vector<NodeId>& offices) {
      for (const NodeId office : offices) festival.expect_sale(office);
    };
    grading::run_nemesis(world, {.nodes = {north, south},
                                 .timeout = 100ms,
                                 .workload = {buy},
                                 .expect_progress = expect_sales});
  });
}

MY_TEST(EveryOrder, "with two tickets, three customers and one crash, no ticket is created") {
  constexpr std::uint32_t tickets = 2;
  const Bytes buy = encode(Protocol::Input(Buy{}));
  model_checker::Model model{.nodes = {north, south},
                             .make = [](NodeId id) { return make_office(id, tickets); },
                             .inputs = {{north, buy}, {north, buy}, {north, buy}},
                             .max_crashes = 1,
                             .max_duplicates = 1};

  model.invariant("no ticket is created", [](const model_checker::Snapshot& at) -> Violation {
    if (!at.is_up(north) || !at.is_up(south)) return {};
    return find_extra_tickets(*at.view<Office::View>(north), *at.view<Office::View>(south),
                              tickets);
  });
  model.goal("a transferred ticket is sold", [](const model_checker::Snapshot& at) {
    return at.is_up(north) && at.view<Office::View>(north)->sold == tickets;
  });

  const model_checker::Result result = grading::model_check(model);
  EXPECT_TRUE(result.exhausted()) << result.summary();
  EXPECT_TRUE(result.reached("a transferred ticket is sold"));
}

}  // namespace
}  // namespace festival
