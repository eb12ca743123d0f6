#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "stage6-mapreduce/api/checkpoints.h"
#include "stage6-mapreduce/apps/live/item.h"

/// What the workers and the job tell each other: POST /report has a Report for each partition of
/// the worker, and is answered with Instructions.
namespace octet::live {

/// How far a worker has come in a partition.
struct Progress {
  std::map<Instant, std::uint64_t> minutes;  // the lines of each minute that it has counted
  Instant watermark{};                       // 1970 before the first one
  std::uint64_t offset = 0;                  // of the next record
};

struct Report {
  std::uint32_t partition = 0;
  std::uint64_t epoch = 0;                    // the epoch that it belongs to
  std::vector<std::uint64_t> confirmed = {};  // checkpoints, since the last report
  std::vector<streams::Batch> batches = {};   // from the sink, for the external system
  std::uint64_t written = 0;  // the sink has written everything up to this checkpoint
  Progress progress = {};
};

struct Instructions {
  std::uint64_t epoch = 0;       // if it is a new one, the worker begins anew from `checkpoint`
  std::uint64_t checkpoint = 0;  // the newest complete one
  std::uint32_t workers = 0;     // that share the partitions in this epoch
};

}  // namespace octet::live
