#pragma once

#include <vector>

#include "runtime/chunk_backoff.h"
#include "stage4-raft/api/log.h"

/// Copies the end of another replica's log, in chunks (§5.2, §5.3).
///
/// All logs of one view are beginnings of its primary's log. So a chunk is identified by a view and
/// an index, and it does not matter who has sent it, or when.
namespace octet::vr {

using namespace consensus;

struct GetState {
  Index first{};
};

struct NewState {
  Term view{};
  Index first{};
  std::vector<Entry> entries;
};

/// The chunks that have arrived. The replica keeps its old log until it has all of them, because it
/// may have acknowledged entries that only this log and one other still hold.
struct StateTransfer {
  NodeId source;
  Term view{};    // in which the source's log was last changed
  Index first{};  // the replica has the entries before this one
  Index last{};
  std::vector<Entry> entries = {};
  ChunkBackoff<Index> backoff = {};

  GetState request() const { return {first + entries.size()}; }
  bool is_complete() const { return first + entries.size() > last; }

  /// Asks for the next chunk. Most transfers end with one small chunk, so only later ones back off.
  void send_request(const Config& config, auto& ctx) {
    if (!entries.empty() && !backoff.admits(request().first, config.max_bytes)) return;
    ctx.send(source, request());
  }

  /// Takes the chunk if it is the next one.
  bool append(const NewState& chunk) {
    if (chunk.view != view || chunk.first != request().first) return false;
    entries.insert(entries.end(), chunk.entries.begin(), chunk.entries.end());
    return true;
  }

  bool operator==(const StateTransfer&) const = default;
};

}  // namespace octet::vr
