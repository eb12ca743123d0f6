#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "runtime/type_erasure/node_with.h"
#include "stage6-mapreduce/api/checkpoints.h"
#include "stage6-mapreduce/api/groups.h"
#include "stage6-mapreduce/api/lineage.h"
#include "stage6-mapreduce/api/mapreduce.h"
#include "stage6-mapreduce/api/scheduling.h"
#include "stage6-mapreduce/api/topics.h"
#include "stage6-mapreduce/api/windows.h"

// Everything that the graders of this stage call. The files in api/adapters/ connect these
// functions to what a student writes.
//
// Each make_...() function constructs the student's class from its arguments, and each method
// forwards to that class, whose header in starter/ specifies its results and errors. Exceptions
// propagate to the caller, including NotWritten from code that is still missing.

namespace octet::mapreduce {
/// Same function as make_splits() in mapreduce.h.
std::vector<Split> make_splits(const std::string& file, std::uint64_t split_bytes);
/// Same function as partition_of() in mapreduce.h.
std::size_t partition_of(std::string_view key, std::size_t partitions);

/// Runs a map task of the named job (jobs.h). Like the four functions below, it throws
/// std::invalid_argument if there is no such job.
std::vector<std::string> run_map(const std::string& job, const Split& split,
                                 const MapOptions& options);
/// Runs a reduce task of the named job.
void run_reduce(const std::string& job, const std::vector<std::string>& files,
                const std::string& output);

/// The keys and values that a job's function has emitted, in order.
using Pairs = std::vector<std::pair<std::string, std::string>>;
/// Calls the job's map function, which will crash if it reads past the end of `lines`.
Pairs call_map(const std::string& job, std::string_view lines);
/// Whether the job sets Job::combine.
bool has_combiner(const std::string& job);
/// Calls the job's combiner, or throws std::invalid_argument if there is none.
Pairs call_combine(const std::string& job, const std::string& key,
                   const std::vector<std::string>& values);
/// Calls the job's reduce function, or throws std::invalid_argument if there is none.
Pairs call_reduce(const std::string& job, const std::string& key,
                  const std::vector<std::string>& values);

/// Creates a node from the Coordinator class in starter/scheduling/coordinator.h.
std::unique_ptr<AnyNode> make_coordinator(const ClusterConfig& config);
/// Creates a node from the Worker class in starter/scheduling/worker.h.
std::unique_ptr<AnyNode> make_worker(const ClusterConfig& config);
}  // namespace octet::mapreduce

namespace octet::lineage {
/// Creates a node from the Driver class in starter/lineage/driver.h.
std::unique_ptr<AnyNode> make_driver();
}  // namespace octet::lineage

namespace octet::topics {
/// Same function as partition_of() in topics.h.
std::uint32_t partition_of(std::string_view key, std::uint32_t partitions);

/// Creates a node from the Replica class in starter/topics/replica.h.
NodeWith<ReplicaView> make_replica(const ReplicaConfig& config);

/// Type-erased interface to the Group class in starter/topics/group.h.
class AnyGroup {
 public:
  virtual ~AnyGroup() = default;
  virtual std::vector<Event> apply(const Command& command) = 0;
};
std::unique_ptr<AnyGroup> make_group(const GroupConfig& config);

/// Type-erased interface to the OffsetTracker class in starter/topics/offset_tracker.h.
class AnyOffsetTracker {
 public:
  virtual ~AnyOffsetTracker() = default;
  virtual void received(Offset offset, const std::string& key) = 0;
  virtual std::optional<Offset> next() = 0;
  virtual void processed(Offset offset) = 0;
  virtual Offset position() const = 0;
};
std::unique_ptr<AnyOffsetTracker> make_offset_tracker(Offset position);
}  // namespace octet::topics

namespace octet::streams {
/// Type-erased interface to the Windows class in starter/windows/windows.h.
class AnyWindows {
 public:
  virtual ~AnyWindows() = default;
  virtual std::vector<Output> receive(std::size_t input, const Item& item) = 0;
  /// save() encodes the members that serialize() lists, and restore() loads them into a new object.
  virtual std::string save() const = 0;
  virtual void restore(const std::string& state) = 0;
};
std::unique_ptr<AnyWindows> make_windows(const WindowConfig& config);

/// Type-erased interface to the Task class in starter/checkpoints/task.h.
class AnyTask {
 public:
  virtual ~AnyTask() = default;
  virtual bool reads(std::size_t input) const = 0;
  virtual std::vector<Step> receive(std::size_t input, const std::string& item) = 0;
  virtual std::vector<Step> barrier(std::size_t input, std::uint64_t checkpoint) = 0;
};
std::unique_ptr<AnyTask> make_task(std::size_t inputs);

/// Type-erased interface to CheckpointCoordinator in starter/checkpoints/checkpoint_coordinator.h.
class AnyCheckpointCoordinator {
 public:
  virtual ~AnyCheckpointCoordinator() = default;
  virtual std::uint64_t begin() = 0;
  virtual void confirmed(const std::string& task, std::uint64_t checkpoint) = 0;
  virtual std::uint64_t latest() const = 0;
  virtual void restarted() = 0;
};
std::unique_ptr<AnyCheckpointCoordinator> make_checkpoint_coordinator(
    const std::set<std::string>& tasks);

/// Type-erased interface to the Sink class in starter/checkpoints/sink.h.
class AnySink {
 public:
  virtual ~AnySink() = default;
  virtual void write(const std::string& line) = 0;
  virtual void barrier(std::uint64_t checkpoint) = 0;
  virtual std::vector<Batch> completed(std::uint64_t checkpoint) = 0;
  virtual std::string save() const = 0;
  virtual void restore(const std::string& state) = 0;
};
std::unique_ptr<AnySink> make_sink();
}  // namespace octet::streams
