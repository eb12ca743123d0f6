#include "viewer/roles.h"

#include <fmt/format.h>

#include <map>
#include <nlohmann/json.hpp>

#include "runtime/text/untrusted_text.h"
#include "runtime/trace/json_text.h"

namespace octet::view {
namespace {

/// The fields of a JSON object, as text. A view can hold a long log, which we don't want to parse.
class Fields {
 public:
  /// Any other value has no fields.
  explicit Fields(std::string_view json) {
    if (json.starts_with('{')) items_ = trace::items_of(json);
  }

  /// Returns "" if the field is missing.
  std::string_view operator[](std::string_view name) const {
    for (const auto& [key, value] : items_) {
      if (key.size() == name.size() + 2 && key.substr(1).starts_with(name)) return value;
    }
    return {};
  }

 private:
  std::vector<trace::JsonItem> items_;
};

bool is_null(std::string_view json) {
  return json.empty() || json == "null";
}

bool is_string(std::string_view json) {
  return json.starts_with('"');
}

bool is_number(std::string_view json) {
  return json.find_first_of("-0123456789") == 0;
}

/// Turns a JSON string into a short label.
std::string word_in(std::string_view json) {
  constexpr std::size_t max_bytes = 20;
  const std::string text = json.contains('\\') ? nlohmann::json::parse(json).get<std::string>()
                                               : std::string(json.substr(1, json.size() - 2));
  return printable_line(text.substr(0, max_bytes));
}

/// Returns the object within a view that describes the node's role.
Fields status_in(std::string_view state, NodeId id) {
  Fields view(state);
  for (const std::string_view name : {"status", "log"}) {
    if (Fields inner(view[name]); !inner["role"].empty()) return inner;
  }

  const std::string_view own_entry = Fields(view["members"])[std::to_string(id.value)];
  if (!own_entry.empty()) return Fields(own_entry);
  return view;
}

std::string role_in(const Fields& status, NodeId id) {
  if (status["is_recovering"] == "true") return "recovering";
  if (is_string(status["role"])) return word_in(status["role"]);
  const std::string_view state = status["status"];
  if (is_string(state) && state != R"("normal")") return word_in(state);

  const auto is_self = [&](std::string_view json) {
    return json == "true" || json == std::to_string(id.value);
  };
  for (const std::string_view name : {"leader", "leads", "is_leader"}) {
    if (!is_null(status[name])) return is_self(status[name]) ? "leader" : "follower";
  }
  for (const std::string_view name : {"primary", "is_primary"}) {
    if (!is_null(status[name])) return is_self(status[name]) ? "primary" : "backup";
  }
  return is_string(state) ? word_in(state) : "";
}

std::string term_in(const Fields& status) {
  for (const char* const name : {"term", "view", "epoch", "round", "promised", "incarnation"}) {
    if (is_number(status[name])) return fmt::format("{} {}", name, status[name]);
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
      const Fields status = status_in(event.state, id);
      span.role = role_in(status, id);
      span.term = term_in(status);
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
