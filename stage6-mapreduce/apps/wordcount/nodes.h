#pragma once

#include <fmt/format.h>

#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "runtime/tcp/endpoints.h"
#include "runtime/tcp/runner.h"
#include "stage6-mapreduce/api/solution.h"
#include "stage6-mapreduce/apps/wordcount/wordcount.h"

/// The nodes of part 6b as processes, and their files.
namespace octet::wordcount {

constexpr NodeId coordinator = 1000;  // workers count from 1

inline const mapreduce::ClusterConfig cluster_config{.coordinator = coordinator};

/// Nobody restarts a process of a job, so nobody would read its records.
class NoDisk final : public Disk {
 public:
  std::vector<Bytes> read() const override { return {}; }
  void write(std::span<const AnyEffect>) override {}
};

/// A node with its connections to all others. Its port is open, and start() starts it.
inline tcp::Runner connect(asio::io_context& io, const Job& job, NodeId id,
                           std::unique_ptr<AnyNode> node) {
  tcp::RunnerOptions options{.id = id,
                             .protocol = "octet word count",
                             .listen = {},
                             .peers = tcp::parse_endpoints(job.endpoints)};
  options.listen = options.peers.extract(id).mapped();
  return {io, std::move(options), std::move(node), std::make_unique<NoDisk>()};
}

/// The folder of a worker, as if it was the worker's own disk. It disappears when the worker ends.
inline std::string disk_of(const Job& job, NodeId worker) {
  return fmt::format("{}/worker-{}", job.folder, worker.value);
}

inline std::string result_name(std::uint32_t reduce) {
  return fmt::format("out-{:05}", reduce);
}

}  // namespace octet::wordcount
