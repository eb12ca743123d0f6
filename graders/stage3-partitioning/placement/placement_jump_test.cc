#include <fmt/format.h>

#include <cstdint>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage3-partitioning/placement/placement_shares.h"

namespace octet::grading::placing {
namespace {

using placement::AnyJumpPlacement;
using placement::jump_bucket;

std::uint32_t checked_bucket(std::uint64_t hash, std::uint32_t buckets) {
  const std::uint32_t bucket = jump_bucket(hash, buckets);
  if (bucket < buckets) return bucket;
  fail(fmt::format("jump_bucket({:#x}, {}) must be below {}, but it is {}", hash, buckets, buckets,
                   bucket) +
       cite("3a.2"));
}

std::vector<std::uint64_t> random_hashes(const char* stream, int count, std::uint64_t bits) {
  Random random(seed(), stream);
  std::vector<std::uint64_t> hashes;
  for (int i = 0; i < count; ++i) hashes.push_back(random.next() & bits);
  return hashes;
}

std::vector<std::uint32_t> buckets_of(const std::vector<std::uint64_t>& hashes,
                                      std::uint32_t buckets) {
  std::vector<std::uint32_t> found(hashes.size());
  for (std::size_t i = 0; i < hashes.size(); ++i) found[i] = checked_bucket(hashes[i], buckets);
  return found;
}

/// Returns each bucket's load relative to a fair share, using random hashes masked with `bits`.
std::vector<double> shares_of_buckets(std::uint32_t buckets, int hashes, std::uint64_t bits) {
  std::vector<double> shares(buckets);
  for (const std::uint32_t bucket : buckets_of(random_hashes("hashes", hashes, bits), buckets)) {
    shares[bucket] += 1.0 * buckets / hashes;
  }
  return shares;
}

void expect_bucket_to_stay_or_be_new(std::uint64_t hash, std::uint32_t few, std::uint32_t more) {
  const std::uint32_t before = checked_bucket(hash, few);
  const std::uint32_t now = checked_bucket(hash, more);
  if (now == before || now >= few) return;
  fail(fmt::format("when buckets are added, a hash may move only to a new one, but {:#x} moves "
                   "from bucket {} of {} to bucket {} of {}",
                   hash, before, few, now, more) +
       cite("3a.8"));
}

void expect_lower_bits_to_count() {
  for (const std::uint64_t hash : random_hashes("lower bits", 100, UINT64_MAX)) {
    if (jump_bucket(hash, UINT32_MAX) != jump_bucket(hash ^ 0x7fff'ffff, UINT32_MAX)) return;
  }
  fail(
      "all 64 bits of a hash must count, but 100 hashes keep their buckets when their lower bits "
      "change" +
      cite("3a.8"));
}

GRADED_TEST(Jump, BucketsAreEven, 2,
            "every hash maps to a bucket, and the buckets get nearly equal shares" +
                cite("3a.2", "3a.3")) {
  for (const std::uint64_t hash : {std::uint64_t{0}, std::uint64_t{1}, UINT64_MAX}) {
    EXPECT_EQ(jump_bucket(hash, 1), 0)
        << "with a single bucket, every hash must map to bucket 0" << cite("3a.8");
  }

  // Chance of a false alarm per bucket (placement_shares.h defines B): B(20000, 0.1, 0.085) = 5e-12
  // and B(20000, 0.1, 0.115) = 4e-11 for the 44 checks with up to ten buckets;
  // B(20000, 0.01, 0.005) = 4e-14 and B(20000, 0.01, 0.016) = 5e-14 for the 200 with a hundred.
  for (const std::uint32_t buckets : {2, 3, 7, 10, 100}) {
    // The limits for up to ten buckets are those of 3a.3. With a hundred, each bucket gets so few
    // hashes that chance alone causes larger deviations.
    const double low = buckets <= 10 ? 0.85 : 0.5;
    const double high = buckets <= 10 ? 1.15 : 1.6;

    for (const std::uint64_t bits : {UINT64_MAX, 0xffff'ffff'0000'0000}) {
      for (const double share : shares_of_buckets(buckets, 20'000, bits)) {
        if (share > low && share < high) continue;
        fail(fmt::format("{} buckets must get nearly equal shares, but one gets {:.2f} times its "
                         "fair share of 20000 random hashes{}",
                         buckets, share,
                         bits == UINT64_MAX ? "" : " that differ only in their upper 32 bits") +
             cite("3a.3"));
      }
    }
  }
}

/// Checks that each of ten buckets gives about the same number of hashes to an eleventh.
void expect_every_bucket_to_give_a_share() {
  std::vector<double> from(10);  // what each bucket gives, relative to a fair share
  const std::vector<std::uint64_t> hashes = random_hashes("shares", 40'000, UINT64_MAX);
  const std::vector<std::uint32_t> before = buckets_of(hashes, 10);
  const std::vector<std::uint32_t> after = buckets_of(hashes, 11);
  for (std::size_t i = 0; i < hashes.size(); ++i) {
    if (after[i] != before[i]) from[before[i]] += 110.0 / 40'000;
  }

  // We expect 1/110 of all hashes to leave each old bucket. The chance of a false alarm is
  // B(40000, 1 / 110, 0.6 / 110) = 2e-15 at the lower limit and
  // B(40000, 1 / 110, 1.5 / 110) = 8e-18 at the upper.
  constexpr double min_share = 0.6;
  constexpr double max_share = 1.5;
  for (std::size_t bucket = 0; bucket < from.size(); ++bucket) {
    if (from[bucket] > min_share && from[bucket] < max_share) continue;
    fail(fmt::format("each of 10 buckets must give 1/11 of its hashes to a new one, but bucket {} "
                     "gives {:.2f} times that",
                     bucket, from[bucket]) +
         cite("3a.8"));
  }
}

GRADED_TEST(Jump, MinimalMovement, 5,
            "a new bucket takes its share from all the others, and no other hash moves" +
                cite("3a.8")) {
  Random random(seed(), "growth");
  for (int i = 0; i < 300; ++i) {
    const std::uint64_t hash = i < 64 ? std::uint64_t{1} << i : random.next();
    for (std::uint32_t buckets = 1; buckets < 60; ++buckets) {
      expect_bucket_to_stay_or_be_new(hash, buckets, buckets + 1);
    }
    expect_bucket_to_stay_or_be_new(hash, /*few=*/1'000, /*more=*/1'001);
    expect_bucket_to_stay_or_be_new(hash, /*few=*/10, /*more=*/1'000'000);
  }

  expect_every_bucket_to_give_a_share();
}

GRADED_TEST(Jump, AnyNumberOfBuckets, 1,
            "any number of buckets up to 2^32 - 1 works" + cite("3a.2", "3a.8")) {
  Random random(seed(), "many");
  const std::uint32_t half = std::uint32_t{1} << 31;
  int in_upper_half = 0;
  int odd = 0;
  for (int i = 0; i < 4'000; ++i) {
    const std::uint64_t hash = random.next();
    const std::uint32_t counts[] = {1'000, 1U << 16, 1U << 24,  half - 1,
                                    half,  half + 1, UINT32_MAX};
    for (std::size_t more = 1; more < std::size(counts); ++more) {
      expect_bucket_to_stay_or_be_new(hash, counts[more - 1], counts[more]);
    }
    const std::uint32_t bucket = checked_bucket(hash, UINT32_MAX);
    in_upper_half += bucket >= half ? 1 : 0;
    odd += bucket % 2 == 1 ? 1 : 0;
  }

  // Chance of a false alarm (placement_shares.h): B(4000, 0.5, 0.4) = 1e-35.
  constexpr int expected = 2'000;
  constexpr int max_deviation = 400;
  const auto is_half = [](int count) {
    return count >= expected - max_deviation && count <= expected + max_deviation;
  };
  if (!is_half(in_upper_half) || !is_half(odd)) {
    fail(fmt::format("with 2^32 - 1 buckets, about 2000 of 4000 random hashes must land in the "
                     "upper half and about 2000 in odd buckets, but the counts are {} and {}",
                     in_upper_half, odd) +
         cite("3a.3"));
  }

  for (const std::uint64_t hash : {std::uint64_t{0}, std::uint64_t{1}, UINT64_MAX}) {
    expect_bucket_to_stay_or_be_new(hash, 1, UINT32_MAX);
  }
}

GRADED_TEST(Jump, LowerBitsCount, 1,
            "the bucket also depends on the lower bits of the hash" + cite("3a.8")) {
  expect_lower_bits_to_count();
}

void expect_no_moves(const Owners& before, const Owners& now, const std::string& when) {
  for (const auto& [key, owner] : before) {
    if (now.at(key) == owner) continue;
    fail(fmt::format("no key may move when {}, but the key {} moves from {} to {}", when,
                     quote_key(key), to_text(owner), to_text(now.at(key))) +
         cite("3a.8"));
  }
}

void expect_refused(AnyJumpPlacement& placement, NodeId id, const std::vector<std::string>& keys,
                    const std::string& why) {
  const Owners before = owners_of(placement, keys);
  if (placement.remove(id)) {
    fail(
        fmt::format("remove({}) must return false because {}, but it returns true", id.value, why) +
        cite("3a.8"));
  }
  expect_no_moves(before, owners_of(placement, keys),
                  fmt::format("remove({}) returns false", id.value));
}

void add_and_remove_nodes(AnyJumpPlacement& placement, const std::vector<NodeId>& ids,
                          const std::vector<std::string>& keys) {
  EXPECT_EQ(placement.owner("a"), std::nullopt)
      << "a key has no owner before a node is added" << cite("3a.2");
  EXPECT_FALSE(placement.remove(ids[0]))
      << "remove() must return false if there is no node" << cite("3a.8");

  std::vector<Owners> with;  // with[n]: owners with the first n nodes
  with.emplace_back();
  for (const NodeId id : ids) {
    placement.add(id);
    with.push_back(owners_of(placement, keys));
    for (const auto& [key, owner] : with.back()) {
      const bool is_new = owner == id;
      if (is_new || (with.size() > 2 && owner == with[with.size() - 2].at(key))) continue;
      fail(fmt::format(
               "when {} is added, keys may move only to that node, but the key {} moves to {}",
               to_text(id), quote_key(key), to_text(owner)) +
           cite("3a.4"));
    }
  }

  for (std::size_t i = 0; i < ids.size(); ++i) {
    placement.add(ids[i]);
    expect_no_moves(with.back(), owners_of(placement, keys),
                    to_text(ids[i]) + " is added a second time");
    if (i + 1 == ids.size()) continue;
    expect_refused(placement, ids[i], keys, "it is not the last node");
  }
  expect_refused(placement, 7'777'777, keys, "there is no such node");

  for (std::size_t left = ids.size() - 1; left > 0; --left) {
    if (!placement.remove(ids[left]))
      fail("remove() must return true for the last node, but it returns false" + cite("3a.8"));
    expect_no_moves(with[left], owners_of(placement, keys), "the last node was added and removed");
  }

  EXPECT_TRUE(placement.remove(ids[0]))
      << "remove() must return true for the only node, which is the last one" << cite("3a.8");
  EXPECT_EQ(placement.owner("a"), std::nullopt)
      << "a key must have no owner after all nodes were removed" << cite("3a.2");

  for (const NodeId id : ids) placement.add(id);
  expect_no_moves(with.back(), owners_of(placement, keys),
                  "all nodes were removed and added in the same order");
}

GRADED_TEST(Jump, OnlyTheLastNodeGoes, 2,
            "only the last node can be removed, and its keys return to their previous owners" +
                cite("3a.4", "3a.8")) {
  with_every_hash([](HashKind hash, Random& random) {
    const std::vector<std::string> keys = edge_case_keys(random);
    for (const std::size_t size : sizes) {
      add_and_remove_nodes(*placement::make_jump(hash), random_ids(random, size), keys);
    }
  });
}

GRADED_TEST(Jump, NodesGetEvenShares, 1,
            "ten nodes get nearly equal shares of the keys" + cite("3a.3")) {
  Random random(seed(), "shares");
  const std::vector<NodeId> ids = random_ids(random, 10);
  const auto placement = placement::make_jump(HashKind::usual);
  for (const NodeId id : ids) placement->add(id);
  // Each node's share is too low by chance with probability B(20000, 0.1, 0.085) = 5e-12, and too
  // high with B(20000, 0.1, 0.115) = 4e-11 (placement_shares.h defines B).
  expect_shares(owners_of(*placement, user_keys(random, 20'000)), with_equal_weights(ids),
                score_tolerance);
}

GRADED_TEST(Jump, UsesTheGivenHash, 1,
            "JumpPlacement hashes keys with the function that it was given" + cite("3a.1")) {
  Random random(seed(), "shares");
  const std::vector<NodeId> ids = random_ids(random, 10);
  const auto constant = placement::make_jump(HashKind::always_0);
  for (const NodeId id : ids) constant->add(id);

  for (const auto& [key, owner] : owners_of(*constant, edge_case_keys(random))) {
    if (owner == constant->owner("")) continue;
    fail(fmt::format("with a constant hash all keys must have one owner, but the keys {} and {} do "
                     "not; use the given hash function",
                     quote_key(""), quote_key(key)) +
         cite("3a.1"));
  }
}

}  // namespace
}  // namespace octet::grading::placing
