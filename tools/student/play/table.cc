#include "tools/student/play/table.h"

#include <fmt/format.h>

#include <utility>

#include "runtime/model_checker/counterexample.h"
#include "viewer/roles.h"

namespace octet::play {
namespace {

using Json = nlohmann::json;
using EntryKind = trace::Event::Kind;

void erase_fields(nlohmann::ordered_json& value, const std::vector<std::string>& names) {
  if (!value.is_structured()) return;
  for (const std::string& name : names) {
    if (value.contains(name)) value.erase(name);
  }
  for (nlohmann::ordered_json& inner : value) erase_fields(inner, names);
}

Json role_of(NodeId node, const std::string& view) {
  const auto spans = view::role_spans({.events = {{.node = node, .state = view}}});
  if (spans.empty()) return nullptr;

  const view::RoleSpan& span = spans.front();
  return {{"name", span.role}, {"term", span.term}, {"color", view::color_of_role(span.role)}};
}

}  // namespace

Table::Table(Game& game, std::vector<std::string> hidden_fields)
    : game_(game), hidden_fields_(std::move(hidden_fields)) {
  const std::vector<NodeId>& nodes = game.catalog().model.nodes;
  for (Id index = 0; index < nodes.size(); ++index) {
    const AnyNode* const node = game.decoder(index);
    json_["nodes"].push_back(
        {{"id", nodes[index].value}, {"class_name", node == nullptr ? "" : node->class_name()}});
  }
}

std::string Table::shown(const std::string& json, const std::string& type) const {
  if (hidden_fields_.empty() || json.empty()) return json;
  auto value = nlohmann::ordered_json::parse(json);
  std::vector<std::string> names = hidden_fields_;
  for (std::string& name : names) {
    if (name.starts_with(type + ".")) name.erase(0, type.size() + 1);
  }
  erase_fields(value, names);
  return value.dump();
}

Json Table::payload_of(const Move& move) const {
  const trace::Event entry = entry_of(move.event, game_.decoder(move.index));
  return {{"name", entry.name}, {"content", shown(entry.json, entry.name)}};
}

std::size_t Table::add_host(Id id) {
  const model_checker::Host& host = game_.host(id);
  const std::string view = shown(game_.view_of(id));
  Json card = {{"is_up", host.is_up()},
               {"view", view},
               {"role", role_of(game_.model().nodes[host.index], view)}};

  for (const Move& move : game_.moves_of(id)) {
    card["moves"].push_back({{"name", move.name}, {"payload", payload_of(move)}});
  }
  json_["hosts"].push_back(std::move(card));
  return host_count_++;
}

Json Table::take() {
  return std::exchange(json_, Json::object());
}

void Table::add_message(Id id) {
  if (json_["messages"].contains(std::to_string(id))) return;
  const Move move = game_.delivery_of(id);
  const auto fault = [&](EntryKind kind) {
    return add_entry({.kind = kind, .node = move.event.from, .peer = move.event.node});
  };

  const Json message = {{"to", move.index},
                        {"from", move.event.from.value},
                        {"name", move.name.substr(move.name.find('.'))},
                        {"payload", payload_of(move)},
                        {"lose", fault(EntryKind::lose)},
                        {"duplicate", fault(EntryKind::duplicate)}};
  json_["messages"][std::to_string(id)] = message;
}

std::size_t Table::add_entry(trace::Event entry, Id message) {
  entry.json = shown(entry.json, entry.name);
  Json fields = {{"kind", name_of(entry.kind)}, {"node", entry.node.value},
                 {"peer", entry.peer.value},    {"name", entry.name},
                 {"content", entry.json},       {"text", entry.text},
                 {"printed", entry.printed}};

  if (message != none) fields["message"] = message;
  const auto [known, is_new] = entries_.try_emplace(to_text(fields), entries_.size());
  if (is_new) json_["entries"].push_back(std::move(fields));
  return known->second;
}

void Table::add_row(std::size_t from, const Move& move, std::string_view suffix, const Step& step,
                    std::size_t to) {
  for (const Id message : step.sent()) add_message(message);

  Json row = {{"host", to}, {"crash_points", Json::array()}, {"has_drawn", step.has_drawn}};
  for (const auto& [entry, message] : step.lines)
    row["entries"].push_back(add_entry(entry, message));
  for (const auto& [effects, line] : step.cuts) {
    row["crash_points"].push_back({{"effects", effects}, {"next", line}});
  }

  const std::string name = move.message == none ? move.name : std::to_string(move.message);
  json_["rows"][fmt::format("{} {}{}", from, name, suffix)] = std::move(row);
}

std::string to_text(const Json& table) {
  return table.dump(/*indent=*/-1, ' ', /*ensure_ascii=*/false, Json::error_handler_t::replace);
}

}  // namespace octet::play
