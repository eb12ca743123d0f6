#include "sets/add_wins_map.h"
#include "sets/add_wins_set.h"
#include "stage7-crdt-bft/api/adapters/replica.h"
#include "stage7-crdt-bft/api/solution.h"

namespace octet::crdt {
namespace {

class ErasedSet final : public ErasedReplica<AnySet, AddWinsSet> {
 public:
  using ErasedReplica::ErasedReplica;
  void add(const std::string& element) override { replica_.add(element); }
  void remove(const std::string& element) override { replica_.remove(element); }
  std::set<std::string> elements() const override { return replica_.elements(); }
};

class ErasedMap final : public ErasedReplica<AnyMap, AddWinsMap> {
 public:
  using ErasedReplica::ErasedReplica;
  void add(const std::string& key, const std::string& value) override { replica_.add(key, value); }
  void remove(const std::string& key, const std::string& value) override {
    replica_.remove(key, value);
  }
  void remove_key(const std::string& key) override { replica_.remove_key(key); }
  void write(const std::string& key, const std::string& value) override {
    replica_.write(key, value);
  }
  std::map<std::string, std::set<std::string>> contents() const override {
    return replica_.contents();
  }
};

}  // namespace

std::unique_ptr<AnySet> make_set(ReplicaId replica) {
  return std::make_unique<ErasedSet>(replica);
}

std::unique_ptr<AnyMap> make_map(ReplicaId replica) {
  return std::make_unique<ErasedMap>(replica);
}

}  // namespace octet::crdt
