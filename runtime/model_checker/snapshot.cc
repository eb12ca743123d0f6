#include "runtime/model_checker/snapshot.h"

#include "runtime/check.h"
#include "runtime/model_checker/catalogue.h"
#include "runtime/model_checker/state.h"

namespace octet::model_checker {
namespace {

Id host_id(const Catalogue& catalogue, const State& state, NodeId node) {
  const Id index = catalogue.index_of(node);
  OCTET_CHECK(index != none, "a check asks for nodes of its model");
  return state.host(index);
}

const Host& host_of(const Catalogue& catalogue, const State& state, NodeId node) {
  return catalogue.hosts[host_id(catalogue, state, node)];
}

}  // namespace

std::span<const NodeId> Snapshot::nodes() const {
  return catalogue_.model.nodes;
}

bool Snapshot::is_up(NodeId node) const {
  return host_of(catalogue_, state_, node).is_up();
}

std::vector<InFlight> Snapshot::messages() const {
  std::vector<InFlight> all;
  for (const Id id : state_.messages()) {
    const Message& message = catalogue_.messages[id];
    all.push_back({.from = nodes()[message.sender],
                   .to = nodes()[message.receiver],
                   .bytes = catalogue_.bytes[message.bytes]});
  }
  return all;
}

const std::any& Snapshot::any_view(NodeId node) const {
  return catalogue_.nodes.view(host_of(catalogue_, state_, node).node);
}

std::vector<std::string_view> Snapshot::encoded(NodeId node, Field field) const {
  const Host& host = host_of(catalogue_, state_, node);
  std::vector<std::string_view> all;
  if (field == Field::records) {
    for (const Id id : host.records) all.push_back(catalogue_.record(id));
  } else {
    for (const Id id : host.outputs) all.push_back(catalogue_.bytes[id]);
  }
  return all;
}

std::any& Snapshot::cache(NodeId node, Field field) const {
  const Id host = host_id(catalogue_, state_, node);
  if (host >= catalogue_.decoded.size()) catalogue_.decoded.resize(host + 1);
  Catalogue::Decoded& decoded = catalogue_.decoded[host];
  return field == Field::outputs ? decoded.outputs : decoded.records;
}

}  // namespace octet::model_checker
