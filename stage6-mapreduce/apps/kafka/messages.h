#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "stage6-mapreduce/apps/kafka/wire.h"

/// The subset of Kafka's protocol needed for creating topics, producing, consuming and joining
/// groups (see wire.h for the encoding). Most clients use ApiVersions to negotiate the newest
/// common version of each request, although some simply guess.
///
/// All fields are documented at https://kafka.apache.org/protocol.
namespace octet::kafka {

enum class Error : std::int16_t {
  none = 0,
  offset_out_of_range = 1,
  corrupt_message = 2,
  unknown_topic_or_partition = 3,
  leader_not_available = 5,
  not_leader = 6,
  request_timed_out = 7,
  coordinator_load_in_progress = 14,
  coordinator_not_available = 15,
  not_coordinator = 16,
  invalid_topic = 17,
  not_enough_replicas = 19,
  illegal_generation = 22,
  inconsistent_group_protocol = 23,
  unknown_member = 25,
  rebalance_in_progress = 27,
  unsupported_version = 35,
  topic_already_exists = 36,
  invalid_replication_factor = 38,
  invalid_replica_assignment = 39,
  invalid_config = 40,
  invalid_request = 42,
  out_of_order_sequence_number = 45,
  transactions_not_supported = 53,
};

/// API key of a request, with the range of versions that we support.
struct Api {
  std::int16_t key = 0;
  std::int16_t first = 0;
  std::int16_t last = 0;
};

/// Precedes every request, whereas a reply is preceded only by the matching `correlation_id`.
struct RequestHeader {
  std::int16_t key = 0;
  std::int16_t version = 0;
  std::int32_t correlation_id = 0;
  std::optional<std::string> client;
};

/// Most messages list partitions by topic.
template <class Partition>
struct TopicPartitions {
  std::string topic;
  std::vector<Partition> partitions;
};
template <class Partition>
using ByTopic = std::vector<TopicPartitions<Partition>>;

struct ApiVersions {
  static constexpr Api api = {18, 0, 2};
  struct Reply {
    Error error = Error::none;
    std::vector<Api> apis;
    Since<1, std::int32_t> throttle_ms;
  };
};

struct Metadata {
  static constexpr Api api = {3, 0, 7};
  Version version;
  std::optional<std::vector<std::string>> topics;  // null (empty in version 0) means all topics
  Since<4, bool> allow_auto_creation = {true};

  struct Broker {
    std::int32_t id = 0;
    std::string host;
    std::int32_t port = 0;
    Since<1, std::optional<std::string>> rack;
  };
  struct Partition {
    Error error = Error::none;
    std::int32_t number = 0;
    std::int32_t leader = -1;
    Since<7, std::int32_t> leader_epoch = {-1};
    std::vector<std::int32_t> replicas;
    std::vector<std::int32_t> in_sync;
    Since<5, std::vector<std::int32_t>> offline;
  };
  struct Topic {
    Error error = Error::none;
    std::string name;
    Since<1, bool> is_internal;
    std::vector<Partition> partitions;
  };
  struct Reply {
    Since<3, std::int32_t> throttle_ms;
    std::vector<Broker> brokers;
    Since<2, std::optional<std::string>> cluster;
    Since<1, std::int32_t> controller = {-1};
    std::vector<Topic> topics;
  };
};

struct CreateTopics {
  static constexpr Api api = {19, 0, 4};
  static constexpr std::int16_t use_default = -1;
  struct Assignment {
    std::int32_t partition = 0;
    std::vector<std::int32_t> brokers;
  };
  struct Config {
    std::string name;
    std::optional<std::string> value;
  };
  struct Topic {
    std::string name;
    std::int32_t partitions = use_default;
    std::int16_t replicas = use_default;
    std::vector<Assignment> assignments;
    std::vector<Config> configs;
  };
  std::vector<Topic> topics;
  std::int32_t timeout_ms = 0;
  Since<1, bool> validate_only;

  struct Outcome {
    std::string name;
    Error error = Error::none;
    Since<1, std::optional<std::string>> message;
  };
  struct Reply {
    Since<2, std::int32_t> throttle_ms;
    std::vector<Outcome> topics;
  };
};

struct InitProducerId {
  static constexpr Api api = {22, 0, 1};
  std::optional<std::string> transaction;
  std::int32_t timeout_ms = 0;

  struct Reply {
    std::int32_t throttle_ms = 0;
    Error error = Error::none;
    std::int64_t producer = -1;
    std::int16_t epoch = 0;
  };
};

/// We advertise version 0 because librdkafka won't use gzip, Snappy or LZ4 otherwise, although we
/// reject the record formats that came before version 3.
struct Produce {
  static constexpr Api api = {0, 0, 7};
  struct Partition {
    std::int32_t number = 0;
    Blob records;  // one batch, in the format described in record_batch.h
  };
  Since<3, std::optional<std::string>> transaction;
  std::int16_t acks = -1;  // 0: no reply, 1: the leader, -1: all in-sync replicas
  std::int32_t timeout_ms = 0;
  ByTopic<Partition> topics;

  struct Outcome {
    std::int32_t number = 0;
    Error error = Error::none;
    std::int64_t offset = -1;
    Since<2, std::int64_t> append_time = {-1};
    Since<5, std::int64_t> start = {};
  };
  struct Reply {
    ByTopic<Outcome> topics;
    Since<1, std::int32_t> throttle_ms;
  };
};

struct Fetch {
  static constexpr Api api = {1, 4, 10};
  struct Partition {
    std::int32_t number = 0;
    Since<9, std::int32_t> leader_epoch;
    std::int64_t offset = 0;
    Since<5, std::int64_t> start;
    std::int32_t max_bytes = 0;
  };
  std::int32_t replica = -1;
  std::int32_t max_wait_ms = 0;
  std::int32_t min_bytes = 0;
  std::int32_t max_bytes = 0;
  std::int8_t isolation = 0;
  Since<7, std::int32_t> session;
  Since<7, std::int32_t> session_epoch;
  ByTopic<Partition> topics;
  Since<7, ByTopic<std::int32_t>> forgotten;

  struct PartitionData {
    std::int32_t number = 0;
    Error error = Error::none;
    std::int64_t high_watermark = -1;
    std::int64_t last_stable = -1;
    Since<5, std::int64_t> start;
    std::vector<std::int64_t> aborted;  // always empty, since we don't support transactions
    Blob records;
  };
  struct Reply {
    std::int32_t throttle_ms = 0;
    Since<7, Error> error;
    Since<7, std::int32_t> session;
    ByTopic<PartitionData> topics;
  };
};

struct ListOffsets {
  static constexpr Api api = {2, 1, 3};
  static constexpr std::int64_t latest = -1;
  static constexpr std::int64_t earliest = -2;
  struct Partition {
    std::int32_t number = 0;
    std::int64_t time = 0;  // ms since 1970, `latest` or `earliest`
  };
  std::int32_t replica = -1;
  Since<2, std::int8_t> isolation;
  ByTopic<Partition> topics;

  struct PartitionData {
    std::int32_t number = 0;
    Error error = Error::none;
    std::int64_t time = -1;
    std::int64_t offset = -1;
  };
  struct Reply {
    Since<2, std::int32_t> throttle_ms;
    ByTopic<PartitionData> topics;
  };
};

struct FindCoordinator {
  static constexpr Api api = {10, 0, 2};
  std::string group;
  Since<1, std::int8_t> kind;  // 0: a group, 1: a transaction

  struct Reply {
    Since<1, std::int32_t> throttle_ms;
    Error error = Error::none;
    Since<1, std::optional<std::string>> message;
    std::int32_t id = -1;
    std::string host;
    std::int32_t port = -1;
  };
};

struct JoinGroup {
  static constexpr Api api = {11, 0, 4};
  struct Protocol {
    std::string name;
    Blob subscription;
  };
  std::string group;
  std::int32_t session_timeout_ms = 0;
  Since<1, std::int32_t> rebalance_timeout_ms;
  std::string member;  // member ID, which is empty when a client first joins
  std::string protocol_type;
  std::vector<Protocol> protocols;

  struct Reply {
    Since<2, std::int32_t> throttle_ms;
    Error error = Error::none;
    std::int32_t generation = -1;
    std::string protocol;
    /// Member that assigns the partitions; unused, since our broker assigns them.
    std::string leader;
    std::string member;
    std::vector<Protocol> members;  // always empty, because we never appoint a group leader
  };
};

struct SyncGroup {
  static constexpr Api api = {14, 0, 2};
  std::string group;
  std::int32_t generation = 0;
  std::string member;
  std::vector<JoinGroup::Protocol> assignments;  // ignored, since our broker assigns partitions

  struct Reply {
    Since<1, std::int32_t> throttle_ms;
    Error error = Error::none;
    Blob assignment;
  };
};

struct Heartbeat {
  static constexpr Api api = {12, 0, 2};
  std::string group;
  std::int32_t generation = 0;
  std::string member;

  struct Reply {
    Since<1, std::int32_t> throttle_ms;
    Error error = Error::none;
  };
};

struct LeaveGroup {
  static constexpr Api api = {13, 0, 2};
  std::string group;
  std::string member;

  struct Reply {
    Since<1, std::int32_t> throttle_ms;
    Error error = Error::none;
  };
};

struct OffsetCommit {
  static constexpr Api api = {8, 2, 4};
  struct Partition {
    std::int32_t number = 0;
    std::int64_t offset = 0;
    std::optional<std::string> metadata;
  };
  std::string group;
  std::int32_t generation = 0;
  std::string member;
  std::int64_t retention_ms = -1;
  ByTopic<Partition> topics;

  struct Outcome {
    std::int32_t number = 0;
    Error error = Error::none;
  };
  struct Reply {
    Since<3, std::int32_t> throttle_ms;
    ByTopic<Outcome> topics;
  };
};

struct OffsetFetch {
  static constexpr Api api = {9, 1, 1};
  std::string group;
  ByTopic<std::int32_t> topics;

  struct PartitionData {
    std::int32_t number = 0;
    std::int64_t offset = -1;
    std::optional<std::string> metadata;
    Error error = Error::none;
  };
  struct Reply {
    ByTopic<PartitionData> topics;
  };
};

/// Contents of a consumer's `subscription` blob in JoinGroup.
struct Subscription {
  std::int16_t version = 0;
  std::vector<std::string> topics;
};

/// Contents of a consumer's `assignment` blob in SyncGroup.
struct Assignment {
  std::int16_t version = 0;
  ByTopic<std::int32_t> topics;
  Blob user_data;
};

}  // namespace octet::kafka
