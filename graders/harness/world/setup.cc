#include "graders/harness/world/setup.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "runtime/text/count_of.h"

namespace octet::grading {
namespace {

using Json = nlohmann::ordered_json;

/// Enough for every kind of node in a run. A large cluster adds nothing but different IDs.
constexpr std::size_t max_noted_nodes = 32;

std::vector<std::pair<const NodeMaker*, Bytes>> noted_nodes;

struct Setting {
  std::string name;
  std::string usual;                     // empty if the field has no meaningful default
  std::vector<std::string> values = {};  // several, if the nodes differ
};

std::string plain_text(const Json& value) {
  return value.is_string() ? value.get<std::string>() : value.dump();
}

/// Whether a nested struct's default is just a placeholder, such as a map without any slots.
bool is_placeholder(const Json& usual, const Json& actual) {
  if (!usual.is_object() || !actual.is_object()) return false;
  for (const auto& [name, field] : usual.items()) {
    if (field.is_array() && field.empty() && actual.value(name, field) != field) return true;
  }
  return false;
}

class UnusualSettings {
 public:
  explicit UnusualSettings(const std::vector<NodeId>& nodes) : nodes_(nodes) {}

  /// Compares two configurations field by field, including nested structs.
  void compare(const Json& actual, const Json& usual) {
    if (!actual.is_object() || !usual.is_object()) return;

    for (const auto& [name, value] : actual.items()) {
      if (!usual.contains(name)) continue;
      const std::size_t known = settings_.size();
      compare(value, usual[name]);
      if (is_placeholder(usual[name], value)) {
        for (std::size_t i = known; i < settings_.size(); ++i) settings_[i].usual.clear();
      }

      if (value.is_primitive() && value != usual[name] && !is_node(value, usual[name]))
        add(name, value, usual[name]);
    }
  }

  const std::vector<Setting>& all() const { return settings_; }

 private:
  /// A field for a node's ID has no meaningful default.
  bool is_node(const Json& value, const Json& usual) const {
    const bool is_unset = usual.is_null() || usual == 0;
    return is_unset && value.is_number_unsigned() &&
           std::ranges::contains(nodes_, NodeId(value.get<std::uint32_t>()));
  }

  void add(const std::string& name, const Json& value, const Json& usual) {
    if (!std::ranges::contains(settings_, name, &Setting::name))
      settings_.push_back({name, plain_text(usual)});

    std::vector<std::string>& values = std::ranges::find(settings_, name, &Setting::name)->values;
    if (!std::ranges::contains(values, plain_text(value))) values.push_back(plain_text(value));
  }

  const std::vector<NodeId>& nodes_;
  std::vector<Setting> settings_;
};

}  // namespace

void begin_setup() {
  noted_nodes.clear();
}

void note_node(const NodeMaker& maker, const Bytes& arguments) {
  auto node = std::pair(&maker, arguments);
  if (noted_nodes.size() < max_noted_nodes && !std::ranges::contains(noted_nodes, node))
    noted_nodes.push_back(std::move(node));
}

std::string describe_setup(const std::vector<NodeId>& nodes) {
  const auto parse = [](const std::string& text) {
    return Json::parse(text, nullptr, /*allow_exceptions=*/false);
  };

  UnusualSettings settings(nodes);
  for (const auto& [maker, arguments] : noted_nodes) {
    const auto [actual, usual] = maker->show_config(arguments);
    settings.compare(parse(actual), parse(usual));
  }

  constexpr std::size_t max_listed_values = 3;
  std::string text = count_of(nodes.size(), "node");
  for (const Setting& setting : settings.all()) {
    if (setting.values.size() > max_listed_values) continue;  // such as each node's own seed
    text += fmt::format(", {} = {}", setting.name, fmt::join(setting.values, " or "));
    if (!setting.usual.empty()) text += fmt::format(" (usually {})", setting.usual);
  }
  return text;
}

}  // namespace octet::grading
