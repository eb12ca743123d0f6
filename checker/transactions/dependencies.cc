#include "checker/transactions/dependencies.h"

#include <algorithm>

namespace octet::checker {

using enum Dependency::Kind;

namespace {

/// Returns true if the dependency starts at the read of a read-modify-write (see overwriting()).
bool begins_at_read(const Dependency& dependency) {
  return dependency.witness == dependency.from;
}

}  // namespace

Dependencies::Dependencies(const Transactions& history, const Versions& versions, Scope scope)
    : scope_(scope), nodes_each_(scope == Scope::snapshots ? 2 : 1) {
  graph_.add_nodes(history.size() * nodes_each_);
  first_junction_ = graph_.node_count();

  for (std::uint32_t i = 0; scope == Scope::snapshots && i < history.size(); ++i) {
    add({.from = start(i), .to = commit(i), .length = 0}, {});
  }

  for (const VersionOrder& key : versions.keys) {
    add_chains(key);
    add_open(key);
  }
  if (scope == Scope::real_time) add_real_time(history);
}

Graph::Edge Dependencies::edge_of(const Dependency& dependency) const {
  const std::uint32_t from = dependency.from.transaction;
  const std::uint32_t to = dependency.to.transaction;
  if (dependency.kind == read_write) return {start(from), commit(to)};
  return {commit(from), start(to)};
}

Cycle Dependencies::cycle_of(Graph::Path path) const {
  // Start at a transaction, so that every edge out of a junction extends an earlier dependency.
  const auto leaves_transaction = [&](std::uint32_t edge) {
    return graph_.edges()[edge].from < first_junction_;
  };
  std::ranges::rotate(path, std::ranges::find_if(path, leaves_transaction));

  Cycle cycle;
  for (const std::uint32_t edge : path) {
    if (!leaves_transaction(edge)) {
      cycle.back().to = reasons_[edge].to;
    } else if (graph_.edges()[edge].length > 0) {
      cycle.push_back(reasons_[edge]);
      if (begins_at_read(cycle.back())) cycle.back().kind = read_write;
    }
  }

  const auto source = [](const Dependency& dependency) { return dependency.from.transaction; };
  std::ranges::rotate(cycle, std::ranges::min_element(cycle, {}, source));
  return cycle;
}

void Dependencies::add(Graph::Edge edge, const Dependency& reason) {
  graph_.add(edge);
  reasons_.push_back(reason);
}

void Dependencies::add_chains(const VersionOrder& key) {
  const auto add_from = [&](Scope scope, const Dependency& dependency) {
    if (scope_ >= scope && dependency.from.transaction != dependency.to.transaction) {
      add(dependency);
    }
  };

  for (const Version& version : key.versions) {
    for (const StepId read : version.readers) {
      if (version.write) add_from(Scope::information, {write_read, *version.write, read});
    }
    if (version.next == 0) continue;

    const Version& next = key.versions[version.next];
    for (const StepId read : version.readers) {
      add_from(Scope::snapshots, {read_write, read, *next.write});
    }

    // For a read-modify-write, the write-read edge already implies this order.
    const bool is_update = next.witness->transaction == next.write->transaction &&
                           std::ranges::contains(version.readers, *next.witness);
    if (!version.write || is_update) continue;
    add_from(Scope::writes, {write_write, *version.write, *next.write, next.witness});
  }
}

/// Orders the readers of the last known version before all open chains (versions.h). We connect
/// them through an auxiliary *junction* node, which avoids needing an edge from every reader to
/// every chain.
void Dependencies::add_open(const VersionOrder& key) {
  if (key.open.empty()) return;
  const Version& last = key.versions[key.known.last];
  const Graph::Node junction = graph_.add_nodes(1);

  for (const StepId read : last.readers) {
    if (scope_ >= Scope::snapshots) add({start(read.transaction), junction}, {read_write, read});
  }

  for (const Chain& chain : key.open) {
    const StepId write = *key.versions[chain.first].write;
    add({.from = junction, .to = commit(write.transaction), .length = 0}, {.to = write});
    if (!last.write) continue;
    const Dependency dependency = overwriting(last, write);
    if (scope_ >= Scope::snapshots || !begins_at_read(dependency)) add(dependency);
  }
}

/// Encodes real-time order with linearly many edges. Each return becomes a junction that points to
/// the next return and to the transactions called in between.
void Dependencies::add_real_time(const Transactions& history) {
  const std::vector<std::uint32_t> returns = by_return(history);
  const Graph::Node first = graph_.add_nodes(returns.size());
  for (std::uint32_t i = 0; i < returns.size(); ++i) {
    add({commit(returns[i]), first + i}, {real_time, {returns[i]}});
    if (i > 0) add({.from = first + i - 1, .to = first + i, .length = 0}, {});
  }

  for (std::uint32_t i = 0; i < history.size(); ++i) {
    const auto is_before = [&](std::uint32_t other) {
      return history[other].returned < history[i].called;
    };
    const auto count = static_cast<Graph::Node>(std::ranges::partition_point(returns, is_before) -
                                                returns.begin());
    if (count > 0) add({.from = first + count - 1, .to = start(i), .length = 0}, {.to = {i}});
  }
}

Dependency overwriting(const Version& earlier, StepId write) {
  const bool is_update =
      earlier.witness && earlier.witness->transaction == earlier.write->transaction;
  return {write_write, is_update ? *earlier.witness : *earlier.write, write, earlier.witness};
}

std::vector<std::uint32_t> by_return(const Transactions& history) {
  std::vector<std::uint32_t> all;
  for (std::uint32_t i = 0; i < history.size(); ++i) {
    if (history[i].outcome == Transaction::Outcome::committed) all.push_back(i);
  }
  std::ranges::stable_sort(all, {}, [&](std::uint32_t i) { return history[i].returned; });
  return all;
}

}  // namespace octet::checker
