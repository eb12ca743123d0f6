// Does everything that we can think of to the files of one server in a store of three, and checks
// that no client ever misses an acknowledged write. A seed determines each run.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>

#include "stage4-raft/apps/kv/tests/damage.h"
#include "stage4-raft/apps/kv/tests/simulated_store.h"

namespace octet::kv::demo {
namespace {

namespace fs = std::filesystem;
using namespace std::chrono_literals;

/// A store whose client appends unique pieces to one key.
class CheckedStore {
 public:
  explicit CheckedStore(std::uint64_t seed) : store(seed), random(seed, "test") {}

  /// Returns whether the write was acknowledged. Some writes span several sectors.
  bool write() {
    const std::string piece = fmt::format("<{}>", ++write_count_);
    const std::size_t padding = random.below(4) == 0 ? random.below(1500) : 0;
    if (!store.call(Append{"x", piece + std::string(padding, '.')})) return false;

    acknowledged_.push_back(piece);
    return true;
  }

  /// Returns whether the store responded, and fails the test if an acknowledged write is missing.
  bool read() {
    const std::optional<Result> result = store.call(Get{"x"});
    if (!result) return false;

    for (const std::string& piece : acknowledged_) {
      EXPECT_TRUE(std::get<Value>(*result).value.contains(piece)) << piece << " is missing";
    }
    return true;
  }

  void start_all() {
    for (const NodeId server : SimulatedStore::servers) {
      if (!store.is_up(server)) store.start(server);
    }
  }

  /// Follows the lesson's procedure for a lost disk.
  void copy_the_leader_to(NodeId server) {
    ASSERT_TRUE(write());
    store.run_for(500ms);
    const auto leader = std::ranges::find_if(SimulatedStore::servers, [&](NodeId other) {
      return other != server && store.view(other).log.role == consensus::Role::leader;
    });
    ASSERT_NE(leader, SimulatedStore::servers.end());

    remove_all(store.folder_of(server));
    copy(store.folder_of(*leader), store.folder_of(server), fs::copy_options::recursive);
    store.start(server);
    store.run_for(1s);
  }

  SimulatedStore store;
  Random random;

 private:
  int write_count_ = 0;
  std::vector<std::string> acknowledged_;
};

enum class Peers { running, witness_isolated, killed, without_power };

/// The last writes reach only the victim and the witness. We then damage the victim's files, and
/// give it every chance to form a majority with the bystander.
void survive(const Damage& damage, Peers peers, std::uint64_t seed) {
  SCOPED_TRACE(fmt::format("{}, peers {}, seed {}", damage.description(),
                           codec::enumerator_name(peers), seed));
  CheckedStore checked(seed);
  SimulatedStore& store = checked.store;
  const NodeId victim = 1;
  const NodeId witness = 2;
  const NodeId bystander = 3;

  checked.start_all();
  ASSERT_TRUE(checked.write());
  store.run_for(500ms);

  // After an election without the bystander, the victim is the leader half of the time.
  const bool is_backup_late = checked.random.below(2) == 0;
  store.isolate(bystander);
  if (is_backup_late) ASSERT_TRUE(checked.write());
  const TemporaryFolder backup;
  copy(store.folder_of(victim), backup.path(), fs::copy_options::recursive);
  ASSERT_TRUE(checked.write());

  store.kill(victim);
  damage.apply({store.folder_of(victim), backup.path(), store.folder_of(bystander)},
               checked.random);
  store.heal();

  if (peers != Peers::running) store.isolate(witness);
  if (peers == Peers::killed || peers == Peers::without_power) {
    if (peers == Peers::without_power) store.run_for(1s);  // long enough to flush its sightings

    for (const NodeId peer : {witness, bystander}) {
      if (peers == Peers::killed) store.kill(peer);
      if (peers == Peers::without_power) store.cut_power(peer);
    }
    store.start(bystander);
    store.heal();
  }

  store.start(victim);
  checked.read();

  store.heal();
  if (!store.is_up(witness)) store.start(witness);
  store.run_for(1s);
  ASSERT_TRUE(checked.read()) << "two servers are intact";

  // Without its mark or a file that only guards against other faults, a server loses nothing.
  const bool is_log_intact = damage.kind <= Damage::Kind::replace_with_backup &&
                             damage.files.size() == 1 &&
                             (damage.files[0].ends_with(".flushed") || damage.files[0] == "stamp");
  if (is_log_intact) EXPECT_EQ(store.complaint_of(victim), "");

  if (!store.is_up(victim)) checked.copy_the_leader_to(victim);
  store.kill(witness);
  EXPECT_TRUE(checked.read()) << "the victim should be back: " << store.complaint_of(victim);
}

std::vector<Damage> all_damage() {
  SimulatedStore store(/*seed=*/0);
  store.start(1);
  return Damage::all_for(store.folder_of(1));
}

TEST(Damage, NeverHidesAnAcknowledgedWrite) {
  std::uint64_t seed = 0;
  for (const Damage& damage : all_damage()) {
    for (const Peers peers :
         {Peers::running, Peers::witness_isolated, Peers::killed, Peers::without_power}) {
      survive(damage, peers, ++seed);
      if (HasFailure()) return;
    }
  }
}

/// After each power failure, one server stays down, so the others can't wait for its word.
void survive_power_failures(std::uint64_t seed) {
  SCOPED_TRACE(fmt::format("seed {}", seed));
  CheckedStore checked(seed);
  SimulatedStore& store = checked.store;

  // The first starts take the most flushes, since they create the folders.
  constexpr std::uint64_t flushes_at_first = 80;
  constexpr std::uint64_t flushes_later = 25;
  for (int round = 0; round < 6; ++round) {
    store.power().fail_after(checked.random.below(round == 0 ? flushes_at_first : flushes_later));
    checked.start_all();
    const auto is_up = [&](NodeId server) { return store.is_up(server); };
    while (std::ranges::all_of(SimulatedStore::servers, is_up)) checked.write();

    for (const NodeId server : SimulatedStore::servers) {
      ASSERT_EQ(store.complaint_of(server), "");
      store.cut_power(server);
    }

    const NodeId absent = SimulatedStore::servers[checked.random.below(3)];
    for (const NodeId server : SimulatedStore::servers) {
      if (server == absent) continue;
      store.start(server);
      ASSERT_TRUE(store.takes_part(server)) << store.complaint_of(server);
    }
    ASSERT_TRUE(checked.read());
  }
}

TEST(Damage, APowerFailureNeverKeepsAServerFromStarting) {
  for (std::uint64_t seed = 1; seed <= 60 && !HasFailure(); ++seed) survive_power_failures(seed);
}

}  // namespace
}  // namespace octet::kv::demo
