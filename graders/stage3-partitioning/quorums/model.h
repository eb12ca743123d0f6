#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "graders/stage3-partitioning/quorums/store_cluster.h"
#include "runtime/model_checker/model.h"

namespace octet::store::grader {

/// Returns a model in which nodes 21, 4 and 37 replicate key "x" and node 9 doesn't, using the
/// quorums in `setup`. It allows one crash and one duplicated message.
model_checker::Model four_nodes(const Setup& setup);

/// Returns the requests that a client can issue after this output. Since snapshots have no clock,
/// chaining requests is how an invariant knows that one started after another finished.
using NextRequests = std::function<std::vector<Input>(const Output& output)>;

/// Attaches a client to the node, which can issue the requests in `first` at any time.
void add_client(model_checker::Model& model, NodeId node, const std::vector<Input>& first,
                const NextRequests& next);

/// Returns true if `number` belongs to a certain kind of request, such as a read.
using IsRequest = bool (*)(std::uint64_t number);

/// Adds the invariant that every GetResult belongs to a read, and every Stored to a write. The
/// numbers come from the solution, so nothing else may rely on them being valid.
void check_request_numbers(model_checker::Model& model, IsRequest is_read, IsRequest is_write);

/// Returns the results of this node's reads, in order.
std::vector<GetResult> reads_at(const model_checker::Snapshot& at, NodeId node);

}  // namespace octet::store::grader
