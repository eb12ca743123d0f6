#include <utility>

#include "slot_store.h"

#include "runtime/check.h"

/// Chunked transfer, in which the new owner pulls a slot in key order.
namespace octet::slots {
namespace {

/// Soft limit, which the last key of a chunk can exceed.
constexpr std::size_t chunk_bytes = 64 * 1024;

}  // namespace

/// Sends the requested chunk. The slot must already be promised, which ensures that its contents
/// can't change between chunks.
void SlotStore::send_chunk(const Pull& pull, NodeId to, SlotStoreContext& ctx) {
  Held& promised = held_.at(pull.slot);
  OCTET_CHECK(promised.promised_to == to, "a slot goes only to the node that it was promised to");

  Transfer chunk{pull.slot, pull.moves, map_, {}, pull.first};
  std::size_t bytes = 0;
  auto next = promised.contents.lower_bound(pull.first);
  for (; next != promised.contents.end() && bytes < chunk_bytes; ++next) {
    chunk.contents.insert(*next);
    bytes += next->first.size() + next->second.size();
  }

  if (next != promised.contents.end()) chunk.next = next->first;
  if (promised.backoff.admits(pull.first, bytes)) ctx.send(to, std::move(chunk));
}

/// Appends the chunk if it is the expected one, then pulls the next or returns true if the slot is
/// complete. Chunks of different moves can't get mixed, since a slot doesn't move on before
/// arriving in full.
bool SlotStore::collect(const Transfer& chunk, NodeId from, SlotStoreContext& ctx) {
  Arriving& arriving = arriving_[chunk.slot];
  if (chunk.first != arriving.next) return false;

  arriving.contents.insert_range(chunk.contents);
  if (!chunk.next) return true;

  arriving.next = *chunk.next;
  ctx.send(from, Pull{chunk.slot, chunk.moves, arriving.next});
  return false;
}

}  // namespace octet::slots
