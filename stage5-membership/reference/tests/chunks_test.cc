// Covers multi-chunk shards and snapshot backoff, which need more data than the graded tests use.
#include <gtest/gtest.h>

#include "graders/harness/nemesis/nemesis.h"
#include "runtime/tests/large_transfers.h"
#include "stage5-membership/api/solution.h"

namespace octet::shards {
namespace {

using namespace large_transfers;

constexpr std::uint64_t no_snapshots = 10'000;  // a snapshot interval that no test reaches

/// Two groups and one large shard, which group 10 owns. Group 10 consists of servers 11 to 13, and
/// group 20 of servers 21 to 23.
class LargeStore {
 public:
  static constexpr NodeId client = 200;

  LargeStore(sim::World& world, std::uint64_t snapshot_interval) : world_(world) {
    const Config config{.controllers = {91},
                        .groups = {{10, {11, 12, 13}}, {20, {21, 22, 23}}},
                        .initial_map = {.epoch = Epoch{1}, .replicas = 1, .owners = {10}},
                        .raft = {.servers = {}, .reads = raft::Reads::index},
                        .request_timeout = 1min,
                        .snapshot_interval = snapshot_interval};

    world.add(91, [=] { return make_controller(config); });
    world.add(client, [=] { return make_store_client(config); });
    for (const NodeId id : {11, 12, 13, 21, 22, 23}) {
      world.add(id, [=] { return make_group_server(config, id.value / 10 * 10); });
    }
    world.listen<ClientOutput>(client, [this](const ClientOutput& output) { output_ = output; });
  }

  void fill() {
    for (std::size_t i = 0; i < value_count; ++i) call(kv::Put{std::to_string(i), value(i)});
  }

  /// Moves the shard while continuing to write, and returns the highest write latency.
  Duration move_to(Group group) {
    call(Move{Shard{0}, group});

    const NodeId first_server = group.value + 1;
    Duration longest{};
    for (int i = 0; i < 200 && !serves(first_server); ++i) {
      world_.run_for(200ms);
      const Duration start = world_.now();
      call(next_append());
      longest = std::max(longest, world_.now() - start);
    }
    EXPECT_TRUE(serves(first_server));
    return longest;
  }

  /// Starts a random write or move, unless a call is in flight.
  void step(Random& random) {
    if (!output_) return;
    const Move move{Shard{0}, grading::one_of<Group>(random, {10, 20})};
    begin(grading::one_in(random, 6) ? Operation(move) : next_append());
  }

  bool serves(NodeId id) const {
    if (!world_.is_up(id)) return false;
    const View::Held held = world_.view<View>(id).held[Shard{0}];
    return held.serves && held.keys >= value_count;
  }

  void expect_values() {
    EXPECT_EQ(call(kv::Get{"appended"}), Result(kv::Value{appended_}));
    for (std::size_t i = 0; i < value_count; ++i) {
      ASSERT_TRUE(call(kv::Get{std::to_string(i)}) == Result(kv::Value{value(i)}));
    }
  }

  Result call(const Operation& operation) {
    if (calls_ > 0) wait();
    begin(operation);
    return wait();
  }

 private:
  Operation next_append() {
    const kv::Append append{"appended", std::to_string(calls_) + ","};
    appended_ += append.value;
    return calls_ % 2 == 0 ? Operation(append) : Transaction{.steps = {append}};
  }

  void begin(const Operation& operation) {
    output_.reset();
    world_.input(client, ClientInput(Call{++calls_, operation}));
  }

  Result wait() {
    world_.run_until([&] { return output_.has_value(); }, 2min);
    return std::get<Done>(output_.value()).result;
  }

  sim::World& world_;
  std::uint64_t calls_ = 0;
  std::string appended_;
  std::optional<ClientOutput> output_;
};

TEST(LargeShard, MovesInChunksWithBackoffAndIsWrittenOnce) {
  sim::World world(1);
  LargeStore store(world, no_snapshots);
  store.fill();

  // All links from the old group to the new one are slow, and we measure those to server 21.
  const SlowChunks link(
      world, [](const sim::Envelope& message) { return message.from < 20 && message.to == 21; });
  world.delay([](const sim::Envelope& message) { return message.from < 20 && message.to > 21; },
              chunk_delay);

  // Slow replies make the client retry, and thereby learn the new map long before the shard
  // arrives.
  world.delay([](const sim::Envelope& message) { return message.to == LargeStore::client; }, 100ms);

  EXPECT_LT(store.move_to(20), 2s)
      << "a write should not have to wait for the whole move, which takes seven seconds";
  link.expect_backoff();

  // The disk holds one copy of the shard, plus at most 10% for everything else.
  world.run_for(2s);
  EXPECT_LT(encode(world.durable_records(21)).size(), total_bytes * 11 / 10);

  const std::size_t records = world.durable_records(21).size();
  store.expect_values();
  EXPECT_EQ(world.durable_records(21).size(), records) << "reads must write nothing";
}

TEST(LargeShard, StopsRecordingCallsIfTheNewOwnerIsDown) {
  sim::World world(1);
  LargeStore store(world, no_snapshots);
  store.fill();

  world.cut_off({21, 22, 23});
  store.call(Move{Shard{0}, 20});

  // The old owner serves at first, but stops once the writes below have piled up.
  world.run_for(1s);
  world.at(world.now() + 10s, [&] {
    EXPECT_FALSE(store.serves(11));
    world.heal();
  });

  EXPECT_TRUE(store.serves(11));
  store.fill();
  store.expect_values();
  EXPECT_TRUE(store.serves(21));
}

TEST(LargeShard, SurvivesRandomFaults) {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    SCOPED_TRACE(seed);
    sim::World world(seed, {.network = lossy_network, .keep_fingerprint = false});
    LargeStore store(world, /*snapshot_interval=*/8);
    store.fill();

    grading::run_nemesis(world,
                         {.nodes = {11, 12, 13, 21, 22, 23},
                          .timeout = 300ms,
                          .workload = {[&](NodeId, Random& random) { store.step(random); }}});

    store.move_to(20);
    store.expect_values();
  }
}

TEST(LargeSnapshot, MovesInChunksWithBackoff) {
  sim::World world(1);
  LargeStore store(world, /*snapshot_interval=*/value_count);
  world.crash(13);
  store.fill();

  const SlowChunks link(world, [](const sim::Envelope& message) { return message.to == 13; });
  world.restart(13);
  EXPECT_TRUE(world.run_until([&] { return store.serves(13); }, 1min));
  link.expect_backoff();
}

}  // namespace
}  // namespace octet::shards
