#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "graders/harness/drawn.h"
#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/stage7-crdt-bft/counters/replicas.h"
#include "graders/stage7-crdt-bft/counters/shrink.h"
#include "testing/random.h"

namespace octet::crdt::model {

using grading::drawn;

/// Picks from the first `count` words, some of which are prefixes of others.
inline std::string random_word(grading::Random& random, std::uint64_t count) {
  using namespace std::string_literals;
  const std::array words = {""s, "a"s, "a\0"s, "b"s, "ab"s, "A"s, " "s, std::string(9, '\xff')};
  return words.at(random.below(count));
}

/// Generates up to 256 replica ids that differ in a single byte, to catch solutions that truncate
/// ids.
class RandomIds {
 public:
  explicit RandomIds(grading::Random& random)
      : first_(random.next()), shift_(8 * random.below(8)) {}

  ReplicaId next() {
    const std::uint64_t byte = count_++ * 101 % 256;  // an odd stride visits all 256 values
    return first_ ^ (byte << shift_);
  }

 private:
  ReplicaId first_;
  std::uint64_t shift_;
  std::uint64_t count_ = 0;
};

/// Returns the seed of one run out of `runs`, such that consecutive seeds of a test share none.
inline std::uint64_t seed_of_run(std::size_t run, std::size_t runs) {
  return 1 + (grading::seed() - 1) * runs + run;
}

/// Limits the histories that run_all_histories() enumerates.
struct Bounds {
  std::size_t replicas = 3;
  std::size_t steps = 4;
};

/// Runs every history within `bounds`, where each step applies one of `updates` or merges another
/// replica's state. Trying short histories first ensures that a failure has the shortest trace.
/// Longer ones always start with an update, as merging initial states is already covered.
template <class Type>
void run_all_histories(const std::vector<typename Type::Operation>& updates, const Bounds& bounds) {
  const std::size_t size = bounds.replicas;
  const std::size_t all_updates = size * updates.size();

  std::vector<ReplicaId> ids = {0, 300, ReplicaId{1} << 63};
  ids.resize(size);
  const std::size_t all_steps = all_updates + size * (size - 1);

  std::size_t histories = 1;
  for (std::size_t length = 1; length <= bounds.steps; ++length) {
    histories *= all_steps;
    // Each history is a number with one digit per step, in base `all_steps`.
    for (std::size_t number = 0; number < histories; ++number) {
      std::size_t history = number;
      if (length > 1 && history % all_steps >= all_updates) continue;

      Replicas<Type> replicas(ids);
      shrink_on_failure(replicas, [&] {
        for (std::size_t i = 0; i < length; ++i, history /= all_steps) {
          const std::size_t step = history % all_steps;
          const std::size_t site = step % size;
          if (step < all_updates) {
            replicas.update(site, updates[step / size]);
          } else {
            const std::size_t distance = 1 + (step - all_updates) / size;
            replicas.merge((site + distance) % size, replicas.save(site));
          }
        }
      });
    }
  }
}

/// Runs random histories in which stale states are merged and used as backups, after which the
/// replicas synchronize and make one more round of concurrent updates. `type.random(random)` must
/// return a random update.
template <class Type>
void run_random_histories(std::size_t runs) {
  for (std::size_t run = 0; run < runs; ++run) {
    grading::Random random(seed_of_run(run, runs), "replicas");
    RandomIds ids(random);
    Replicas<Type> replicas({ids.next(), ids.next(), ids.next()});
    Type type;

    const std::size_t steps = 5 + run / 4;  // short runs come first, as they are easier to read
    shrink_on_failure(replicas, [&] {
      for (std::size_t step = 0; step < steps; ++step) {
        const std::size_t site = random.below(3);
        // Of 100 steps, 45 are updates, 20 send a state, 31 merge one, and 4 are crashes.
        const std::uint64_t what = random.below(100);
        if (what < 45) {
          replicas.update(site, type.random(random));
        } else if (what < 65 || replicas.states() == 0) {
          replicas.save(site);
        } else if (what < 96) {
          replicas.merge(site, random.below(replicas.states()));
        } else {
          replicas.restore(site, random.below(replicas.states()), ids.next());
        }
      }

      replicas.exchange();
      for (const std::size_t site : {ann, bob, cem}) replicas.update(site, type.random(random));
      replicas.exchange();
    });
  }
}

/// Runs histories whose length, staleness and rate of crashes vary on a logarithmic scale, and
/// predicts the result of every merge. Given a few `updates`, we draw only from those, so that
/// nearly all of them conflict.
template <class Type>
void run_drawn_histories(std::size_t runs,
                         const std::vector<typename Type::Operation>& updates = {}) {
  using grading::log_uniform;
  for (std::size_t run = 0; run < runs; ++run) {
    grading::Random random(mix(grading::seed()) + run, "drawn history");
    RandomIds ids(random);
    Replicas<Type> replicas({ids.next(), ids.next(), ids.next()});
    Type type;

    const std::uint64_t crash_interval = log_uniform(random, 63);
    shrink_on_failure(replicas, [&] {
      for (std::uint64_t left = 2 + log_uniform(random, 100); left > 0; --left) {
        const std::size_t writer = random.below(3);
        replicas.update(writer,
                        updates.empty() ? type.random(random) : grading::one_of(random, updates));
        const std::size_t latest = replicas.save(writer);

        // Recent states are much more likely than old ones.
        const auto draw_state = [&] { return latest + 1 - log_uniform(random, latest + 1); };
        if (grading::one_in(random, crash_interval)) {
          replicas.restore(writer, grading::one_in(random, 8) ? draw_state() : latest, ids.next());
        }

        for (std::uint64_t merges = random.below(3); merges > 0; --merges) {
          const std::size_t reader = random.below(3);
          replicas.merge(reader, draw_state());
          replicas.expect_surviving_updates(reader);
        }
      }

      replicas.exchange();
    });
  }
}

/// Repeatedly lets the sites diverge from a common state and then merge. Each of `updates` must
/// supersede the site's earlier ones, which allows us to predict the result from each site's last
/// update.
template <class Type>
void run_final_updates(const std::vector<typename Type::Operation>& updates) {
  constexpr std::size_t runs = 100;
  for (std::size_t run = 0; run < runs; ++run) {
    grading::Random random(seed_of_run(run, runs), "last words");
    Replicas<Type> replicas({random.next(), random.next(), random.next()});
    typename Replicas<Type>::Value value;

    shrink_on_failure(replicas, [&] {
      for (int round = 0; round < 3; ++round) {
        std::vector<typename Type::Operation> last;
        for (const std::size_t site : {ann, bob, cem}) {
          for (std::uint64_t left = random.below(4); left > 0; --left) {
            const auto& update = updates[random.below(updates.size())];
            replicas.update(site, update);
            if (left == 1) last.push_back(update);
          }
        }

        if (last.empty()) continue;
        value = Type::allowed_values(value, last).front();
        replicas.exchange();
        replicas.expect(value);
      }
    });
  }
}

}  // namespace octet::crdt::model
