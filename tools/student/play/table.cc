#include "tools/student/play/table.h"

#include <fmt/format.h>

#include <utility>

#include "runtime/model_checker/counterexample.h"
#include "runtime/model_checker/handler.h"
#include "runtime/trace/text.h"
#include "tools/shared/view/picture/label.h"
#include "tools/shared/view/roles.h"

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
  return {spans[0].role, spans[0].text(), view::color_of_role(spans[0].role)};
}

}  // namespace

Table::Table(Game& game, std::vector<std::string> hidden_fields)
    : game_(game), hidden_fields_(std::move(hidden_fields)) {
  const std::vector<NodeId>& nodes = game.catalog().model.nodes;
  for (Id index = 0; index < nodes.size(); ++index) {
    const AnyNode* const node = game.decoder(index);
    json_["nodes"].push_back({nodes[index].value, node == nullptr ? "" : node->class_name()});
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

std::string Table::to_string(trace::Event entry) const {
  entry.json = shown(entry.json, entry.name);
  return view::full_name(entry);
}

std::size_t Table::add_host(Id id) {
  model_checker::Catalog& catalog = game_.catalog();
  const model_checker::Host& host = game_.host(id);
  const AnyNode* const decoder = game_.decoder(host.index);
  const std::string view = game_.view_of(id);
  Json card = {{"is_up", host.is_up()},
               {"view", shown(view)},
               {"role", role_of(catalog.model.nodes[host.index], shown(view))},
               {"told", Json::array()}};

  for (const Id output : host.outputs) {
    const Shown told = model_checker::show(decoder, List::output, catalog.bytes[output]);
    card["told"].push_back(to_string({.name = told.name, .json = told.json}));
  }
  for (const Move& move : game_.moves_of(id)) {
    card["moves"].push_back({move.name, to_string(entry_of(move.event, decoder))});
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
  const auto fault = [&](EntryKind kind, const char* text) {
    return add_entry(
        {.kind = kind, .node = move.event.from, .peer = move.event.node, .text = text});
  };

  const Json message = {{"to", move.index},
                        {"from", move.event.from.value},
                        {"name", move.name.substr(move.name.find('.'))},
                        {"text", to_string(entry_of(move.event, game_.decoder(move.index)))},
                        {"lose", fault(EntryKind::lose, "you lose it")},
                        {"duplicate", fault(EntryKind::duplicate, "")}};
  json_["messages"][std::to_string(id)] = message;
}

std::size_t Table::add_entry(trace::Event entry, Id message) {
  entry.json = shown(entry.json, entry.name);
  Json fields = {{"kind", name_of(entry.kind)},
                 {"node", entry.node.value},
                 {"peer", entry.peer.value},
                 {"name", entry.name},
                 {"content", entry.json},
                 {"text", entry.text},
                 {"printed", entry.printed},
                 {"words", trace::actor_of(entry) + ' ' + trace::to_sentence(entry)},
                 {"label", view::label_in_page(entry)}};

  if (message != none) fields["message"] = message;
  const auto [known, is_new] = entries_.try_emplace(to_text(fields), entries_.size());
  if (is_new) json_["entries"].push_back(std::move(fields));
  return known->second;
}

void Table::add_row(std::size_t from, const Move& move, std::string_view suffix, const Step& step,
                    std::size_t to) {
  Json entries = Json::array();
  Json cuts = Json::array();
  for (const Id message : step.sent()) add_message(message);
  for (const auto& [entry, message] : step.lines) entries.push_back(add_entry(entry, message));
  for (const auto& [effects, line] : step.cuts) cuts.push_back({effects, line});
  const std::string name = move.message == none ? move.name : std::to_string(move.message);
  json_["rows"][fmt::format("{} {}{}", from, name, suffix)] = {to, entries, cuts, +step.has_drawn};
}

std::string to_text(const Json& table) {
  return table.dump(/*indent=*/-1, ' ', /*ensure_ascii=*/false, Json::error_handler_t::replace);
}

}  // namespace octet::play
