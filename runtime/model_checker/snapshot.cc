#include "runtime/model_checker/snapshot.h"

#include <algorithm>

#include "runtime/model_checker/catalog.h"
#include "runtime/model_checker/state.h"
#include "runtime/setup_error.h"
#include "runtime/type_erasure/mismatch.h"

namespace octet::model_checker {
namespace {

Id host_id(const Catalog& catalog, const State& state, NodeArgument node) {
  const Id index = catalog.index_of(node);
  if (index == none)
    throw SetupError("there is no node " + std::to_string(node.id.value) + " in this model",
                     node.site);
  return state.host(index);
}

const Host& host_of(const Catalog& catalog, const State& state, NodeArgument node) {
  return catalog.hosts[host_id(catalog, state, node)];
}

}  // namespace

void throw_node_is_down(NodeArgument node) {
  throw SetupError(
      "node " + std::to_string(node.id.value) + " is down and has no view, so ask is_up() first",
      node.site);
}

std::span<const NodeId> Snapshot::nodes() const {
  return catalog_.model.nodes;
}

bool Snapshot::is_up(NodeArgument node) const {
  return host_of(catalog_, state_, node).is_up();
}

std::vector<InFlight> Snapshot::messages() const {
  std::vector<InFlight> all;
  for (const Id id : state_.messages()) {
    const Message& message = catalog_.messages[id];
    all.push_back({.from = nodes()[message.sender],
                   .to = nodes()[message.receiver],
                   .bytes = catalog_.bytes[message.bytes]});
  }
  return all;
}

std::vector<ClientEvent> Snapshot::history() const {
  std::vector<ClientEvent> all;
  for (Id id = state_.history(); id != none; id = catalog_.histories[id].before) {
    const History& last = catalog_.histories[id];
    all.push_back({nodes()[last.client], last.is_result, catalog_.bytes[last.bytes]});
  }
  std::ranges::reverse(all);
  return all;
}

std::uint32_t Snapshot::history_key() const {
  return state_.history();
}

const void* Snapshot::find_view(NodeArgument node, const std::type_info& type,
                                const void* (*as_view)(const std::any&)) const {
  const Host& host = host_of(catalog_, state_, node);
  if (!host.is_up()) return nullptr;

  if (const void* const view = as_view(catalog_.nodes.view(host.node))) return view;
  throw SetupError(node_text(node, catalog_.nodes[host.node]) +
                       " has a view of another type than this " + name_of(type),
                   node.site);
}

std::vector<std::string_view> Snapshot::encoded(NodeArgument node, Field field) const {
  const Host& host = host_of(catalog_, state_, node);
  std::vector<std::string_view> all;
  if (field == Field::records) {
    for (const Id id : host.records) all.push_back(catalog_.record(id));
  } else {
    for (const Id id : host.outputs) all.push_back(catalog_.bytes[id]);
  }
  return all;
}

std::any& Snapshot::cache(NodeArgument node, Field field) const {
  const Id host = host_id(catalog_, state_, node);
  if (host >= catalog_.decoded.size()) catalog_.decoded.resize(host + 1);
  Catalog::Decoded& decoded = catalog_.decoded[host];
  return field == Field::outputs ? decoded.outputs : decoded.records;
}

}  // namespace octet::model_checker
