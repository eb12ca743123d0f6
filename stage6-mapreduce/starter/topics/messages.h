#pragma once

#include <variant>
#include <vector>

#include "stage6-mapreduce/api/topics.h"

/// What replicas tell each other, and what they write to disk. You may change everything here,
/// except for Input and Output: no grader reads a message or a record.
namespace octet::topics {

/// A follower has all records up to `end` on disk, and asks the leader for the next ones.
struct Fetch {
  Epoch epoch = 0;
  Offset end = 0;
};

struct FetchResponse {
  Epoch epoch = 0;
  std::vector<Batch> batches;
};

/// A Batch does not say in which epoch it was appended. If you need that, wrap it.
struct Protocol : ProtocolDefaults {
  using Message = std::variant<Fetch, FetchResponse>;
  using Input = topics::Input;
  using Output = topics::Output;
  using Record = std::variant<Batch>;
};
using Context = octet::Context<Protocol>;

}  // namespace octet::topics
