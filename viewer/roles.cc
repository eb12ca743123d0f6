#include "viewer/roles.h"

#include <fmt/format.h>

#include <map>
#include <nlohmann/json.hpp>

#include "runtime/text/untrusted_text.h"

namespace octet::view {
namespace {

using nlohmann::json;

/// Returns JSON null unless `value` is an object with this field.
const json& field_of(const json& value, const std::string& name) {
  static const json none;
  return value.contains(name) ? value.at(name) : none;
}

/// Returns the object within a view that describes the node's role.
const json& status_in(const json& view, NodeId id) {
  for (const char* const name : {"status", "log"}) {
    if (view.contains(name) && view.at(name).contains("role")) return view.at(name);
  }
  const std::string key = std::to_string(id.value);
  return field_of(view, "members").contains(key) ? view.at("members").at(key) : view;
}

std::string role_in(const json& status, NodeId id) {
  constexpr std::size_t max_bytes = 20;
  const auto word = [&](const char* name) {
    return printable_line(status.at(name).get<std::string>().substr(0, max_bytes));
  };

  if (field_of(status, "is_recovering") == true) return "recovering";
  if (field_of(status, "role").is_string()) return word("role");
  const json state = field_of(status, "status");
  if (state.is_string() && state != "normal") return word("status");

  const auto is_self = [&](const char* name) {
    return status.at(name) == true || status.at(name) == id.value;
  };
  for (const char* const name : {"leader", "leads", "is_leader"}) {
    if (!field_of(status, name).is_null()) return is_self(name) ? "leader" : "follower";
  }
  for (const char* const name : {"primary", "is_primary"}) {
    if (!field_of(status, name).is_null()) return is_self(name) ? "primary" : "backup";
  }
  return state.is_string() ? word("status") : "";
}

std::string term_in(const json& status) {
  for (const char* const name : {"term", "view", "epoch", "round", "promised", "incarnation"}) {
    if (field_of(status, name).is_number()) return fmt::format("{} {}", name, status[name].dump());
  }
  return {};
}

/// Returns the id that a node uses in the protocol. A twin shares another node's id, which its
/// start event records as the peer.
NodeId identity(const trace::Event& first) {
  const bool is_twin = first.kind == trace::Event::Kind::start && first.peer != NodeId();
  return is_twin ? first.peer : first.node;
}

}  // namespace

std::vector<RoleSpan> role_spans(const trace::Trace& trace) {
  using Kind = trace::Event::Kind;
  std::vector<RoleSpan> all;
  std::map<NodeId, std::size_t> open;  // positions in `all`
  std::map<NodeId, NodeId> ids;

  std::uint64_t number = 0;
  for (const trace::Event& event : trace.events) {
    RoleSpan span{.node = event.node, .from = ++number, .to = trace.events.size() + 1};
    if (event.kind != Kind::crash && event.kind != Kind::fail) {
      if (event.state.empty()) continue;
      const NodeId id = ids.emplace(event.node, identity(event)).first->second;
      const json view = json::parse(event.state, nullptr, /*allow_exceptions=*/false);
      span.role = role_in(status_in(view, id), id);
      span.term = term_in(status_in(view, id));
    }

    // A change of role or term ends the node's previous span.
    if (const auto last = open.find(event.node); last != open.end()) {
      if (all[last->second].text() == span.text()) continue;
      all[last->second].to = number;
    }
    open[event.node] = all.size();
    all.push_back(span);
  }

  std::erase_if(all, [](const RoleSpan& span) { return span.text().empty(); });
  return all;
}

std::string_view color_of_role(std::string_view role) {
  static const std::map<std::string_view, std::string_view> known = {
      {"leader", "green"}, {"primary", "green"}, {"candidate", "orange"}, {"follower", "line"},
      {"backup", "line"},  {"normal", "line"},   {"alive", "line"},       {"", "line"}};
  return known.contains(role) ? known.at(role) : "purple";
}

}  // namespace octet::view
