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

constexpr std::int32_t max_fetch_wait_ms = 60'000;

asio::awaitable<Produce::Outcome> append(Partitions& partitions, const Produce& request,
                                         const std::string& topic, Produce::Partition& what) {
  Produce::Outcome done;
  done.number = what.number;
  const auto found = partitions.find(topic, what.number);
  auto batch = batch_of(std::move(what.records.bytes));
  if (topic == Coordinator::topic) {
    done.error = Error::invalid_topic;  // each coordinator must understand all records there
  } else if (const auto* const error = std::get_if<Error>(&found)) {
    done.error = *error;
  } else if (!batch) {
    done.error = Error::corrupt_message;
  } else {
    const auto acks = request.acks == -1 ? topics::Acks::all : topics::Acks::leader;
    const milliseconds longest(std::clamp(request.timeout_ms, 0, max_fetch_wait_ms));
    const auto end =
        co_await partitions.append(std::get<PartitionId>(found), std::move(*batch), acks, longest);
    if (const auto* const offset = std::get_if<topics::Offset>(&end)) {
      done.offset = static_cast<std::int64_t>(*offset);
    } else {
      done.error = std::get<Error>(end);
    }
  }
  co_return done;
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
  auto end = co_await partitions.read(std::get<PartitionId>(id),
                                      static_cast<topics::Offset>(what.offset), size);
  if (const auto* const error = std::get_if<Error>(&end)) {
    found.error = *error;
    co_return found;
  }
  auto& records = std::get<topics::Records>(end);
  found.high_watermark = found.last_stable = static_cast<std::int64_t>(records.high_watermark);
  for (topics::Batch& batch : records.batches) {
    found.records.bytes += with_base_offset(std::move(batch));
  }
  co_return found;
}

/// What is there now.
struct FetchResult {
  Fetch::Reply reply;
  std::size_t bytes = 0;
  bool has_error = false;
};
asio::awaitable<FetchResult> try_fetch(Partitions& partitions, const Fetch& request) {
  const auto max_bytes = static_cast<std::size_t>(std::max(request.max_bytes, 0));
  FetchResult all;
  for (const auto& [topic, wanted] : request.topics) {
    all.reply.topics.push_back({topic, {}});
    for (const Fetch::Partition& what : wanted) {
      const std::size_t left = max_bytes - std::min(max_bytes, all.bytes);
      Fetch::PartitionData found = co_await fetch_partition(partitions, topic, what, left);
      all.bytes += found.records.bytes.size();
      all.has_error = all.has_error || found.error != Error::none;
      all.reply.topics.back().partitions.push_back(std::move(found));
    }
  }
  co_return all;
}

}  // namespace

asio::awaitable<Produce::Reply> produce(Partitions& partitions, Produce request) {
  Produce::Reply reply;
  for (auto& [topic, batches] : request.topics) {
    reply.topics.push_back({topic, {}});
    for (Produce::Partition& what : batches) {
      const Produce::Outcome done = co_await append(partitions, request, topic, what);
      reply.topics.back().partitions.push_back(done);
    }
  }
  co_return reply;
}

asio::awaitable<Fetch::Reply> fetch(Partitions& partitions, Fetch request) {
  const auto min_bytes = static_cast<std::size_t>(std::max(request.min_bytes, 0));
  const milliseconds longest(std::clamp(request.max_wait_ms, 0, max_fetch_wait_ms));
  const auto end = steady_clock::now() + longest;
  while (true) {
    const std::uint64_t seen = partitions.changes().count();
    FetchResult now = co_await try_fetch(partitions, request);
    if (now.bytes >= min_bytes || now.has_error || steady_clock::now() >= end) {
      co_return std::move(now.reply);
    }
    co_await partitions.changes().wait(seen, end);
  }
}

/// Replicas do not know when records were written, so nobody can look for a time.
asio::awaitable<ListOffsets::Reply> list_offsets(const Partitions& partitions,
                                                 ListOffsets request) {
  ListOffsets::Reply reply;
  for (const auto& [topic, wanted] : request.topics) {
    reply.topics.push_back({topic, {}});
    for (const auto& [number, time] : wanted) {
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
        found.error = Error::unsupported_for_message_format;
      }
      reply.topics.back().partitions.push_back(found);
    }
  }
  co_return reply;
}

}  // namespace octet::kafka
