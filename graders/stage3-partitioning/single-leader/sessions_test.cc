#include <algorithm>

#include "graders/stage3-partitioning/single-leader/replica_nemesis.h"

/// Tests the session guarantees of reads (3c.7).
namespace octet::single_leader::grader {
namespace {

/// Reads with a token that the isolated replica hasn't applied, and checks that the read waits.
std::size_t read_without_answer(World& world, Replicas& replicas, NodeId at, Token seen) {
  const std::size_t read = replicas.read(at, "x", seen);
  world.run_for(10 * replicas.config().retry_interval);
  EXPECT_FALSE(replicas.request(read).end.has_value())
      << "a read must wait for " << to_string(seen) << ", but isolated " << name(at)
      << " responds without having applied it" << cite("3c.7");
  return read;
}

/// At a lagging replica, a client that has written has to wait, whereas one with an empty token is
/// served immediately.
void read_where_it_lags(World& world, std::size_t size, Duration retry) {
  Replicas replicas(world, size, {.min_replicas = (size + 1) / 2, .retry_interval = retry});
  replicas.expect_prompt_reads();
  const NodeId leader = replicas.bootstrap();
  const NodeId behind = replicas.others({leader}).back();

  world.isolate(behind);
  const std::string value = replicas.next_value();
  const Token token = replicas.acknowledged(replicas.submit(leader, Put{"x", value}));
  EXPECT_EQ(replicas.value(replicas.read(leader, "x", token)).value, value)
      << "a read must return the write that its token covers" << cite("3c.7");
  EXPECT_EQ(replicas.value(replicas.read(behind, "x")).value, "value 1")
      << "a read with the empty token must return the value that " << name(behind) << " has"
      << cite("3c.7");

  const std::size_t read = read_without_answer(world, replicas, behind, token);
  world.heal();
  EXPECT_EQ(replicas.value(read).value, value)
      << "a read must return the write that its token covers" << cite("3c.7");
  for (const NodeId id : replicas.ids()) {
    EXPECT_EQ(replicas.value(replicas.read(id, "x", token)).value, value)
        << "a read must return the write that its token covers" << cite("3c.7");
  }
}

GRADED_TEST(Sessions, ReadYourWrites, 3,
            "a client reads its own writes at every replica, waiting if that replica lags behind" +
                cite("3c.7")) {
  for (const std::size_t size : {2U, 3U, 5U})
    simulate(once, read_where_it_lags, size, /*retry=*/100ms);
  simulate(once, read_where_it_lags, 3, long_retry);
}

GRADED_TEST(Sessions, MonotonicReadsAndOwnWrites, 3,
            "under random faults, a client reads its own writes and never reads anything older "
            "than before" +
                cite("3c.7")) {
  simulate({.options = limited, .runs = 60}, replicate_at_random,
           RandomRun{.expects_prompt_reads = true});
}

/// With asynchronous replication, an isolated leader acknowledges writes that a failover then
/// discards.
void lose_acknowledged_writes(World& world, int newer) {
  Replicas replicas(world, /*size=*/3, {.min_replicas = 1, .max_waiting_reads = 1});
  const NodeId old = replicas.elect(replicas.ids().front());
  const Token kept = replicas.put_acknowledged(old);
  replicas.wait_until_applied(kept, replicas.ids());

  world.isolate(old);
  replicas.put_acknowledged(old);
  const Token gone = replicas.put_acknowledged(old);

  const auto others = replicas.others({old});
  const NodeId leader = replicas.elect(others.front());
  for (int i = 0; i < newer; ++i) replicas.put_acknowledged(leader);
  for (const NodeId id : others) {
    replicas.value(replicas.read(id, "x", kept));
    replicas.expect<Lost>(replicas.read(id, "x", gone));
  }

  world.heal();
  replicas.put_everywhere(leader);
  replicas.expect<Lost>(replicas.read(old, "x", gone));

  world.isolate(old);
  const std::size_t alone = replicas.read(old, "x", gone);
  replicas.read(old, "x", replicas.put_acknowledged(leader));
  // The queue is full, but a read that doesn't need to wait must not be rejected as Busy.
  if (replicas.request(alone).end) replicas.expect<Lost>(replicas.read(old, "x", gone));
}

GRADED_TEST(Sessions, LostTokens, 2,
            "a read gets Lost if a failover has discarded the entry that its token refers to" +
                cite("3c.7")) {
  for (const int newer : {0, 3}) simulate(once, lose_acknowledged_writes, newer);
}

/// The first leader returns to power, and its longer log puts an older entry at the token's index.
GRADED_TEST(Sessions, LostToAnOlderEntry, 1,
            "a waiting read gets Lost if an entry from an earlier epoch takes the place of its "
            "token's entry" +
                cite("3c.7")) {
  simulate(once, [](World& world) {
    Replicas replicas(world, /*size=*/3, {.min_replicas = 1});
    const NodeId first = replicas.bootstrap();

    world.isolate(first);
    for (int i = 0; i < 5; ++i) replicas.put_acknowledged(first);

    const NodeId second = replicas.elect(replicas.others({first}).front());
    world.heal();
    world.isolate(second);
    const Token gone = replicas.put_acknowledged(second);

    std::vector<std::size_t> reads;
    for (const NodeId id : replicas.others({second})) reads.push_back(replicas.read(id, "x", gone));
    replicas.put_acknowledged(replicas.elect(first));
    for (const std::size_t read : reads) replicas.expect<Lost>(read);
  });
}

/// An isolated leader's log conflicts with a token that is nevertheless valid:
///   1. `first` appends two entries in isolation.
///   2. `second` takes over and appends conflicting entries, also in isolation.
///   3. `first` is reelected and commits its entries.
///   4. Dropping "LATE" holds `behind` at the earlier entry, where we obtain a token.
///   5. Reading with that token at `second` has to wait and eventually succeed.
GRADED_TEST(Sessions, LaggingIsNotLost, 1,
            "a replica whose uncommitted entries conflict with a token lets the read wait instead "
            "of responding Lost" +
                cite("3c.7")) {
  simulate(once, [](World& world) {
    Replicas replicas(world, /*size=*/5, {.min_replicas = 3, .max_entries = 1});
    const NodeId first = replicas.bootstrap();
    const Index shared = replicas.view(first).applied;

    world.isolate(first);
    replicas.put(first);
    replicas.submit(first, Put{"y", "LATE"});

    const NodeId second = replicas.elect(replicas.others({first}).front());
    const NodeId behind = replicas.others({first, second}).back();
    world.heal();
    world.isolate(second);
    world.isolate(behind);
    replicas.put(second);

    replicas.put_acknowledged(replicas.elect(first));

    world.heal();
    world.isolate(second);
    world.drop(containing("LATE"));
    world.run_until([&] { return replicas.view(behind).applied > shared; }, replicas.bound());
    const Token seen = replicas.value(replicas.read(behind, "x")).token;

    const std::size_t read = replicas.read(second, "x", seen);
    world.heal();
    replicas.value(read);
  });
}

/// Two reads wait at a replica that initially receives just the second read's entry. The first read
/// then has to survive a failover.
GRADED_TEST(
    Sessions, WaitingReadsAreIndependent, 1,
    "a waiting read completes as soon as its own token is applied, regardless of other reads" +
        cite("3c.7")) {
  simulate(once, [](World& world) {
    Replicas replicas(world, /*size=*/3, {.max_entries = 1});
    const NodeId leader = replicas.bootstrap();
    const NodeId behind = replicas.others({leader}).back();

    world.isolate(behind);
    const Token early = replicas.put_acknowledged(leader);
    const Token late = replicas.acknowledged(replicas.submit(leader, Put{"y", "LATE"}));
    const std::size_t first = replicas.read(behind, "x", late);
    const std::size_t second = replicas.read(behind, "x", early);

    world.heal();
    world.drop(containing("LATE"));
    const auto has_applied = [&] { return replicas.view(behind).applied >= early.index; };
    if (world.run_until(has_applied, replicas.bound())) replicas.value(second);

    world.heal();
    world.isolate(behind);
    replicas.elect(leader);
    world.heal();
    for (const std::size_t read : {first, second}) replicas.value(read);
  });
}

/// Sends a lagging replica three times as many reads as it can queue.
GRADED_TEST(
    Sessions, TooManyReadsGetBusy, 1,
    "once max_waiting_reads reads are waiting, any further read that would have to wait gets Busy" +
        cite("3c.7")) {
  simulate(once, [](World& world) {
    constexpr std::size_t max_waiting = 5;
    Replicas replicas(world, /*size=*/3, {.max_waiting_reads = max_waiting});
    const NodeId leader = replicas.elect(replicas.ids().front());
    const Token first = replicas.put_acknowledged(leader);
    replicas.wait_until_applied(first, replicas.ids());
    const NodeId behind = replicas.others({leader}).front();
    for (int round = 0; round < 2; ++round) {
      world.isolate(behind);
      const Token token = replicas.put_acknowledged(leader);

      std::vector<std::size_t> reads;
      for (std::size_t i = 0; i < 3 * max_waiting; ++i)
        reads.push_back(replicas.read(behind, "x", token));
      world.run_for(1s);

      const auto busy = std::ranges::count_if(
          reads, [&](std::size_t read) { return replicas.answer<Busy>(read) != nullptr; });
      EXPECT_EQ(static_cast<std::size_t>(busy), 2 * max_waiting)
          << "the wrong number of reads got Busy: the test sent " << reads.size()
          << " reads to a lagging replica, where only " << max_waiting << " may wait"
          << cite("3c.7");

      replicas.value(replicas.read(behind, "x", first));
      world.heal();
      for (const std::size_t read : reads) {
        if (replicas.answer<Busy>(read) == nullptr) replicas.value(read);
      }
    }
  });
}

}  // namespace
}  // namespace octet::single_leader::grader
