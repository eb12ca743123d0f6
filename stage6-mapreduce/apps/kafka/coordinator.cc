#include "stage6-mapreduce/apps/kafka/coordinator.h"

#include <fmt/format.h>

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <chrono>
#include <random>
#include <stdexcept>
#include <utility>

#include "runtime/tcp/spawn.h"

namespace octet::kafka {
namespace {

using std::chrono::seconds;
using std::chrono::steady_clock;

constexpr seconds command_timeout(10);
constexpr seconds recheck_interval(1);  // longest wait for a change before we look again
constexpr std::size_t max_read_bytes = 1 << 20;

std::uint64_t random_number() {
  std::random_device random;
  return static_cast<std::uint64_t>(random()) << 32 | random();
}

/// Kafka also uses groups for other purposes, but only consumer groups share partitions.
bool is_consumer_protocol(const JoinGroup& request) {
  return request.protocol_type == "consumer" && !request.protocols.empty();
}

/// Returns the topics that a consumer subscribes to.
TopicSizes topics_of(const JoinGroup& request) {
  TopicSizes subscribed;
  const auto subscription = read<Subscription>(request.protocols.front().subscription.bytes);
  for (const std::string& topic : subscription.topics) subscribed[topic] = 0;
  return subscribed;
}

GroupCommand command_of(const topics::Batch& batch) try {
  GroupCommand command;
  decode(batch.records, command);
  return command;
} catch (const DecodeError&) {
  throw std::runtime_error(
      "the consumer groups were written by an older version; choose another folder with --data");
}

bool requires_rejoin(const std::vector<topics::Event>& events, const std::string& member) {
  return std::ranges::contains(events, topics::Event(topics::Rejoin{member}));
}

}  // namespace

Coordinator::Coordinator(asio::io_context& io, Partitions& partitions)
    : partitions_(partitions), calls_(random_number()), executed_(io) {
  asio::co_spawn(io, follow_log(), tcp::rethrow);
}

asio::awaitable<void> Coordinator::follow_log() {
  while (true) {
    const std::uint64_t seen = partitions_.changes().count();
    const auto log = partitions_.find(topic, /*number=*/0);
    const auto* const id = std::get_if<PartitionId>(&log);
    bool has_more = false;
    if (id != nullptr) has_more = co_await read_log(*id);
    if (!has_more)
      co_await partitions_.changes().wait(seen, steady_clock::now() + recheck_interval);
  }
}

/// Executes the next commands, or returns false at the end of the log.
asio::awaitable<bool> Coordinator::read_log(PartitionId log) {
  const topics::Epoch epoch = partitions_.map().partitions.at(log).epoch;
  const auto result = co_await partitions_.read(log, next_offset_, max_read_bytes);
  const auto* const records = std::get_if<topics::Records>(&result);
  if (records == nullptr) co_return false;

  for (const topics::Batch& batch : records->batches) {
    const GroupCommand command = command_of(batch);
    const auto call = results_.find(command.call);
    Events events = groups_.apply(command);
    if (call != results_.end()) call->second = std::move(events);
    next_offset_ = batch.offset + batch.count;
  }

  // The first time that we reach the end of the log in an epoch, we are ready to serve.
  if (records->batches.empty() && std::exchange(ready_epoch_, epoch) != epoch) {
    clock_offset_ = groups_.now() - Time(steady_clock::now().time_since_epoch());
  }
  executed_.notify_all();
  co_return !records->batches.empty();
}

/// Returns the time as the groups see it. This clock resumes from the previous coordinator's last
/// command, so the time spent in a failover doesn't count toward the members' session timeouts.
Time Coordinator::now() const {
  return Time(steady_clock::now().time_since_epoch()) + clock_offset_;
}

/// Returns the reason why this broker can't serve groups now, or Error::none.
Error Coordinator::check_ready() const {
  const auto log = partitions_.find(topic, /*number=*/0);
  const auto* const id = std::get_if<PartitionId>(&log);
  if (id == nullptr) return Error::not_coordinator;
  const bool is_ready = partitions_.map().partitions.at(*id).epoch == ready_epoch_;
  return is_ready ? Error::none : Error::coordinator_load_in_progress;
}

Error Coordinator::check_member(const Groups::Member* member, std::int32_t generation) const {
  if (const Error error = check_ready(); error != Error::none) return error;
  if (member == nullptr) return Error::unknown_member;
  if (member->is_waiting()) return Error::rebalance_in_progress;
  return generation == member->join_count ? Error::none : Error::illegal_generation;
}

TopicSizes Coordinator::current_sizes(TopicSizes sizes) const {
  const auto& known = partitions_.map().topics;
  for (auto& [name, partitions] : sizes) {
    const auto found = known.find(name);
    partitions = found == known.end() ? 0 : static_cast<std::uint32_t>(found->second.size());
  }
  return sizes;
}

/// Appends a command and waits for the resulting events. Returns nullopt after a timeout or a loss
/// of leadership, in which case the command might still take effect.
asio::awaitable<std::optional<Coordinator::Events>> Coordinator::execute(std::string group,
                                                                         TopicSizes topic_sizes,
                                                                         Operation what) {
  const auto log = partitions_.find(topic, /*number=*/0);
  if (check_ready() != Error::none) co_return std::nullopt;

  const std::uint64_t call = ++calls_;
  const GroupCommand command{
      call, std::move(group), std::move(topic_sizes), {now(), std::move(what)}};
  results_[call];  // asks read_log() to keep the events of this call
  topics::Batch batch{.records = encode(command)};
  const auto result = co_await partitions_.append(std::get<PartitionId>(log), std::move(batch),
                                                  topics::Acks::all, command_timeout);

  const auto deadline = steady_clock::now() + command_timeout;
  while (std::holds_alternative<topics::Offset>(result) && !results_[call]) {
    if (steady_clock::now() >= deadline || check_ready() == Error::not_coordinator) break;
    const std::uint64_t seen = executed_.count();
    co_await executed_.wait(seen, steady_clock::now() + recheck_interval);
  }
  co_return std::move(results_.extract(call).mapped());
}

/// Waits until the member receives an assignment, which can require other members to rejoin or time
/// out. Because group time advances only with commands, we append a Tick after each quiet second.
asio::awaitable<JoinGroup::Reply> Coordinator::join(JoinGroup request) {
  JoinGroup::Reply reply;
  reply.member = request.member;
  reply.error = is_consumer_protocol(request) ? check_ready() : Error::inconsistent_group_protocol;
  if (reply.error != Error::none) co_return reply;

  const TopicSizes subscribed = current_sizes(topics_of(request));
  if (reply.member.empty()) reply.member = fmt::format("consumer-{:016x}", random_number());
  Operation what = topics::Join{reply.member};
  auto events = co_await execute(request.group, subscribed, std::move(what));

  while (events) {
    const Groups::Member* const member = groups_.find(request.group, reply.member);
    if (member == nullptr) break;
    if (!member->is_waiting()) {
      reply.generation = member->join_count;
      reply.protocol = request.protocols.front().name;
      co_return reply;
    }

    const std::uint64_t seen = executed_.count();
    co_await executed_.wait(seen, steady_clock::now() + recheck_interval);
    if (executed_.count() != seen) continue;
    Operation tick = topics::Tick{};
    events = co_await execute(request.group, subscribed, std::move(tick));
  }

  reply.error = events ? Error::unknown_member : Error::not_coordinator;
  co_return reply;
}

/// In Kafka, one member computes the assignment for the whole group, whereas we return the
/// assignment that the Group has already made.
asio::awaitable<SyncGroup::Reply> Coordinator::sync(SyncGroup request) {
  SyncGroup::Reply reply;
  const Groups::Member* const member = groups_.find(request.group, request.member);
  reply.error = check_member(member, request.generation);
  if (reply.error != Error::none) co_return reply;

  Assignment assignment;
  for (const auto& [topic_name, assigned] : member->assigned) {
    assignment.topics.push_back({topic_name, {}});
    for (const auto& [partition, position] : assigned.partitions) {
      assignment.topics.back().partitions.push_back(static_cast<std::int32_t>(partition));
    }
  }
  reply.assignment.bytes = write(assignment);
  co_return reply;
}

/// Besides renewing the session, we tell the member to rejoin if a topic that it subscribes to has
/// been created since the member joined.
asio::awaitable<Heartbeat::Reply> Coordinator::heartbeat(Heartbeat request) {
  const Groups::Member* const member = groups_.find(request.group, request.member);
  Heartbeat::Reply reply;
  reply.error = check_member(member, request.generation);
  if (reply.error != Error::none) co_return reply;

  if (member->must_join || current_sizes(member->subscribed) != member->subscribed) {
    reply.error = Error::rebalance_in_progress;
    co_return reply;
  }

  Operation what = topics::Heartbeat{request.member};
  const auto events = co_await execute(request.group, member->subscribed, std::move(what));
  if (!events) reply.error = Error::not_coordinator;
  if (events && requires_rejoin(*events, request.member)) {
    reply.error = Error::rebalance_in_progress;
  }
  co_return reply;
}

asio::awaitable<LeaveGroup::Reply> Coordinator::leave(LeaveGroup request) {
  const Groups::Member* const member = groups_.find(request.group, request.member);
  LeaveGroup::Reply reply;
  reply.error = check_ready();
  if (reply.error == Error::none && member == nullptr) reply.error = Error::unknown_member;
  if (reply.error != Error::none) co_return reply;

  Operation what = topics::Leave{request.member};
  const auto events = co_await execute(request.group, member->subscribed, std::move(what));
  if (!events) reply.error = Error::not_coordinator;
  co_return reply;
}

asio::awaitable<OffsetCommit::Reply> Coordinator::commit(OffsetCommit request) {
  OffsetCommit::Reply reply;
  for (const auto& [topic_name, partitions] : request.topics) {
    reply.topics.push_back({topic_name, {}});
    for (const OffsetCommit::Partition& what : partitions) {
      const Error error = co_await commit_one(request, topic_name, what);
      reply.topics.back().partitions.push_back({what.number, error});
    }
  }
  co_return reply;
}

/// Clients that assign partitions manually commit without a member ID.
asio::awaitable<Error> Coordinator::commit_one(const OffsetCommit& request, std::string topic_name,
                                               OffsetCommit::Partition position) {
  const bool is_member = !request.member.empty();
  const Error error =
      is_member ? check_member(groups_.find(request.group, request.member), request.generation)
                : check_ready();
  if (error != Error::none) co_return error;

  const TopicSizes sizes = current_sizes({{topic_name, 0}});
  const auto number = static_cast<std::uint32_t>(position.number);
  if (number >= sizes.at(topic_name)) co_return Error::unknown_topic_or_partition;

  Operation what = topics::Commit{request.member, /*generation=*/0, number,
                                  static_cast<topics::Offset>(position.offset)};
  const auto events = co_await execute(request.group, sizes, std::move(what));
  if (!events) co_return Error::not_coordinator;

  const auto is_committed = [](const topics::Event& event) {
    return std::holds_alternative<topics::Committed>(event);
  };
  if (std::ranges::any_of(*events, is_committed)) co_return Error::none;
  co_return is_member ? Error::rebalance_in_progress : Error::unknown_member;
}

asio::awaitable<OffsetFetch::Reply> Coordinator::fetch_offsets(OffsetFetch request) {
  OffsetFetch::Reply reply;
  for (const auto& [topic_name, partitions] : request.topics) {
    reply.topics.push_back({topic_name, {}});
    for (const std::int32_t number : partitions) {
      const auto position =
          groups_.position(request.group, topic_name, static_cast<std::uint32_t>(number));
      reply.topics.back().partitions.push_back({number, position, "", check_ready()});
    }
  }
  co_return reply;
}

}  // namespace octet::kafka
