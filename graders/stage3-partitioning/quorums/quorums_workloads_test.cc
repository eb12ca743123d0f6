#include <algorithm>

#include "graders/harness/further_seeds.h"
#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/harness/world/quoting.h"
#include "graders/stage3-partitioning/quorums/store_load.h"
#include "runtime/describe.h"

/// Random runs that also draw keys and values. Requests run one at a time, and every write reaches
/// a quorum, which lets us predict each read even when values repeat.
namespace octet::store::grader {
namespace {

using grading::log_uniform;
using grading::quote_briefly;

/// Says how the values of a read differ from the `expected` ones, which they must do.
Description first_difference(const Values& shown, const std::set<std::string>& expected) {
  for (const std::string& value : expected) {
    if (!std::ranges::contains(shown, value))
      return describe("it omits {}, which no write has replaced", quote_briefly(value));
  }
  for (const std::string& value : shown) {
    if (!expected.contains(value))
      return describe("it shows {}, which is not a current value of that key",
                      quote_briefly(value));
  }
  return "its values are not sorted by their bytes";
}

class SequentialClient {
 public:
  SequentialClient(RandomStore& store, grading::DrawnWorkload& workload, Random& random)
      : store_(store), workload_(workload), random_(random) {}

  void read(const std::string& key) {
    const NodeId node = connect_a_quorum(key, store_.config().reads);
    const GetResult got = store_.expect_got(wait_in_time(store_.get(node, key)));
    Key& known = keys_[key];
    known.reads.emplace_back(got.context, known.siblings);

    std::set<std::string> expected;
    for (const auto& [request, value] : known.siblings) expected.insert(value);
    Values shown = got.values;
    shown.erase(std::ranges::unique(shown).begin(), shown.end());  // equal siblings may repeat
    if (std::ranges::equal(shown, expected)) return;

    fail(describe("node {} responded to Get({}): {}", node, std::string(quote_briefly(key)),
                  first_difference(shown, expected)) +
         cite("3e.2", "3e.3", "3e.9") + store_.about_last_response());
  }

  /// Writes or deletes with the context of a random earlier read, usually a recent one.
  void write(const std::string& key) {
    Key& known = keys_[key];
    const auto& [context, seen] =
        known.reads[known.reads.size() - log_uniform(random_, known.reads.size())];
    const NodeId node = connect_a_quorum(key, store_.config().writes);
    if (context.size() > 1 && one_in(random_, 20)) {
      write_with_damaged(context, node, key);
      return;
    }

    for (const auto& [request, value] : seen) known.siblings.erase(request);
    if (one_in(random_, 5)) {
      store_.expect_success(wait_in_time(store_.del(node, key, context)));
      return;
    }

    const std::string& value = known.siblings[store_.requests()] = workload_.value(random_);
    store_.expect_success(wait_in_time(store_.put(node, key, value, context)));
  }

  /// Gives a key a history of up to 300 writes through one node, which reads it only now and then.
  void age(const std::string& key) {
    const NodeId node = one_of(random_, store_.nodes());
    const std::uint64_t writes_per_read = log_uniform(random_, 127);
    const std::uint64_t writes = one_in(random_, 8) ? 300 : log_uniform(random_, 30);
    Siblings& siblings = keys_[key].siblings;

    for (std::uint64_t i = 1; i <= writes; ++i) {
      std::string context;
      if (one_in(random_, writes_per_read)) {
        context = store_.read(node, key).context;
        siblings.clear();
      }
      const std::string& value = siblings[store_.requests()] = std::to_string(i);
      store_.write(node, key, value, context);
    }

    read(key);
  }

  void read_without_a_quorum(const std::string& key) {
    const NodeId node = store_.next_component(key, store_.config().reads - 1);
    deadline_ =
        store_.world().now() + store_.config().request_timeout + StoreCluster::disk_allowance;
    store_.expect_failure(wait_in_time(store_.get(node, key)));
  }

 private:
  using Siblings = std::map<std::size_t, std::string>;  // by the request that wrote each
  struct Key {
    Siblings siblings;
    /// The context of each read, and the siblings that it has seen. The first context is empty.
    std::vector<std::pair<std::string, Siblings>> reads = {{}};
  };

  /// Returns a coordinator, which sometimes loses its requests or replies for a while.
  NodeId connect_a_quorum(const std::string& key, std::size_t size) {
    const NodeId node = store_.next_component(key, size);
    const std::uint64_t intervals = one_in(random_, 6) ? log_uniform(random_, 15) : 0;
    store_.interrupt(node, intervals);

    // Once the interruption is over, a request has half of its request_timeout to succeed. That is
    // ample for retries, but fails a coordinator that waits for more than a quorum (3e.6).
    constexpr std::uint64_t spare_intervals = 20;
    deadline_ =
        store_.world().now() + store_.config().retry_interval * (intervals + spare_intervals);
    return node;
  }

  std::size_t wait_in_time(std::size_t request) {
    store_.wait(request);
    const ClientCall& call = store_.call_record(request);
    if (call.ended_at <= deadline_) return request;
    fail(describe("node {} must respond to request {} within {} ms, but takes {} ms", call.node,
                  call.number, (deadline_ - call.at) / 1ms, (call.ended_at - call.at) / 1ms) +
         cite("3e.6") + store_.about_response(request));
  }

  void write_with_damaged(std::string context, NodeId node, const std::string& key) {
    if (one_in(random_, 2)) {
      context.pop_back();
    } else {
      context.push_back('x');
    }
    EXPECT_TRUE(std::holds_alternative<Failed>(store_.wait(store_.del(node, key, context))))
        << "a write with an invalid context must end as Failed" << cite("3e.2")
        << store_.about_last_response();
  }

  RandomStore& store_;
  grading::DrawnWorkload& workload_;
  Random& random_;
  std::map<std::string, Key> keys_;
  Duration deadline_{};  // for the current request
};

constexpr grading::Magnitudes many_requests = {.age = 15, .burst = 30, .keys = 15, .bytes = 1'000};
constexpr grading::Magnitudes large_values = {.age = 1, .burst = 1, .keys = 7, .bytes = 100'000};

void request_drawn_data(World& world, const grading::Magnitudes& limits) {
  Random random(world.seed(), "requests");
  grading::DrawnWorkload workload(world.seed(), limits);

  Setup setup = random_setup(world, /*sloppy=*/false);
  setup.reads = setup.replicas + 1 - setup.writes;
  setup.request_timeout = 40 * setup.retry_interval + 10ms;
  RandomStore store(world, setup);
  SequentialClient client(store, workload, random);

  client.age(workload.key(random));
  store.play_rounds(8 + static_cast<int>(workload.magnitudes().age), [&](int) {
    const std::string key = workload.key(random);
    if (one_in(random, 20)) client.read_without_a_quorum(key);
    for (auto left = log_uniform(random, workload.magnitudes().burst); left > 0; --left) {
      client.write(key);
      if (one_in(random, 2)) client.read(key);
    }
  });
}

GRADED_TEST(Quorums, RandomWorkloads, 2,
            "reads return exactly the values that no write has replaced, with hot keys and with "
            "long, empty or repeated values" +
                cite("3e.1", "3e.2", "3e.3", "3e.4", "3e.5", "3e.6", "3e.9")) {
  grading::require_further_seeds(4);
  simulate({.runs = 40}, request_drawn_data, many_requests);
  simulate({.runs = 6}, request_drawn_data, large_values);
}

}  // namespace
}  // namespace octet::store::grader
