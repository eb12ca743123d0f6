#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <map>
#include <stdexcept>
#include <string>
#include <utility>

#include "bench/interrupt.h"
#include "bench/samples.h"
#include "bench/stage5/table.h"
#include "runtime/check.h"
#include "runtime/sim/work.h"
#include "runtime/sim/world.h"
#include "runtime/terminal/text_table.h"
#include "stage5-membership/api/solution.h"

namespace octet::bench {
namespace {

using namespace std::chrono_literals;
using shards::Shard;
using Milliseconds = std::chrono::duration<double, std::milli>;

constexpr std::uint32_t shard_count = 64;
constexpr Duration latency = 1ms;
constexpr Milliseconds round_trip = 2 * latency;
constexpr Duration flush_time = 500us;
constexpr sim::NetworkOptions constant_latency = {.min_latency = latency, .max_latency = latency};
constexpr sim::NetworkOptions jittered_latency = {.min_latency = 100us, .max_latency = 1900us};

/// Assigns the shards to groups 1 to `groups` in round-robin order.
shards::Config config_with(std::uint32_t groups) {
  OCTET_CHECK(groups > 0, "every shard needs an owner");
  shards::Config config{.controllers = {1, 2, 3}, .groups = {}, .initial_map = {}};
  for (std::uint32_t id = 1; id <= groups; ++id) {
    config.groups[id] = {10 * id + 1, 10 * id + 2, 10 * id + 3};
  }

  config.initial_map.epoch = shards::Epoch{1};
  for (std::uint32_t i = 0; i < shard_count; ++i) {
    config.initial_map.owners.push_back(1 + i % groups);
  }
  return config;
}

kv::Operation put(std::uint64_t key) {
  return kv::Put{fmt::format("{:06}", key), std::string(100, 'x')};
}

kv::Operation put_into(Shard shard) {
  const shards::Map map = config_with(1).initial_map;
  std::uint64_t key = 0;
  while (shards::shard_of(map, std::get<kv::Put>(put(key)).key) != shard) ++key;
  return put(key);
}

/// Runs the solution's store in the simulator, throwing std::runtime_error if the store fails and
/// Interrupted on Ctrl-C.
class ShardedStore {
 public:
  /// Each client has at most one call in flight.
  struct Client {
    NodeId id;
    std::function<shards::Operation()> next = {};  // if set, each result starts the next call
    std::uint64_t calls = 0;
    Duration called = {};   // start of the latest call
    Duration took = {};     // latency of the latest completed call
    Duration longest = {};  // maximum latency
  };

  ShardedStore(const shards::Config& config, const sim::NetworkOptions& network, Duration flush)
      : config_(config),
        world_(1, {.network = network,
                   .disk_latency = flush,
                   .keep_outputs = false,
                   .allows = sim::Leniency::everything()}) {
    for (const NodeId id : config_.controllers) {
      world_.add(id, [this] { return shards::make_controller(config_); });
    }
    for (const auto& [group, servers] : config_.groups) {
      for (const NodeId id : servers) {
        world_.add(id, [this, group] { return shards::make_group_server(config_, group); });
      }
    }

    run_for(3010ms);  // elect leaders, and stop just after periodic timers have fired
  }

  Client& add_client() {
    const NodeId id = 1000 + static_cast<std::uint32_t>(clients_.size());
    Client& client = clients_.emplace(id, Client{id}).first->second;
    world_.add(id, [this] { return shards::make_store_client(config_); });
    world_.listen<shards::ClientOutput>(id, [this, &client](const shards::ClientOutput& output) {
      if (std::holds_alternative<shards::Unknown>(output)) world_.fail("ends", "a call timed out");
      ++results_;
      client.took = world_.now() - client.called;
      client.longest = std::max(client.longest, client.took);
      if (client.next) call(client, client.next());
    });
    return client;
  }

  Client& add_busy_client(std::function<shards::Operation()> next) {
    Client& client = add_client();
    client.next = std::move(next);
    call(client, client.next());
    return client;
  }

  void call(Client& client, const shards::Operation& operation) {
    client.called = world_.now();
    world_.input(client.id, shards::ClientInput(shards::Call{++client.calls, operation}));
  }

  void run_for(Duration time) {
    world_.run_for(time);
    check(/*in_time=*/true);
  }

  /// Runs until `count` more calls have completed, and returns the elapsed time.
  Duration await_results(std::uint64_t count) {
    const Duration begin = world_.now();
    const std::uint64_t goal = results_ + count;
    check(world_.run_until([&] { return results_ >= goal; }, 10min));
    return world_.now() - begin;
  }

  void await_migration(const shards::Move& move) {
    const auto serves = [&](NodeId id) {
      return world_.view<shards::View>(id).held[move.shard].serves;
    };
    const auto& servers = config_.groups.at(move.to);
    check(world_.run_until([&] { return std::ranges::any_of(servers, serves); }, 30s));
  }

 private:
  void check(bool in_time) const {
    stop_if_interrupted();
    if (in_time && world_.failure().empty()) return;
    throw std::runtime_error(
        "the sharded store failed; run ./lab grade 5 and check parts 5h and 5i");
  }

  shards::Config config_;
  sim::World world_;
  std::map<NodeId, Client> clients_;
  std::uint64_t results_ = 0;
};

/// Measures throughput when `hot_percent` of the Puts write the same key. Since CPU time and
/// bandwidth are free in the simulator, we limit each group's capacity by using small batches,
/// which allows the same clients to load stores of every size.
double puts_per_second(std::uint32_t groups, std::uint64_t hot_percent) {
  constexpr std::uint64_t measured = 8'000;
  shards::Config config = config_with(groups);
  config.raft.max_bytes = 1024;
  config.retry_interval = 1s;  // exceeds any queueing delay, to avoid retries
  Random random(1, "keys");

  // We make flushes instantaneous, because a batch would otherwise wait for the flushes of later
  // requests and capacity would depend on their timing.
  ShardedStore store(config, constant_latency, /*flush=*/0ms);

  constexpr int clients = 500;
  constexpr std::uint64_t hot_key = 0;
  constexpr std::uint64_t key_count = 1'000'000;
  for (int i = 0; i < clients; ++i) {
    store.add_busy_client(
        [&] { return put(random.below(100) < hot_percent ? hot_key : random.below(key_count)); });
  }

  store.await_results(measured / 2);  // warm up until the queues reach a steady state
  return measured / in_seconds(store.await_results(measured));
}

void print_throughput() {
  TextTable table;
  table.add(
      "\n500 clients write values of 100 bytes. A batch has at most 1 KB, and flushes take no "
      "time.\n"
      "\t\t\trandom keys\t\t20% of Puts to one key\n"
      "\tgroups\tPuts/s\tof proportional\tPuts/s\tof proportional\n");

  std::map<std::uint64_t, double> baseline;
  for (const std::uint32_t groups : {1U, 2U, 4U, 8U, 16U}) {
    table.add("\t{}", groups);
    for (const std::uint64_t hot_percent : {0U, 20U}) {
      const double throughput = puts_per_second(groups, hot_percent);
      if (groups == 1) baseline[hot_percent] = throughput;
      table.add("\t{:.0f}\t{:.2f}", throughput, throughput / (groups * baseline[hot_percent]));
    }
    table.add("\n");
  }
  table.print();
}

/// Measures the worst latency for shard 0, which moves between two groups, and for shard 2, which
/// doesn't.
void add_pauses(TextTable& table, const char* label, const sim::NetworkOptions& network,
                std::uint32_t moves) {
  ShardedStore store(config_with(2), network, flush_time);
  auto& admin = store.add_client();
  auto& moving = store.add_busy_client([write = put_into(Shard{0})] { return write; });
  auto& staying = store.add_busy_client([write = put_into(Shard{2})] { return write; });

  store.run_for(1s);  // let the clients find the leader
  moving.longest = staying.longest = {};
  store.run_for(5s);
  const Duration usual = std::max(moving.longest, staying.longest);
  moving.longest = staying.longest = {};

  for (std::uint32_t i = 0; i < moves; ++i) {
    const shards::Move move{.shard = Shard{0}, .to = 2 - i % 2};  // back and forth
    store.call(admin, shards::Change(move));
    store.await_migration(move);
    store.run_for(250ms);
  }

  table.add("\t{}\t{}", label, moves);
  for (const Milliseconds pause : {usual, staying.longest, moving.longest}) {
    table.add("\t{:.1f} ms ({:.1f})", pause.count(), pause / round_trip);
  }
  table.add("\n");
}

struct Cost {
  Milliseconds time;  // latency seen by the client
  double flushes;     // on all nodes, including work after the response
  double messages;    // sent by all nodes, including those after the response
};

/// Measures the cost of one call in an idle store, after subtracting background heartbeats.
Cost cost_of(const shards::Operation& operation, Duration flush) {
  ShardedStore store(config_with(4), constant_latency, flush);
  auto& client = store.add_client();
  store.call(client, operation);  // warm-up call to find the leaders
  store.run_for(5s);

  sim::work_so_far() = {};
  store.run_for(5s);
  const sim::Work idle = std::exchange(sim::work_so_far(), {});

  store.call(client, operation);
  store.run_for(5s);
  const sim::Work busy = sim::work_so_far();

  store.run_for(shards::Config{}.request_timeout);  // a call without a result fails the run
  return {client.took,
          static_cast<double>(busy.disk_writes) - static_cast<double>(idle.disk_writes),
          static_cast<double>(busy.messages) - static_cast<double>(idle.messages)};
}

/// Splits the latency into network and disk time by repeating the call with instantaneous flushes.
void add_cost(TextTable& table, const char* label, const shards::Operation& operation) {
  const Cost cost = cost_of(operation, flush_time);
  const Milliseconds on_the_network = cost_of(operation, 0ms).time;
  table.add("\t{}\t{:.1f}\t{:.1f}\t{:.0f}\t{:.0f}\t{:.0f}\n", label, cost.time.count(),
            on_the_network / round_trip, (cost.time - on_the_network) / flush_time, cost.flushes,
            cost.messages);
}

shards::Transaction puts_into(std::initializer_list<std::uint32_t> shard_numbers) {
  shards::Transaction all;
  for (const std::uint32_t number : shard_numbers) all.steps.push_back(put_into(Shard{number}));
  return all;
}

}  // namespace

std::string measure_shards(const Stage5&) {
  fmt::print("\nA store has {} shards. A round trip takes {} ms, and a flush {} ms.\n", shard_count,
             round_trip.count(), Milliseconds(flush_time).count());
  print_throughput();

  fmt::print("\nThe longest Put (and that time in round trips)\n");
  TextTable table;
  table.add("\tlatency\tmoves\tbefore them\tshard stays\tshard moves\n");
  add_pauses(table, "1 ms", constant_latency, /*moves=*/30);
  // With jitter, it takes more moves to hit rare message orderings.
  add_pauses(table, "0.1 to 1.9 ms", jittered_latency, /*moves=*/150);

  table.add("\n\tOne call in an idle store\tuntil the result\t\t\tin all\n");
  table.add("\t\tms\tround trips\tflushes\tflushes\tmessages\n");
  add_cost(table, "Put", put_into(Shard{0}));
  add_cost(table, "2 Puts in 1 group", puts_into({0, 4}));
  add_cost(table, "2 Puts in 2 groups", puts_into({0, 1}));
  add_cost(table, "4 Puts in 4 groups", puts_into({0, 1, 2, 3}));
  table.print();
  return {};
}

}  // namespace octet::bench
