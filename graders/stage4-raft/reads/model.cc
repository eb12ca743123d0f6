#include "graders/stage4-raft/store/model.h"
#include "graders/harness/world/models.h"
#include "graders/stage4-raft/raft_model.h"
#include "graders/stage4-raft/servers.h"

namespace octet::raft::grader {
namespace {

/// We can't check ReadAt with an invariant, because a state doesn't record when a read arrived.
model_checker::Model reading_servers(Reads reads) {
  const auto ids = servers_of_size(3);
  const auto read = [&](std::uint64_t number) {
    return model_checker::GivenInput{ids[0], encode(Input(Read{number}))};
  };
  return replicating_servers(
      {read(1), read(2), read(3), proposal(ids[1], "x"), proposal(ids[2], "y")}, with_reads(reads));
}

const grading::NamedModel readers_by_index(
    "4e", "index",
    "Elect server 21 and let it read. Then let another leader commit a command behind its back, "
    "and read again. Check by hand that no ReadAt misses that command.",
    [] { return reading_servers(Reads::index); });

const grading::NamedModel readers_by_lease(
    "4e", "lease",
    "Elect server 21, let a follower answer a heartbeat, and read. Then wait for 300 ms and read "
    "again: the lease has expired, so this read has to wait for a round of messages.",
    [] { return reading_servers(Reads::lease); });

const grading::NamedModel readers_of_store(
    "4e", "store",
    "A client appends to x and then reads it, with ReadIndex. Try to route its Get to a deposed "
    "leader.",
    [] { return kv::grader::store_model(/*client_count=*/1, with_reads(Reads::index)); });

}  // namespace
}  // namespace octet::raft::grader
