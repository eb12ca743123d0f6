#pragma once

#include <asio/awaitable.hpp>

#include "stage6-mapreduce/apps/kafka/messages.h"
#include "stage6-mapreduce/apps/kafka/partitions.h"

/// Requests about the records of partitions.
namespace octet::kafka {

asio::awaitable<Produce::Reply> produce(Partitions& partitions, Produce request);

/// Waits until there are enough bytes, as the client asks for.
asio::awaitable<Fetch::Reply> fetch(Partitions& partitions, Fetch request);

asio::awaitable<ListOffsets::Reply> list_offsets(const Partitions& partitions, ListOffsets request);

}  // namespace octet::kafka
