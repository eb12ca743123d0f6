#include <algorithm>

#include "graders/harness/further_seeds.h"
#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/harness/world/about.h"
#include "graders/harness/world/shadow_restart.h"
#include "graders/stage3-partitioning/rebalancing/shard_cluster.h"
#include "runtime/describe.h"

/// Random runs that also draw keys, values, expiry times and numbers. Requests run one at a time,
/// which lets us predict every result.
namespace octet::rebalancing::grader {
namespace {

using grading::draw_counter;
using grading::log_uniform;

/// What a single server without faults would store for one key.
struct ExpectedKey {
  Found found;
  std::optional<WallTime> expires;

  Result apply(const Operation& operation, WallTime now) {
    if (std::holds_alternative<Delete>(operation) || (expires && *expires <= now))
      *this = {.found = {std::nullopt, found.version}, .expires = std::nullopt};
    if (std::holds_alternative<Get>(operation)) return found;
    if (const auto* put = std::get_if<Put>(&operation))
      *this = {.found = {put->value, found.version}, .expires = put->expires};
    if (const auto* append = std::get_if<Append>(&operation))
      found.value = found.value.value_or("") + append->value;
    return Written{++found.version};
  }
};

/// Sends each request directly to the server that serves its key, or skips it if there is none. It
/// also sets the servers' wall clocks, which all show the same time.
class SequentialClients {
 public:
  SequentialClients(World& world, ShardCluster& cluster, grading::DrawnWorkload& workload,
                    Random& random)
      : world_(world), cluster_(cluster), workload_(workload) {
    const int shift = one_of<int>(random, {0, 32, 56});
    for (std::uint64_t left = log_uniform(random, 63); left > 0; --left)
      clients_.push_back({.next = {left << shift, draw_counter(random)}});

    if (one_in(calendar_, 2)) advance_wall_clocks(std::chrono::years(56));
  }

  void request(Random& random) {
    const std::string key = workload_.key(random);
    const std::string value = workload_.value(random);
    const WallTime expires = now() + draw_lifetime(random);
    const WallTime expired = std::max(now() - 1s, WallTime());
    const auto operation =
        one_of<Operation>(random, {Get{key}, Get{key}, Put{key, value}, Put{key, value, expires},
                                   Put{key, value, expired}, Append{key, value}, Delete{key}});

    execute(clients_[log_uniform(random, clients_.size()) - 1], operation);
    // A duplicate of any earlier write can still be in flight.
    if (!writes_.empty() && one_in(random, 16)) ask(one_of(random, writes_), /*is_stale=*/true);
  }

  /// Sends a write to a server that neither serves its key nor expects to, if `id` is one.
  void misroute(NodeId id, const SlotMap& map, Random& random) {
    const std::string key = workload_.key(random);
    const NodeId owner = owner_of(map, slot_of_key(key));
    if (id == owner || !cluster_.serves(owner, slot_of_key(key))) return;
    if (!world_.is_up(id) || cluster_.view(id).epoch != map.epoch) return;

    const Output output = cluster_.ask(id, {++last_stray_client_, 1}, Append{key, "rejected"});
    if (!std::holds_alternative<NotOwner>(output))
      fail(name(id) + " must respond with NotOwner for a slot that it doesn't serve" +
           about_slot(id, slot_of_key(key)) + cite("3b.5") + cluster_.about_last_response());
  }

  /// Retries each client's latest write as if the response had been lost.
  void retry_writes() {
    for (const Client& client : clients_) {
      if (!client.write) continue;
      const auto& [request, expected] = *client.write;
      if (const std::optional<Result> result = ask(request))
        compare(request.operation, *result, expected, "a retry of ");
    }
  }

  void read_all_keys() {
    for (const auto& [key, expected] : keys_) execute(clients_.front(), Get{key});
  }

  /// Visits the expiry times that the run hasn't reached, and reads each value before and after.
  void outlive_values() {
    constexpr std::size_t max_keys = 8;
    std::multimap<WallTime, std::string> expiring;
    for (const auto& [key, expected] : keys_) {
      if (expected.expires && expiring.size() < max_keys) expiring.emplace(*expected.expires, key);
    }

    for (const auto& [expires, key] : expiring) {
      for (const WallTime time : {expires - 2 * expiry_margin, expires}) {
        if (time > now()) advance_wall_clocks(time - now());
        execute(clients_.front(), Get{key});
      }
    }
  }

 private:
  /// A value that expired during a request would allow two results, so we keep this far away.
  static constexpr Duration expiry_margin = 100ms;

  struct Client {
    RequestId next;
    std::optional<std::pair<Request, Result>> write = {};  // the latest request, if it wrote
  };

  WallTime now() const { return WallTime(world_.now() + wall_clock_offset_); }

  void advance_wall_clocks(Duration by) {
    for (const NodeId id : cluster_.servers()) world_.jump_clock(id, by);
    wall_clock_offset_ += by;
  }

  /// Most values expire during the run, but some last for up to 30 years.
  Duration draw_lifetime(Random& random) {
    const Duration brief = 1ms * static_cast<int>(log_uniform(random, 30'000));
    if (!one_in(calendar_, 4)) return brief;
    return brief + 1s * static_cast<int>(log_uniform(calendar_, 1'000'000'000));
  }

  void execute(Client& client, const Operation& operation) {
    ExpectedKey& key = keys_[key_of(operation)];
    if (key.expires && now() < *key.expires && *key.expires < now() + expiry_margin)
      world_.run_for(*key.expires - now());

    const WallTime begin = now();
    const Request request{client.next, operation};
    ++client.next.number;
    client.write.reset();

    const std::optional<Result> result = ask(request);
    if (!result) return;
    compare(operation, *result, key.apply(operation, begin), "");

    if (std::holds_alternative<Get>(operation)) return;
    client.write = {request, *result};
    writes_.push_back(request);
  }

  Slot slot_of_key(const std::string& key) const {
    const SlotMap& map = cluster_.initial_map();
    return slots::slot_of(map, slots::partition_of(map, key), 0);
  }

  /// A stale request may get any response, since its client is no longer waiting.
  std::optional<Result> ask(const Request& request, bool is_stale = false) {
    const Slot slot = slot_of_key(key_of(request.operation));
    for (const NodeId id : cluster_.servers()) {
      if (!cluster_.serves(id, slot)) continue;
      const Output output = cluster_.ask(id, request.id, request.operation);
      if (const auto* done = std::get_if<Done>(&output)) return done->result;
      if (is_stale) continue;
      if (cluster_.serves(id, slot) && owner_of(std::get<NotOwner>(output).map, slot) == id)
        fail(describe("{} owns and serves slot {}, but responds with NotOwner", name(id),
                      slots::number(slot)) +
             about_slot(id, slot) + about_epoch(id) + cite("3b.7", "3b.5") +
             cluster_.about_last_response());
    }
    return std::nullopt;
  }

  void compare(const Operation& operation, const Result& result, const Result& expected,
               const char* prefix) const {
    if (result == expected) return;
    fail(describe("{}{} must get {}, but gets {}", prefix, grader::to_string(operation),
                  grader::to_string(expected), grader::to_string(result)) +
         cite("3b.1", "3b.3") + cluster_.about_last_response());
  }

  World& world_;
  ShardCluster& cluster_;
  grading::DrawnWorkload& workload_;
  Random calendar_{world_.seed(), "calendar"};
  Duration wall_clock_offset_{};
  std::vector<Client> clients_;
  std::uint64_t last_stray_client_ = 1'000;
  std::vector<Request> writes_;  // all that have completed
  std::map<std::string, ExpectedKey> keys_;
};

/// Checks that a server would neither take back a slot nor lose the only copy of one in a restart.
Violation check_recovered_slots(const World& world, const ShardCluster& cluster, NodeId id,
                                const View& recovered) {
  const std::vector<NodeId> others = without(cluster.servers(), {id});
  const View running = cluster.view(id);
  for (const auto& [slot, held] : recovered.held) {
    if (!held.serves || (running.held.contains(slot) && running.held.at(slot).serves)) continue;
    for (const NodeId other : others) {
      if (!cluster.serves(other, slot)) continue;
      return describe("if {} restarted now, it would serve slot {}, which {} also serves", name(id),
                      slots::number(slot), name(other)) +
             about_slot(id, slot) + about_slot(other, slot) + cite("3b.2");
    }
  }

  for (const auto& each : running.held) {
    const auto may_hold = [&](NodeId other) {
      return !world.is_up(other) || cluster.holds(other, each.first);
    };
    if (recovered.held.contains(each.first) || std::ranges::any_of(others, may_hold)) continue;
    return describe("if {} restarted now, it would lose the only copy of slot {}", name(id),
                    slots::number(each.first)) +
           about_slot(id, each.first) + cite("3b.1");
  }
  return "";
}

/// Long after the last move, a restart must not bring back the contents that a server has deleted.
void expect_deletions_to_last(World& world, const ShardCluster& cluster, const SlotMap& map) {
  for (const NodeId id : cluster.servers()) {
    if (!world.failure().empty()) return;
    world.crash(id);
    world.restart(id);

    for (const auto& [slot, held] : cluster.view(id).held) {
      if (owner_of(map, slot) == id) continue;
      fail(describe("{} has given slot {} away and deleted it, but holds it again after a restart",
                    name(id), slots::number(slot)) +
           about_slot(id, slot) + cite("3b.4"));
    }
  }
}

void move_drawn_data(World& world, const grading::Magnitudes& limits, std::uint64_t requests) {
  using enum FaultKind;
  Random draws(world.seed(), "configuration");
  grading::DrawnWorkload workload(world.seed(), limits);
  const auto servers = ids_of_size(2 + draws.below(3));
  SlotMap map = assigned_to(servers, static_cast<std::uint32_t>(log_uniform(draws, 7)));
  const Config config{map, one_of<Duration>(draws, {50ms, 130ms, 10min})};
  map.epoch = Epoch{1 + draw_counter(draws)};
  ShardCluster cluster(world, servers, config.initial_map, config.retry_interval);

  grading::check_shadow_restarts(
      world, servers, [&] { return make_shard_server(config); },
      [&](NodeId id, const AnyNode& shadow) {
        return check_recovered_slots(world, cluster, id, std::any_cast<View>(shadow.view()));
      });
  SequentialClients clients(world, cluster, workload, draws);

  const std::uint64_t max_requests = log_uniform(draws, requests);
  const auto request_and_move = [&](NodeId at, Random& random) {
    clients.misroute(at, map, random);
    for (auto left = log_uniform(random, max_requests); left > 0; --left) clients.request(random);
    if (one_in(random, 2)) return;

    map = changed(map, {});
    const NodeId owner = one_of(random, servers);
    map.owners[random.below(map.owners.size())] = owner;
    for (const NodeId id : servers) {
      if (!one_in(random, 4)) cluster.announce(map, {id});
    }
  };

  const auto expect_progress = [&](const auto&) {
    cluster.announce_and_settle(map);
    clients.retry_writes();
    clients.read_all_keys();
  };

  run_nemesis(world,
              {.nodes = servers,
               .timeout = config.retry_interval,
               .turns = 15,
               .faults = {crash, partition, loss, delay, duplication},
               .has_silences = true,
               .workload = {request_and_move},
               .expect_progress = expect_progress},
              workload);

  world.run_for(cluster.bound());
  const auto traffic = measure(world);
  const std::uint64_t handled = world.handled(servers.front());
  world.run_for(cluster.bound());

  EXPECT_EQ(traffic->messages, 0U)
      << "servers still send messages long after the last move" << cite("3b.8")
      << grading::about_messages({.since = world.now() - cluster.bound()});
  constexpr std::uint64_t max_stray_timers = 20;  // half as many as one timer per retry interval
  EXPECT_LE(world.handled(servers.front()) - handled, max_stray_timers)
      << name(servers.front()) << " still handles events long after the last move" << cite("3b.8");

  if (world.failure().empty()) clients.outlive_values();
  expect_deletions_to_last(world, cluster, map);
}

/// Keeps the old owner busy with writes, maps or both, while a move waits for the new owner and
/// then until it has completed. That must neither add retransmissions nor postpone them.
void move_under_load(World& world) {
  Random random(world.seed(), "load");
  std::vector<NodeId> servers = ids_of_size(2);
  grading::shuffle(servers, random);
  const NodeId from = servers[0];
  const NodeId to = servers[1];

  const auto retry = one_of<Duration>(random, {130ms, 5s});
  ShardCluster cluster(world, servers, assigned_to({from}, /*slots=*/2), retry);

  // The slot may have moved any number of times before.
  SlotMap map = cluster.initial_map();
  const std::uint64_t round_trips = one_in(random, 8) ? 150 : log_uniform(random, 150) - 1;
  for (std::uint64_t move = 0; move < 2 * round_trips && world.failure().empty(); ++move) {
    map = changed(map, {{Slot{0}, move % 2 == 0 ? to : from}});
    cluster.announce_and_settle(map);
  }
  map = changed(map, {{Slot{0}, to}});

  const Duration pause = retry / log_uniform(random, 31);
  const bool has_maps = one_in(random, 2);
  const bool has_writes = !has_maps || one_in(random, 2);
  RequestId id{.client = 1};
  const auto write_and_wait = [&] {
    ++id.number;
    if (has_writes) cluster.ask(from, id, Put{key_in(map, Slot{1}), "v"});
    world.run_for(pause);
  };

  world.crash(to);
  const Duration begin = world.now();
  const auto traffic = measure(world);
  cluster.announce(map);

  constexpr std::size_t intervals = 5;
  while (world.now() < begin + intervals * retry && world.failure().empty()) {
    if (has_maps) cluster.announce(map = changed(map, {}));
    write_and_wait();
  }

  constexpr std::size_t max_sends_per_interval = 10;  // 3b.8
  EXPECT_LE(traffic->messages, max_sends_per_interval * (intervals + 1))
      << "too many messages in " << intervals << " retry intervals to a server that is down"
      << cite("3b.8") << grading::about_messages({.from = from, .since = begin});

  world.restart(to);
  cluster.announce_where_missing(map);
  const Duration deadline = world.now() + cluster.bound();
  while (world.now() < deadline && world.failure().empty() && !cluster.serves(to, Slot{0}))
    write_and_wait();

  EXPECT_TRUE(!world.failure().empty() || cluster.serves(to, Slot{0}))
      << "a move must complete while the old owner is busy, but "
      << cluster.describe_unserved(to, Slot{0}) << cite("3b.7").as_timeout();
}

GRADED_TEST(Shards, RandomWorkloads, 2,
            "values, versions, expiry times and completed requests survive random moves and "
            "crashes, whatever their number and size" +
                cite("3b.1", "3b.2", "3b.3", "3b.4", "3b.5", "3b.6", "3b.7", "3b.8", "3b.9")) {
  grading::require_further_seeds(3);
  simulate({.runs = 60}, [](World& world) {
    move_drawn_data(world, {.age = 30, .burst = 4, .keys = 300, .bytes = 2'000}, /*requests=*/255);
  });
  simulate({.runs = 8}, [](World& world) {
    move_drawn_data(world, {.age = 7, .burst = 1, .keys = 3, .bytes = 200'000}, /*requests=*/3);
  });
  simulate({.runs = 12}, move_under_load);
}

}  // namespace
}  // namespace octet::rebalancing::grader
