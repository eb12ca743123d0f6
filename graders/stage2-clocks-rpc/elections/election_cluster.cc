#include "graders/stage2-clocks-rpc/elections/election_cluster.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/nemesis/nemesis.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"

namespace octet::election::grader {
namespace {

using namespace std::chrono_literals;

/// Listed in ring order.
const std::vector<NodeId> member_ids = {12, 3, 40, 7, 88, 21, 5, UINT32_MAX, 64, 1, 65'539, 30};

Description name_of(const std::optional<NodeId>& leader) {
  return leader ? describe("process {}", *leader) : "no leader";
}

}  // namespace

ElectionCluster::ElectionCluster(sim::World& world, NodeFactory make, std::size_t size,
                                 Duration max_delay)
    : world_(world),
      config_{
          .members = {member_ids.begin(), member_ids.begin() + static_cast<std::ptrdiff_t>(size)},
          .max_delay = max_delay},
      ranks_(config_.members) {
  std::ranges::sort(ranks_);

  counting_ = world.observe([this](const sim::Envelope&) { ++messages_; });
  for (const NodeId id : config_.members) {
    world.add(id, [make, config = config_] { return make(config); });
    const auto listen = [this, id](const Output& output) {
      on_output(id, std::get<Elected>(output));
    };
    for (const Output& output : world.outputs<Output>(id)) listen(output);  // outputs of start()
    world.listen<Output>(id, listen);
  }

  run_for_an_election();
  expect_agreement("all processes have started" + cite("2f.4"));
}

void ElectionCluster::on_output(NodeId id, const Elected& elected) {
  leaders_[{id, world_.incarnation(id)}] = elected.leader;

  if (elected.leader < id) {
    world_.fail("no process reports a lower leader",
                describe("process {} must not accept a lower leader, but accepts process {}", id,
                         elected.leader) +
                    cite("2f.3"));
  }

  if (required_leader_ && elected.leader != *required_leader_) {
    world_.fail(
        "only the highest process leads",
        describe(
            "process {} must follow process {}, the highest live process, but follows process {}",
            id, *required_leader_, elected.leader) +
            cite("2f.2"));
  }

  if (!std::ranges::contains(ranks_, elected.leader)) {
    world_.fail("the leader is a member",
                describe("process {} must follow a member, but follows {}, which is not one", id,
                         codec::id_text(elected.leader)) +
                    cite("2f.2"));
  }
}

/// Returns the successors of `id` on the ring, up to and including the first live one.
std::vector<NodeId> ElectionCluster::successors_of(NodeId id) const {
  const std::vector<NodeId>& ring = config_.members;
  auto next = std::ranges::find(ring, id);
  std::vector<NodeId> ahead;
  do {
    if (++next == ring.end()) next = ring.begin();
    ahead.push_back(*next);
  } while (!world_.is_up(*next));
  return ahead;
}

void ElectionCluster::expect_messages_along_the_ring() {
  std::set<std::pair<NodeId, NodeId>> sent;
  routing_ = world_.observe([this, sent](const sim::Envelope& message) mutable {
    const std::vector<NodeId> ahead = successors_of(message.from);
    const bool is_answer = sent.contains({message.to, message.from});
    if (!is_answer && message.from != message.to && !std::ranges::contains(ahead, message.to)) {
      world_.fail("messages follow the ring",
                  describe("process {} must send to process {}, the next one on the ring that is "
                           "up, but it sends to process {}",
                           message.from, ahead.back(), message.to) +
                      cite("2f.7"));
    }
    sent.emplace(message.from, message.to);
  });
}

void ElectionCluster::elect(NodeId id) {
  grading::log_step(describe("process {} gets an Elect", id));
  world_.input(id, Input(Elect{}));
}

std::optional<NodeId> ElectionCluster::leader(NodeId id) const {
  const auto known = leaders_.find({id, world_.incarnation(id)});
  return known == leaders_.end() ? std::nullopt : std::optional(known->second);
}

std::vector<NodeId> ElectionCluster::up() const {
  std::vector<NodeId> up = ranks_;
  std::erase_if(up, [&](NodeId id) { return !world_.is_up(id); });
  return up;
}

void ElectionCluster::expect_agreement(const Violation& what) {
  for (const NodeId id : up()) {
    if (leader(id) == highest_up()) continue;
    world_.fail("all processes follow the highest that is up",
                describe("process {} must follow process {} (the highest live process) within {} "
                         "after ",
                         id, highest_up(), codec::duration_text(election_timeout())) +
                    what + describe(", but follows {}", name_of(leader(id))) +
                    cite("2f.1", "2f.5"));
  }
}

void ElectionCluster::expect_one_leader() {
  const NodeId first = up().front();
  for (const NodeId id : up()) {
    if (leader(id) && leader(id) == leader(first)) continue;
    world_.fail("all processes follow the same leader",
                describe("all processes must agree on a leader within {} of the last crash, but "
                         "process {} follows {}, and process {} follows {}",
                         codec::duration_text(election_timeout()), first, name_of(leader(first)),
                         id, name_of(leader(id))) +
                    cite("2f.1", "2f.5"));
  }
}

void ElectionCluster::expect_silence() {
  const std::uint64_t before = messages();
  run_for_an_election();
  if (messages() == before) return;
  world_.fail("messages stop",
              fmt::format("there must be no messages after an election, but there are {} in {}",
                          messages() - before, codec::duration_text(election_timeout())) +
                  cite("2f.6"));
}

void elect_with_faults(sim::World& world, NodeFactory make, bool expects_silence) {
  using grading::one_of;
  grading::expect_marks({"an Elect while the leader is down"});
  Random draws(world.seed(), "configuration");
  ElectionCluster cluster(world, make, one_of<std::size_t>(draws, {2, 3, 4, 5, 8}));
  const auto elect = [&](NodeId at, Random&) {
    if (!world.is_up(cluster.leader(at).value_or(at)))
      grading::mark("an Elect while the leader is down");
    cluster.elect(at);
  };

  grading::run_nemesis(
      world, {.nodes = world.ids(),
              .timeout = one_of<int>(draws, {3, 12}) * cluster.max_delay(),
              .turns = one_of<int>(draws, {3, 12}),
              .faults = {grading::FaultKind::crash, grading::FaultKind::crash_in_handler},
              .workload = {elect},
              .phase = [&](NodeId id) { return cluster.leader(id).value_or(0).value; },
              .leaders =
                  [&] {
                    return cluster.up().empty() ? cluster.up() : std::vector{cluster.highest_up()};
                  }});

  cluster.run_for_an_election();
  cluster.expect_agreement("the last restart or Elect");
  if (!expects_silence) return;
  cluster.expect_silence();

  // Messages must also stop after an election during which processes crash for good.
  cluster.elect(cluster.id(0));
  while (cluster.up().size() > 1 && !grading::one_in(draws, 3)) {
    world.run_for(1ms * draws.below(10 * cluster.size()));
    world.crash(one_of(draws, cluster.up()));
  }
  cluster.run_for_an_election();
  cluster.expect_silence();
}

std::vector<sim::NetworkOptions> latencies() {
  return {{.min_latency = 1ms, .max_latency = 9'900us},
          {.min_latency = 1ms, .max_latency = 1ms},
          {.min_latency = 9'900us, .max_latency = 9'900us}};
}

}  // namespace octet::election::grader
