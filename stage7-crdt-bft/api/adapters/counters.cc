#include "counters/g_counter.h"
#include "counters/last_writer_wins.h"
#include "counters/multi_value.h"
#include "counters/pn_counter.h"
#include "stage7-crdt-bft/api/adapters/replica.h"
#include "stage7-crdt-bft/api/solution.h"

namespace octet::crdt {
namespace {

class ErasedGCounter final : public ErasedReplica<AnyGCounter, GCounter> {
 public:
  using ErasedReplica::ErasedReplica;
  void increment(std::uint64_t by) override { replica_.increment(by); }
  std::uint64_t value() const override { return replica_.value(); }
};

class ErasedPnCounter final : public ErasedReplica<AnyPnCounter, PnCounter> {
 public:
  using ErasedReplica::ErasedReplica;
  void increment(std::uint64_t by) override { replica_.increment(by); }
  void decrement(std::uint64_t by) override { replica_.decrement(by); }
  std::int64_t value() const override { return replica_.value(); }
};

class ErasedLastWriterWins final : public ErasedReplica<AnyLastWriterWins, LastWriterWins> {
 public:
  using ErasedReplica::ErasedReplica;
  void write(const std::string& value, WallTime now) override { replica_.write(value, now); }
  std::string read() const override { return replica_.read(); }
};

class ErasedMultiValue final : public ErasedReplica<AnyMultiValue, MultiValue> {
 public:
  using ErasedReplica::ErasedReplica;
  void write(const std::string& value) override { replica_.write(value); }
  std::set<std::string> read() const override { return replica_.read(); }
};

}  // namespace

std::unique_ptr<AnyGCounter> make_g_counter(ReplicaId replica) {
  return std::make_unique<ErasedGCounter>(replica);
}

std::unique_ptr<AnyPnCounter> make_pn_counter(ReplicaId replica) {
  return std::make_unique<ErasedPnCounter>(replica);
}

std::unique_ptr<AnyLastWriterWins> make_last_writer_wins(ReplicaId replica) {
  return std::make_unique<ErasedLastWriterWins>(replica);
}

std::unique_ptr<AnyMultiValue> make_multi_value(ReplicaId replica) {
  return std::make_unique<ErasedMultiValue>(replica);
}

}  // namespace octet::crdt
