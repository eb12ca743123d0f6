#include "stage6-mapreduce/apps/kafka/partitions.h"

#include <any>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <chrono>
#include <utility>

namespace octet::kafka {
namespace {

Error error_of(topics::Reason reason) {
  switch (reason) {
    case topics::Reason::not_leader:
      return Error::not_leader;
    case topics::Reason::not_enough_replicas:
      return Error::not_enough_replicas;
    case topics::Reason::out_of_order:
      return Error::out_of_order_sequence_number;
    case topics::Reason::out_of_range:
      return Error::offset_out_of_range;
  }
  return Error::corrupt_message;
}

/// Returns the call that an output responds to, or 0.
std::uint64_t call_of(const topics::Output& output) {
  const auto call = [](const auto& answer) -> std::uint64_t {
    if constexpr (requires { answer.call; }) return answer.call;
    return 0;
  };
  return std::visit(call, output);
}

}  // namespace

Partitions::Partitions(asio::io_context& io, tcp::Runner& runner)
    : io_(io), runner_(runner), changes_(io) {
  runner_.on_output = [this](const Bytes& bytes) {
    Broker::Protocol::Output output;
    decode(bytes, output);
    std::visit([this](auto& event) { handle(std::move(event)); }, output);
  };
}

void Partitions::create(const CreateTopic& topic) {
  runner_.input(encode(Broker::Protocol::Input(topic)));
}

bool Partitions::is_leader(PartitionId id) const {
  return map_.partitions.at(id).leader == runner_.id();
}

Result<PartitionId> Partitions::find(const std::string& topic, std::int32_t number) const {
  const auto found = map_.topics.find(topic);
  if (found == map_.topics.end() || number < 0 ||
      static_cast<std::size_t>(number) >= found->second.size()) {
    return Error::unknown_topic_or_partition;
  }
  const PartitionId id = found->second[static_cast<std::size_t>(number)];
  if (!is_leader(id) || epoch_start_offsets_.contains(id)) return Error::not_leader;
  return id;
}

topics::ReplicaView Partitions::view(const std::string& topic, std::int32_t number) const {
  const auto views = std::any_cast<Broker::View>(runner_.node().view());
  return views.at(name_of(topic, static_cast<std::size_t>(number)));
}

asio::awaitable<Result<topics::Output>> Partitions::call_replica(PartitionId id, std::uint64_t call,
                                                                 topics::Input what,
                                                                 Duration timeout) {
  co_await runner_.wait_for_capacity();

  PendingCall& pending =
      pending_.try_emplace(call, PendingCall{id, asio::steady_timer(io_, timeout)}).first->second;
  runner_.input(encode(Broker::Protocol::Input(ReplicaRequest{id, std::move(what)})));

  if (!pending.answer) {
    asio::error_code ignored;  // cancelling the timer wakes this coroutine
    co_await pending.timer.async_wait(asio::redirect_error(asio::use_awaitable, ignored));
  }
  std::optional<topics::Output> answer = std::move(pending.answer);
  pending_.erase(call);

  if (!answer) co_return is_leader(id) ? Error::request_timed_out : Error::not_leader;
  if (const auto* const refused = std::get_if<topics::Refused>(&*answer)) {
    co_return error_of(refused->reason);
  }
  co_return std::move(*answer);
}

asio::awaitable<Result<topics::Offset>> Partitions::append(PartitionId id, topics::Batch batch,
                                                           topics::Acks acks, Duration timeout) {
  const std::uint64_t call = ++calls_;
  topics::Input what = topics::Append{call, acks, std::move(batch)};
  const auto answer = co_await call_replica(id, call, std::move(what), timeout);
  if (const auto* const error = std::get_if<Error>(&answer)) co_return *error;
  co_return std::get<topics::Appended>(std::get<topics::Output>(answer)).offset;
}

asio::awaitable<Result<topics::Records>> Partitions::read(PartitionId id, topics::Offset offset,
                                                          std::size_t max_bytes) {
  const std::uint64_t call = ++calls_;
  topics::Input what = topics::Read{call, offset, max_bytes};
  auto answer = co_await call_replica(id, call, std::move(what), std::chrono::seconds(10));
  if (const auto* const error = std::get_if<Error>(&answer)) co_return *error;
  co_return std::get<topics::Records>(std::get<topics::Output>(std::move(answer)));
}

/// Installs a new cluster map. Pending calls fail if we no longer lead their partition, since a
/// deposed leader's replica isn't required to respond.
void Partitions::handle(ClusterMap map) {
  const ClusterMap last = std::exchange(map_, std::move(map));
  const auto views = std::any_cast<Broker::View>(runner_.node().view());
  for (const auto& [topic, ids] : map_.topics) {
    for (std::size_t number = 0; number < ids.size(); ++number) {
      const PartitionId id = ids[number];
      const auto before = last.partitions.find(id);
      const bool was_leader =
          before != last.partitions.end() && before->second.leader == runner_.id();
      if (!is_leader(id)) epoch_start_offsets_.erase(id);
      if (!is_leader(id) || was_leader) continue;
      const topics::ReplicaView& view = views.at(name_of(topic, number));
      if (view.high_watermark < view.end) epoch_start_offsets_[id] = view.end;
    }
  }

  for (auto& [call, pending] : pending_) {
    if (!is_leader(pending.partition)) pending.timer.cancel();
  }
  changes_.notify_all();
}

void Partitions::handle(ReplicaResponse response) {
  if (const auto* const advanced = std::get_if<topics::HighWatermarkAdvanced>(&response.what)) {
    const auto epoch_start = epoch_start_offsets_.find(response.partition);
    if (epoch_start != epoch_start_offsets_.end() &&
        advanced->high_watermark >= epoch_start->second) {
      epoch_start_offsets_.erase(epoch_start);
    }
    changes_.notify_all();
    return;
  }

  const auto pending = pending_.find(call_of(response.what));
  if (pending == pending_.end() || pending->second.answer) return;
  pending->second.answer = std::move(response.what);
  pending->second.timer.cancel();
}

}  // namespace octet::kafka
