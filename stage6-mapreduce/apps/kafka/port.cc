#include "stage6-mapreduce/apps/kafka/port.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <functional>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "runtime/net/resolve.h"
#include "runtime/parse.h"
#include "stage6-mapreduce/apps/kafka/coordinator.h"
#include "stage6-mapreduce/apps/kafka/records.h"
#include "stage6-mapreduce/apps/kafka/server.h"

namespace octet::kafka {
namespace {

/// Applies Kafka's naming rules, and also hides the coordinator's internal topic from clients.
bool is_valid_topic_name(const std::string& name) {
  constexpr std::size_t max_length = 249;
  constexpr auto allowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";
  return !name.empty() && name.size() <= max_length && name != "." && name != ".." &&
         name != Coordinator::topic && name.find_first_not_of(allowed) == name.npos;
}

std::vector<std::int32_t> numbers_of(const std::set<NodeId>& brokers) {
  std::vector<std::int32_t> numbers;
  for (const NodeId id : brokers) numbers.push_back(static_cast<std::int32_t>(id.value));
  return numbers;
}

Metadata::Partition describe_partition(const ClusterMap& map, PartitionId id, std::size_t number) {
  const topics::LeaderAndIsr& decision = map.partitions.at(id);
  Metadata::Partition partition;
  partition.number = static_cast<std::int32_t>(number);
  partition.replicas = numbers_of(decision.replicas);
  partition.in_sync = numbers_of(decision.in_sync);
  if (map.brokers.contains(decision.leader)) {
    partition.leader = static_cast<std::int32_t>(decision.leader.value);
  } else {
    partition.error = Error::leader_not_available;
  }
  return partition;
}

/// Rejects a topic that would be less durable than its creator believes.
std::optional<CreateTopics::Outcome> check_replication(const CreateTopics::Topic& topic,
                                                       const PortOptions& options) {
  const auto refusal = [&](Error error, std::string message) {
    return CreateTopics::Outcome{topic.name, error, {std::move(message)}};
  };

  if (!topic.assignments.empty()) {
    return refusal(Error::invalid_replica_assignment, "only the controller assigns replicas");
  }

  const bool is_possible =
      topic.replicas > 0 && std::cmp_less_equal(topic.replicas, options.broker_count);
  if (!is_possible && topic.replicas != CreateTopics::use_default) {
    return refusal(Error::invalid_replication_factor,
                   fmt::format("the replication factor must be between 1 and {}, the number of "
                               "brokers",
                               options.broker_count));
  }

  for (const auto& [name, value] : topic.configs) {
    if (name != "min.insync.replicas" || !value) continue;
    const auto wanted = to_integer<std::size_t>(*value);
    if (wanted && *wanted <= options.min_in_sync) continue;
    return refusal(Error::invalid_config,
                   fmt::format("min.insync.replicas is {} for all topics; to change it, start the "
                               "brokers with --min-in-sync",
                               options.min_in_sync));
  }
  return std::nullopt;
}

class Port {
 public:
  Port(asio::io_context& io, const asio::ip::tcp::endpoint& listen, tcp::Runner& runner,
       PortOptions options)
      : runner_(runner),
        listen_(net::address_of(listen)),
        options_(std::move(options)),
        partitions_(io, runner),
        coordinator_(io, partitions_),
        server_(io, listen, [&runner](const std::string& why) { runner.on_refusal(why); }) {
    server_.add<Metadata>(std::bind_front(&Port::describe, this));
    server_.add<CreateTopics>(std::bind_front(&Port::create, this));
    server_.add<FindCoordinator>(std::bind_front(&Port::find_coordinator, this));
    server_.add<InitProducerId>(std::bind_front(&Port::init_producer_id, this));

    server_.add<Produce>(std::bind_front(produce, std::ref(partitions_)));
    server_.add<Fetch>(std::bind_front(fetch, std::ref(partitions_)));
    server_.add<ListOffsets>(std::bind_front(list_offsets, std::ref(partitions_)));

    server_.add<JoinGroup>(std::bind_front(&Coordinator::join, &coordinator_));
    server_.add<SyncGroup>(std::bind_front(&Coordinator::sync, &coordinator_));
    server_.add<Heartbeat>(std::bind_front(&Coordinator::heartbeat, &coordinator_));
    server_.add<LeaveGroup>(std::bind_front(&Coordinator::leave, &coordinator_));
    server_.add<OffsetCommit>(std::bind_front(&Coordinator::commit, &coordinator_));
    server_.add<OffsetFetch>(std::bind_front(&Coordinator::fetch_offsets, &coordinator_));
  }

  net::Address advertised(NodeId broker) const {
    // Unless told otherwise, we assume that the brokers have consecutive ports on this host.
    if (options_.advertised.contains(broker)) return options_.advertised.at(broker);
    const auto port = static_cast<std::uint16_t>(listen_.port + broker.value - runner_.id().value);
    return is_wildcard(listen_) ? net::loopback(port) : net::Address{listen_.host, port};
  }

 private:
  asio::awaitable<Metadata::Reply> describe(Metadata request) {
    const ClusterMap& map = partitions_.map();
    Metadata::Reply reply;
    reply.cluster.value = "octet";

    // Clients expect the controller to be one of the listed brokers, and any broker will do.
    if (!map.brokers.empty()) {
      reply.controller.value = static_cast<std::int32_t>(map.brokers.begin()->first.value);
    }

    for (const auto& [id, incarnation] : map.brokers) {
      const net::Address at = advertised(id);
      reply.brokers.push_back({static_cast<std::int32_t>(id.value), at.host, at.port, {}});
    }

    const bool wants_all = request.version.number == 0 && request.topics && request.topics->empty();
    if (!request.topics || wants_all) {
      request.topics.emplace();
      for (const auto& [name, ids] : map.topics) request.topics->push_back(name);
      std::erase(*request.topics, Coordinator::topic);  // internal topic
    }

    for (const std::string& name : *request.topics) {
      reply.topics.push_back(describe_topic(name, request.allow_auto_creation.value));
    }
    co_return reply;
  }

  /// Auto-creation is asynchronous, so the client has to retry to see the new topic.
  Metadata::Topic describe_topic(const std::string& name, bool allow_auto_creation) {
    const ClusterMap& map = partitions_.map();
    Metadata::Topic topic;
    topic.name = name;

    if (!is_valid_topic_name(name)) {
      topic.error = Error::invalid_topic;
      return topic;
    }

    const auto found = map.topics.find(name);
    if (found == map.topics.end()) {
      topic.error =
          allow_auto_creation ? Error::leader_not_available : Error::unknown_topic_or_partition;
      if (allow_auto_creation) partitions_.create({name, options_.default_partitions});
      return topic;
    }

    for (std::size_t number = 0; number < found->second.size(); ++number) {
      topic.partitions.push_back(describe_partition(map, found->second[number], number));
    }
    return topic;
  }

  asio::awaitable<CreateTopics::Reply> create(CreateTopics request) {
    const std::chrono::milliseconds timeout(std::clamp(request.timeout_ms, 0, 60'000));
    const auto deadline = std::chrono::steady_clock::now() + timeout;
    CreateTopics::Reply reply;
    for (const CreateTopics::Topic& topic : request.topics) {
      if (const auto refusal = check_replication(topic, options_)) {
        reply.topics.push_back(*refusal);
        continue;
      }

      const Error error = co_await create_topic(topic, request.validate_only.value, deadline);
      reply.topics.push_back({topic.name, error, {}});
    }
    co_return reply;
  }

  /// Waits until the topic appears in the cluster map or the deadline passes.
  asio::awaitable<Error> create_topic(CreateTopics::Topic topic, bool validate_only,
                                      Signal::TimePoint deadline) {
    if (!is_valid_topic_name(topic.name)) co_return Error::invalid_topic;
    if (partitions_.map().topics.contains(topic.name)) co_return Error::topic_already_exists;
    if (validate_only) co_return Error::none;

    CreateTopic wanted{.name = topic.name, .partitions = options_.default_partitions};
    if (topic.partitions > 0) wanted.partitions = static_cast<std::uint32_t>(topic.partitions);
    if (topic.replicas > 0) wanted.replicas = static_cast<std::uint32_t>(topic.replicas);
    partitions_.create(wanted);

    while (!partitions_.map().topics.contains(topic.name)) {
      if (std::chrono::steady_clock::now() >= deadline) co_return Error::request_timed_out;
      const std::uint64_t seen = partitions_.changes().count();
      co_await partitions_.changes().wait(seen, deadline);
    }
    co_return Error::none;
  }

  asio::awaitable<FindCoordinator::Reply> find_coordinator(FindCoordinator request) {
    const ClusterMap& map = partitions_.map();
    FindCoordinator::Reply reply;
    // Kind 0 asks for the coordinator of a group, and kind 1 for that of a transaction.
    reply.error = request.kind.value == 0 ? Error::coordinator_not_available
                                          : Error::transactions_not_supported;
    if (reply.error == Error::transactions_not_supported) co_return reply;

    const auto found = map.topics.find(Coordinator::topic);
    if (found == map.topics.end()) {
      partitions_.create({.name = Coordinator::topic, .partitions = 1});
      co_return reply;
    }

    const NodeId leader = map.partitions.at(found->second.front()).leader;
    if (!map.brokers.contains(leader)) co_return reply;

    reply.error = Error::none;
    reply.id = static_cast<std::int32_t>(leader.value);
    reply.host = advertised(leader).host;
    reply.port = advertised(leader).port;
    co_return reply;
  }

  /// We use random 46-bit producer IDs, whereas Kafka's controller allocates them sequentially.
  asio::awaitable<InitProducerId::Reply> init_producer_id(InitProducerId request) {
    InitProducerId::Reply reply;
    if (request.transaction) {
      reply.error = Error::transactions_not_supported;
    } else {
      reply.producer = static_cast<std::int64_t>(runner_.choose(std::uint64_t{1} << 46));
    }
    co_return reply;
  }

  tcp::Runner& runner_;
  net::Address listen_;
  PortOptions options_;
  Partitions partitions_;
  Coordinator coordinator_;
  Server server_;
};

}  // namespace

std::shared_ptr<void> open_port(asio::io_context& io, const asio::ip::tcp::endpoint& listen,
                                tcp::Runner& runner, const PortOptions& options) {
  auto port = std::make_shared<Port>(io, listen, runner, options);
  std::printf("for Kafka clients: kcat -b %s\n", to_string(port->advertised(runner.id())).c_str());
  return port;
}

}  // namespace octet::kafka
