#pragma once

#include <fmt/format.h>

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "runtime/storage/null_disk.h"
#include "runtime/tcp/endpoints.h"
#include "runtime/tcp/runner.h"
#include "stage6-mapreduce/api/solution.h"
#include "stage6-mapreduce/apps/wordcount/wordcount.h"

/// Helpers for running the nodes of part 6b as processes.
namespace octet::wordcount {

constexpr NodeId coordinator = 1000;  // workers are numbered from 1

inline const mapreduce::ClusterConfig cluster_config{.coordinator = coordinator};

/// Returns a runner that knows every peer and is already listening, but has yet to be started.
inline tcp::Runner connect(asio::io_context& io, const Job& job, NodeId id,
                           std::unique_ptr<AnyNode> node) {
  tcp::RunnerOptions options{.id = id,
                             .protocol = "octet word count",
                             .listen = {},
                             .peers = tcp::parse_endpoints(job.endpoints)};
  options.listen = options.peers.extract(id).mapped();
  return {io, std::move(options), std::move(node), std::make_unique<NullDisk>()};
}

/// Returns the folder that stands in for a worker's local disk, which we delete when the worker
/// exits.
inline std::string disk_of(const Job& job, NodeId worker) {
  return fmt::format("{}/worker-{}", job.folder, worker.value);
}

}  // namespace octet::wordcount
