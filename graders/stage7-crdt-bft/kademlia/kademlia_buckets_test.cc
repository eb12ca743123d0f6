#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <map>
#include <set>

#include "graders/harness/graded_test.h"
#include "graders/stage7-crdt-bft/kademlia/peers.h"
#include "runtime/describe.h"

/// Tests of how nodes fill and maintain their routing tables.
namespace octet::kademlia::grader {
namespace {

/// Messages arrive in the order in which they were sent, so the test knows who was heard last.
constexpr Duration link_latency = 5ms;
const sim::WorldOptions equal_latencies = {
    .network = {.min_latency = link_latency, .max_latency = link_latency}, .max_events = 1'000'000};

/// Checks each node's buckets against the messages it has received (7h.3), assuming a fault-free
/// network with constant latency.
class RoutingTableChecker {
 public:
  RoutingTableChecker(sim::World& world, std::size_t k)
      : world_(world),
        k_(k),
        observation_(world.observe([this](const sim::SentMessage& sent) { on_message(sent); })) {}

  /// Waits until no message is in flight, and checks the buckets of all nodes.
  void expect_valid() {
    constexpr Duration round_trip = 2 * link_latency;
    const auto is_quiet = [&] { return world_.now() > last_message_ + round_trip; };
    while (!is_quiet() && world_.failure().empty()) world_.run_for(round_trip);
    for (const NodeId at : world_.ids()) expect_valid(at);
  }

  /// Checks that `at` has kept every contact from the previous check that is still up.
  void expect_old_contacts(NodeId at) {
    std::set<NodeId> missing = contacts_[at];
    for (const std::vector<NodeId>& bucket : world_.view<View>(at).buckets) {
      for (const NodeId contact : bucket) missing.erase(contact);
    }
    for (const NodeId old : missing) {
      if (!world_.is_up(old)) continue;
      fail(describe("node {} must keep its contact {}, which is up and responding", at,
                    id_text(old)) +
           cite("7h.3"));
    }
  }

 private:
  void on_message(const sim::SentMessage& message) {
    if (message.from == message.to) return;  // a node may message itself to store a value
    std::vector<NodeId>& senders = senders_[message.to];
    std::erase(senders, message.from);
    senders.push_back(message.from);
    last_message_ = world_.now();
  }

  void expect_valid(NodeId at) {
    const std::vector<NodeId>& senders = senders_[at];
    std::set<NodeId> contacts;
    for (const std::vector<NodeId>& bucket : world_.view<View>(at).buckets) {
      if (bucket.size() > k_) {
        fail(describe("a bucket of node {} must have at most {} contacts; it has {}", at, k_,
                      format_ids(bucket)) +
             cite("7h.3"));
      }

      for (const NodeId contact : bucket) {
        const bool is_new = contacts.insert(contact).second;
        if (is_new && std::ranges::contains(senders, contact)) continue;
        const char* const problem = !is_new         ? "twice"
                                    : contact == at ? "although it is this node itself"
                                                    : "although it has never heard from it";
        fail(describe("node {} has the contact {} {}", at, id_text(contact), problem) +
             cite("7h.3"));
      }

      std::vector<NodeId> in_order = senders;
      std::erase_if(in_order, [&](NodeId id) { return !std::ranges::contains(bucket, id); });
      if (bucket != in_order) {
        fail(describe("node {} has heard from {}, in this order; its bucket has the order {}", at,
                      format_ids(in_order), format_ids(bucket)) +
             cite("7h.3"));
      }
    }

    expect_old_contacts(at);
    expect_buckets_filled(at, contacts);
    contacts_[at] = std::move(contacts);
  }

  /// Checks that no sender was left out unless its bucket already holds k contacts.
  void expect_buckets_filled(NodeId at, const std::set<NodeId>& contacts) const {
    std::map<int, std::vector<NodeId>> known;
    std::map<int, std::vector<NodeId>> missing;
    for (const NodeId id : senders_.at(at)) {
      const int bucket = std::bit_width(id.value ^ at.value) - 1;
      (contacts.contains(id) ? known : missing)[bucket].push_back(id);
    }

    for (const auto& [bucket, ids] : missing) {
      if (known[bucket].size() >= k_) continue;
      fail(fmt::format("node {0} has heard from node {1} but has not added it, although there is "
                       "room: at distances from 2^{2} to 2^{3} - 1 it has only the contacts {4}",
                       id_text(at), id_text(ids.front()), bucket, bucket + 1,
                       format_ids(known[bucket])) +
           cite("7h.3"));
    }
  }

  sim::World& world_;
  std::size_t k_;
  Duration last_message_{};
  std::map<NodeId, std::vector<NodeId>> senders_;  // by receiver, most recent sender last
  std::map<NodeId, std::set<NodeId>> contacts_;    // at the last check
  sim::Observation observation_;
};

GRADED_TEST(Kademlia, Buckets, 12,
            "a node keeps up to k contacts at each distance, ordered by their most recent message" +
                cite("7h.3")) {
  simulate({.options = equal_latencies, .runs = 3}, [](World& world) {
    Peers peers(world, {.k = 2});
    RoutingTableChecker tables(world, /*k=*/2);
    const NodeId first = random_ids(world, /*count=*/1).front();
    peers.join({first});

    // Add a neighbor at every distance up to 16, followed by a few distant nodes.
    for (std::uint32_t distance = 1; distance <= 16; ++distance) {
      peers.join({first.value ^ distance});
      tables.expect_valid();
    }
    for (const int bit : {7, 8, 15, 16, 24, 31}) {
      peers.join({first.value ^ 1U << bit});
      tables.expect_valid();
    }
    for (const std::uint32_t distance : {0x7fff'ffffU, 0x7fff'fffeU, 0xffff'ffffU}) {
      peers.join({first.value ^ distance});  // at the far ends of buckets
      tables.expect_valid();
    }

    peers.settle();
    for (const Key key : random_keys(world, /*count=*/5)) {
      peers.expect_closest({key});
      tables.expect_valid();

      std::vector<Peers::Call> calls;  // store messages must also update the buckets
      for (const NodeId at : peers.up()) {
        const Key nearby_key = key.value ^ (at.value & 31U);  // differs in the low five bits
        calls.push_back({at, Store{.key = nearby_key, .value = "a value"}});
      }
      peers.run(calls);
      tables.expect_valid();

      world.run_for(2s);  // let any leftover reply timers fire
      tables.expect_valid();
    }
  });
}

GRADED_TEST(Kademlia, BucketsDuringAStore, 1,
            "buckets stay correct while a Find overlaps with a Store" + cite("7h.3")) {
  simulate({.options = equal_latencies, .runs = 5}, [](World& world) {
    Peers peers(world);
    RoutingTableChecker tables(world, Config().k);
    const std::vector<NodeId> ids = random_ids(world, /*count=*/10);
    peers.join(ids);

    for (std::size_t i = 1; i < ids.size(); ++i) {
      peers.run({{ids[i], Store{.key = ids[i], .value = "a value"}},
                 {ids[i - 1], Find{.key = ~ids[i].value}}});
      tables.expect_valid();
    }
  });
}

/// Every message takes longer than `reply_timeout`, yet the sender must still become a contact.
GRADED_TEST(Kademlia, ALateReplyAddsAContact, 1,
            "the sender of a reply becomes a contact even if the request has timed out" +
                cite("7h.3")) {
  simulate({.options = equal_latencies}, [](World& world) {
    std::vector<std::pair<NodeId, NodeId>> links;  // sender and receiver, in delivery order
    const auto record_link = [&](const sim::Envelope& message) {
      links.emplace_back(message.from, message.to);
      return true;
    };
    world.delay(record_link, 1337ms);
    Peers peers(world);
    peers.join(random_ids(world, /*count=*/2));

    for (int i = 0; i < 20; ++i) {
      const std::uint64_t next = world.delivered();
      if (!world.run_until([&] { return world.delivered() > next; }, 10s)) break;
      const auto [from, at] = links.at(next);
      const auto has_it = [id = from](const auto& ids) { return std::ranges::contains(ids, id); };
      if (from == at || std::ranges::any_of(world.view<View>(at).buckets, has_it)) continue;
      fail(describe("node {} must have the contact {}, whose message has just arrived", at,
                    id_text(from)) +
           cite("7h.3"));
    }

    ASSERT_FALSE(links.empty()) << "a new node must contact its seed, but it sends nothing"
                                << cite("7h.2");
  });
}

GRADED_TEST(Kademlia, OldContactsStay, 9,
            "a node keeps the contacts that still respond, even if many other nodes join or crash" +
                cite("7h.3")) {
  simulate({.options = equal_latencies, .runs = 2}, [](World& world) {
    Peers peers(world, {.k = 3});
    RoutingTableChecker tables(world, /*k=*/3);
    std::vector<NodeId> ids = random_ids(world, /*count=*/40);
    const auto first_newcomer = ids.begin() + 8;
    const std::vector<NodeId> old(ids.begin(), first_newcomer);
    peers.join(old);
    peers.settle();
    tables.expect_valid();

    for (auto id = first_newcomer; id != ids.end(); ++id) {
      peers.join({*id});
      tables.expect_valid();
    }
    peers.settle();
    tables.expect_valid();

    for (std::size_t i = 0; i < 4; ++i) {  // evicting a dead contact must not evict live ones
      world.crash(old[i]);
      for (const NodeId at : peers.up()) {
        peers.run({{at, Find{.key = old[i]}}});
        tables.expect_old_contacts(at);
      }
    }
  });
}

GRADED_TEST(Kademlia, SlowContactsStay, 1,
            "a contact stays if its reply arrives in time, even after the lookup has ended" +
                cite("7h.3")) {
  simulate({.options = equal_latencies, .runs = 3}, [](World& world) {
    Peers peers(world, {.k = 2});
    RoutingTableChecker tables(world, /*k=*/2);
    peers.join(random_ids(world, /*count=*/24));
    tables.expect_valid();

    // A third of the nodes become slow, but still reply within the timeout.
    world.delay([](const sim::Envelope& sent) { return sent.from.value % 3 == 0; }, 300ms);
    for (const NodeId at : peers.up()) {
      peers.run({{at, Find{.key = ~at.value}}});
      world.run_for(Config().reply_timeout);
      tables.expect_old_contacts(at);
    }
  });
}

/// Fails if two consecutive `times` are more than `limit` apart, using `what` in the message.
void expect_max_gap(const std::vector<Duration>& times, Duration limit, const Description& what) {
  for (std::size_t i = 1; i < times.size(); ++i) {
    if (times[i] - times[i - 1] <= limit) continue;
    fail(describe("{} at least once every {}, but it did not between {} and {}", what,
                  codec::duration_text(limit), codec::duration_text(times[i - 1]),
                  codec::duration_text(times[i])) +
         cite("7h.2"));
  }
}

GRADED_TEST(Kademlia, Joining, 1,
            "a new node keeps asking its seeds until one of them responds" + cite("7h.2")) {
  simulate({}, [](World& world) {
    Peers peers(world, {.k = 2, .alpha = 2, .reply_timeout = 100ms});
    const std::vector<NodeId> ids = random_ids(world, /*count=*/7);
    const NodeId late = ids.back();
    // Of the new node's six seeds, only ids[3] is up.
    for (std::size_t i = 0; i < 6; ++i) peers.add(ids[i], {ids[i]});
    for (const std::size_t i : {0U, 1U, 2U, 4U, 5U}) world.crash(ids[i]);

    // For a minute, we note the time of every query and drop it.
    std::vector<Duration> query_times = {world.now()};
    world.drop([&](const sim::Envelope& message) {
      if (message.to == message.from) {
        world.fail("a new node sends itself nothing",
                   describe("node {} sends a request to itself, but it must query only other nodes",
                            message.to) +
                       cite("7h.2"));
      }
      query_times.push_back(world.now());
      return true;
    });

    peers.add(late, ids);
    world.run_for(1min);
    world.heal();
    query_times.push_back(world.now());

    // Five times the reply_timeout (7h.2), plus a tolerance of 10 ms.
    constexpr Duration max_retry_interval = 5 * 100ms + 10ms;
    expect_max_gap(query_times, max_retry_interval, describe("node {} must ask a seed", late));

    world.run_for(10s);
    peers.expect_closest({late});
  });
}

GRADED_TEST(Kademlia, Refreshing, 1,
            "a node looks for new contacts at least once per `refresh_interval`" + cite("7h.2")) {
  simulate({.options = equal_latencies}, [](World& world) {
    Peers peers(world, {.refresh_interval = 20min});
    const std::vector<NodeId> ids = random_ids(world, /*count=*/2);
    peers.add(ids[0]);
    world.run_for(7min + 337ms);
    peers.add(ids[1]);

    std::set<Duration> arrivals;
    // Times at which ids[1] sent a message on its own initiative, rather than as a reply.
    std::vector<Duration> refresh_times = {world.now()};
    const sim::Observation observation = world.observe([&](const sim::SentMessage& message) {
      if (message.from == ids[0]) arrivals.insert(world.now() + link_latency);
      if (message.from == ids[1] && !arrivals.contains(world.now())) {
        refresh_times.push_back(world.now());
      }
    });

    peers.settle();
    refresh_times.push_back(world.now());

    // The refresh_interval (7h.2), which a node may count from the end of its previous search.
    constexpr Duration max_refresh_gap = 20min + 30s;
    expect_max_gap(refresh_times, max_refresh_gap,
                   describe("node {} must look for contacts", ids[1]));
  });
}

}  // namespace
}  // namespace octet::kademlia::grader
