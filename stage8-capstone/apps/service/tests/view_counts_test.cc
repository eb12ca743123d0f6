#include "stage8-capstone/apps/service/stages/7-crdts/view_counts.h"

#include <gtest/gtest.h>

#include <map>

#include "runtime/codec/bytes.h"

namespace octet::service::app {
namespace {

/// The design that lesson 7a allows: the set of all increments, each with a unique name.
class SetOfIncrements final : public crdt::AnyGCounter {
 public:
  explicit SetOfIncrements(crdt::ReplicaId replica) : replica_(replica) {}

  void increment(std::uint64_t by) override { increments_[{replica_, ++last_number_}] = by; }
  Bytes state() const override { return encode(increments_); }

  void merge(const Bytes& state) override {
    Increments others;
    decode(state, others);
    increments_.merge(others);
  }

  std::uint64_t value() const override {
    std::uint64_t sum = 0;
    for (const auto& [name, amount] : increments_) sum += amount;
    return sum;
  }

 private:
  using Increments = std::map<std::pair<crdt::ReplicaId, std::uint64_t>, std::uint64_t>;

  crdt::ReplicaId replica_;
  std::uint64_t last_number_ = 0;
  Increments increments_;
};

ViewCounts make_counts(crdt::ReplicaId replica) {
  return {/*sections=*/1, [replica] { return std::make_unique<SetOfIncrements>(replica); }};
}

TEST(ViewCounts, AGrowingCounterConvergesWithStatesThatStaySmall) {
  constexpr std::uint64_t views_each = 2000;  // several generations
  ViewCounts first = make_counts(1);
  ViewCounts second = make_counts(2);

  // The replicas count separately, as in a long partition.
  for (std::uint64_t i = 0; i < views_each; ++i) {
    first.add(0, 1);
    second.add(0, 1);
  }

  constexpr int rounds = 20;
  for (int round = 0; round < rounds; ++round) {
    for (const CrdtState& state : first.next_round()) {
      EXPECT_LT(state.bytes.size(), 2 * ViewCounts::full_bytes);
      second.merge(*state.counter, state.bytes);
    }
  }
  EXPECT_EQ(second.views(0), 2 * views_each);
}

}  // namespace
}  // namespace octet::service::app
