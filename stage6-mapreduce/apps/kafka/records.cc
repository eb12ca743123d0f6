#include "stage6-mapreduce/apps/kafka/records.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "stage6-mapreduce/apps/kafka/coordinator.h"
#include "stage6-mapreduce/apps/kafka/record_batch.h"

namespace octet::kafka {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

constexpr std::int32_t max_timeout_ms = 60'000;
constexpr int acks_from_all = -1;  // Kafka's encoding of acks=all

asio::awaitable<Produce::Outcome> append(Partitions& partitions, const Produce& request,
                                         const std::string& topic, Produce::Partition& what) {
  const auto failure = [&](Error error) { return Produce::Outcome{what.number, error}; };

  // Clients can't write to the internal topic, where every record must be a valid command.
  if (topic == Coordinator::topic) co_return failure(Error::invalid_topic);
  const auto found = partitions.find(topic, what.number);
  if (const auto* const error = std::get_if<Error>(&found)) co_return failure(*error);

  auto batch = batch_of(std::move(what.records.bytes));
  if (!batch) co_return failure(Error::corrupt_message);

  const auto acks = request.acks == acks_from_all ? topics::Acks::all : topics::Acks::leader;
  const milliseconds timeout(std::clamp(request.timeout_ms, 0, max_timeout_ms));
  const auto result =
      co_await partitions.append(std::get<PartitionId>(found), std::move(*batch), acks, timeout);
  if (const auto* const error = std::get_if<Error>(&result)) co_return failure(*error);
  const auto offset = static_cast<std::int64_t>(std::get<topics::Offset>(result));
  co_return Produce::Outcome{.number = what.number, .offset = offset};
}

asio::awaitable<Fetch::PartitionData> fetch_partition(Partitions& partitions,
                                                      const std::string& topic,
                                                      const Fetch::Partition& what,
                                                      std::size_t max_bytes) {
  Fetch::PartitionData found;
  found.number = what.number;
  const auto id = partitions.find(topic, what.number);
  if (const auto* const error = std::get_if<Error>(&id)) {
    found.error = *error;
    co_return found;
  }

  const auto size = std::min(max_bytes, static_cast<std::size_t>(std::max(what.max_bytes, 0)));
  auto result = co_await partitions.read(std::get<PartitionId>(id),
                                         static_cast<topics::Offset>(what.offset), size);
  if (const auto* const error = std::get_if<Error>(&result)) {
    // We report a timeout as not_leader, because Java's consumer would otherwise throw instead of
    // retrying.
    found.error = *error == Error::request_timed_out ? Error::not_leader : *error;
    co_return found;
  }

  auto& records = std::get<topics::Records>(result);
  found.high_watermark = found.last_stable = static_cast<std::int64_t>(records.high_watermark);
  for (topics::Batch& batch : records.batches) {
    found.records.bytes += with_base_offset(std::move(batch));
  }
  co_return found;
}

/// Result of one pass over the requested partitions.
struct FetchResult {
  Fetch::Reply reply;
  std::size_t bytes = 0;
  bool has_error = false;
};

asio::awaitable<FetchResult> try_fetch(Partitions& partitions, const Fetch& request) {
  const auto max_bytes = static_cast<std::size_t>(std::max(request.max_bytes, 0));
  FetchResult result;
  for (const auto& [topic, requested] : request.topics) {
    result.reply.topics.push_back({topic, {}});
    for (const Fetch::Partition& what : requested) {
      const std::size_t left = max_bytes - std::min(max_bytes, result.bytes);
      Fetch::PartitionData found = co_await fetch_partition(partitions, topic, what, left);
      result.bytes += found.records.bytes.size();
      result.has_error = result.has_error || found.error != Error::none;
      result.reply.topics.back().partitions.push_back(std::move(found));
    }
  }
  co_return result;
}

}  // namespace

asio::awaitable<Produce::Reply> produce(Partitions& partitions, Produce request) {
  Produce::Reply reply;
  for (auto& [topic, batches] : request.topics) {
    reply.topics.push_back({topic, {}});
    for (Produce::Partition& what : batches) {
      const Produce::Outcome outcome = co_await append(partitions, request, topic, what);
      reply.topics.back().partitions.push_back(outcome);
    }
  }
  co_return reply;
}

asio::awaitable<Fetch::Reply> fetch(Partitions& partitions, Fetch request) {
  const auto min_bytes = static_cast<std::size_t>(std::max(request.min_bytes, 0));
  const milliseconds timeout(std::clamp(request.max_wait_ms, 0, max_timeout_ms));
  const auto deadline = steady_clock::now() + timeout;

  while (true) {
    const std::uint64_t seen = partitions.changes().count();
    FetchResult result = co_await try_fetch(partitions, request);
    if (result.bytes >= min_bytes || result.has_error || steady_clock::now() >= deadline) {
      co_return std::move(result.reply);
    }
    co_await partitions.changes().wait(seen, deadline);
  }
}

/// Lookup by timestamp is unsupported because replicas don't know when records were written.
asio::awaitable<ListOffsets::Reply> list_offsets(const Partitions& partitions,
                                                 ListOffsets request) {
  ListOffsets::Reply reply;
  for (const auto& [topic, requested] : request.topics) {
    reply.topics.push_back({topic, {}});
    for (const auto& [number, time] : requested) {
      ListOffsets::PartitionData found;
      found.number = number;

      const auto id = partitions.find(topic, number);
      if (const auto* const error = std::get_if<Error>(&id)) {
        found.error = *error;
      } else if (time == ListOffsets::latest) {
        found.offset = static_cast<std::int64_t>(partitions.view(topic, number).high_watermark);
      } else if (time == ListOffsets::earliest) {
        found.offset = static_cast<std::int64_t>(partitions.view(topic, number).start);
      } else {
        // Clients would take UNSUPPORTED_FOR_MESSAGE_FORMAT to mean that no record is that new.
        found.error = Error::invalid_request;
      }

      reply.topics.back().partitions.push_back(found);
    }
  }
  co_return reply;
}

}  // namespace octet::kafka
