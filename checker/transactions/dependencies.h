#pragma once

#include <optional>
#include <vector>

#include "checker/transactions/graph.h"
#include "checker/transactions/versions.h"

namespace octet::checker {

/// The cycles that a graph shows. Each scope includes those before it.
enum class Scope : std::uint8_t {
  writes,       // of write-write dependencies
  information,  // and of write-read dependencies
  snapshots,    // and of anti-dependencies, if no two are adjacent (Cerone and Gotsman 2016)
  serial,       // and of any anti-dependencies
  real_time,    // and of the order in real time
};

/// The dependencies that hold in every order of the versions, as a graph of linear size.
///
/// With snapshots, a transaction has two nodes: it reads at its start, and writes at its commit.
/// An anti-dependency leads from a start to a commit, and every other from a commit to a start.
/// In the other scopes, both are the same node.
class Dependencies {
 public:
  Dependencies(const Transactions& history, const Versions& versions, Scope scope);

  const Graph& graph() const { return graph_; }
  Graph::Node start(std::uint32_t transaction) const { return transaction * nodes_each_; }
  Graph::Node commit(std::uint32_t transaction) const { return start(transaction + 1) - 1; }
  Graph::Edge edge_of(const Dependency& dependency) const;

  void add(const Dependency& dependency) { add(edge_of(dependency), dependency); }
  void remove(std::uint32_t edge) { graph_.remove(edge); }

  /// The dependencies along a cycle of the graph.
  Cycle cycle_of(Graph::Path path) const;

 private:
  void add(Graph::Edge edge, const Dependency& reason);
  void add_chains(const VersionOrder& key);
  void add_open(const VersionOrder& key);
  void add_real_time(const Transactions& history);

  Scope scope_;
  std::uint32_t nodes_each_;
  Graph graph_;
  Graph::Node first_junction_ = 0;   // from here on, nodes only join edges and are no transactions
  std::vector<Dependency> reasons_;  // by edge
};

/// The dependency of `write` on `earlier`, the last version of a chain before it. The writer of
/// `earlier` may have read the key, and no other read may show the order. Then the dependency
/// begins at that read. It orders the transactions like two writes, but a proof calls it
/// read-write.
Dependency overwriting(const Version& earlier, StepId write);

/// The committed transactions, in the order of their returns.
std::vector<std::uint32_t> by_return(const Transactions& history);

}  // namespace octet::checker
