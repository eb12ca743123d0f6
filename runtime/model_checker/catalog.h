#pragma once

#include <any>
#include <deque>
#include <memory>
#include <string>
#include <vector>

#include "runtime/model_checker/ids.h"
#include "runtime/model_checker/model.h"
#include "runtime/model_checker/state.h"
#include "runtime/type_erasure/any_node.h"

namespace octet::model_checker {

/// A message in flight.
struct Message {
  Id sender = 0;    // index in Model::nodes
  Id receiver = 0;  // index in Model::nodes
  Id bytes = 0;
};

/// A record on disk, tagged with its owner (see Effects::Persist).
struct Record {
  Id owner = 0;
  Id bytes = 0;
};

/// A call or a result of one of Model::clients, along with everything before it.
struct History {
  Id before = none;
  Id client = 0;  // index in Model::nodes
  Id bytes = 0;
  bool is_result = false;
};

/// Stores one node object per distinct state(). Because many search states share each object,
/// handlers must run on copies. Exceptions from the node's class are converted to Breakdown.
class NodeStates {
 public:
  explicit NodeStates(const sim::Leniency& allows) : allows_(allows) {}

  /// `index` refers to Model::nodes. Throws Breakdown if the node compares unequal to a copy of
  /// itself or to a known node with the same state().
  Id id_of(Id index, std::unique_ptr<AnyNode> node);

  const AnyNode& operator[](Id id) const { return *known_[id].node; }

  /// Returns the node's view(), which is cached after the first call.
  const std::any& view(Id id);

 private:
  struct Known {
    std::unique_ptr<AnyNode> node;
    std::any view = {};
  };

  sim::Leniency allows_;
  Interner states_;
  std::deque<Known> known_;
};

/// Interning tables for all values encountered during one search.
struct Catalog {
  explicit Catalog(const Model& checked);

  /// Returns the node's index in Model::nodes, or `none` if the model has no such node.
  Id index_of(NodeId node) const;

  const Bytes& record(Id id) const { return bytes[records[id].bytes]; }

  const Model& model;
  std::vector<std::vector<Id>> inputs;  // the model's inputs, by node index
  Interner bytes;                       // messages, timers, inputs, records, outputs
  IdTable<Record> records;
  IdTable<Message> messages;
  IdTable<Event> events;
  IdTable<Host> hosts;
  IdTable<History> histories;
  NodeStates nodes{model.allows};
  std::vector<std::unique_ptr<AnyNode>> prototypes;  // unstarted, by node index, made on demand

  /// Per-host cache of the values that Snapshot has decoded.
  struct Decoded {
    std::any records;
    std::any outputs;
  };
  std::deque<Decoded> decoded;
};

}  // namespace octet::model_checker
