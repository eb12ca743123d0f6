#include "runtime/trace/changes.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <utility>

#include "runtime/parse.h"
#include "runtime/text/untrusted_text.h"
#include "runtime/trace/json_text.h"

namespace octet::trace {
namespace {

/// An object or an array, or any other value.
struct Subtree {
  std::string path;
  std::string_view json;
  std::uint64_t first_index = 0;  // of an array
};

std::string unquoted(std::string_view key) {
  if (key.size() >= 2 && !key.contains('\\')) return std::string(key.substr(1, key.size() - 2));
  const auto text = nlohmann::json::parse(key, nullptr, /*allow_exceptions=*/false);
  return text.is_string() ? text.get<std::string>() : std::string(key);
}

std::string path_of_field(const std::string& parent, std::string_view key, Layer layer) {
  const std::string name = printable(unquoted(key));
  const bool is_map_key = layer == Layer::members && name.starts_with('[');
  return parent + (parent.empty() || is_map_key ? "" : ".") + name;
}

std::uint64_t first_index_of(const JsonItem& list, const std::vector<JsonItem>& siblings,
                             Layer layer) {
  if (layer == Layer::members) return 0;
  if (list.key != "\"log\"") return 1;

  const auto first = std::ranges::find(siblings, "\"first\"", &JsonItem::key);
  return first == siblings.end() ? 1 : to_integer<std::uint64_t>(first->value).value_or(1);
}

std::vector<Subtree> children_of(const Subtree& parent, Layer layer) {
  const std::vector<JsonItem> items = items_of(parent.json);
  std::vector<Subtree> children;
  for (const JsonItem& item : items) {
    const std::uint64_t index = parent.first_index + children.size();
    children.push_back({.path = item.key.empty() ? fmt::format("{}[{}]", parent.path, index)
                                                 : path_of_field(parent.path, item.key, layer),
                        .json = item.value,
                        .first_index = first_index_of(item, items, layer)});
  }
  return children;
}

/// Recursively collects the differences between two values.
class Comparison {
 public:
  explicit Comparison(Layer layer) : layer_(layer) {}

  void compare(const Subtree& before, const Subtree& after) {
    if (before.json == after.json && before.first_index == after.first_index) return;
    if (!are_comparable_by_parts(before.json, after.json)) {
      add(before.path, before.json, after.json);
      return;
    }

    std::vector<Subtree> old = children_of(before, layer_);
    std::vector<Subtree> now = children_of(after, layer_);
    if (layer_ == Layer::members && before.json.starts_with('[')) drop_common_end(old, now);
    compare_children(old, now);
  }

  std::vector<Change> take() { return std::move(found_); }

 private:
  bool are_comparable_by_parts(std::string_view before, std::string_view after) const {
    if (before.starts_with('{')) return after.starts_with('{');
    if (!before.starts_with('[') || !after.starts_with('[')) return false;

    // A short list of plain values is often a set, whose positions mean nothing.
    constexpr std::size_t max_short = 40;
    const std::string_view longer = before.size() > after.size() ? before : after;
    return layer_ == Layer::view || longer.size() > max_short || longer.starts_with("[{");
  }

  /// Keeps an insertion or a removal from making all the later elements look changed.
  static void drop_common_end(std::vector<Subtree>& old, std::vector<Subtree>& now) {
    const auto common_begin = static_cast<std::size_t>(
        std::ranges::mismatch(old, now, {}, &Subtree::json, &Subtree::json).in1 - old.begin());
    while (std::min(old.size(), now.size()) > common_begin && old.back().json == now.back().json) {
      old.pop_back();
      now.pop_back();
    }
  }

  void compare_children(const std::vector<Subtree>& old, const std::vector<Subtree>& now) {
    std::map<std::string_view, const Subtree*> added;
    for (const Subtree& child : now) added[child.path] = &child;

    for (const Subtree& child : old) {
      if (const auto same = added.extract(child.path)) {
        compare(child, *same.mapped());
      } else {
        add(child.path, child.json, "");
      }
    }

    for (const Subtree& child : now) {
      if (added.contains(child.path)) add(child.path, "", child.json);
    }
  }

  void add(const std::string& path, std::string_view before, std::string_view after) {
    if (before != after) found_.push_back({path, std::string(before), std::string(after)});
  }

  Layer layer_;
  std::vector<Change> found_;
};

Subtree root_of(std::string_view state, Layer layer) {
  return {.path = "", .json = state.empty() ? "{}" : state, .first_index = layer == Layer::view};
}

}  // namespace

std::vector<Change> changes(std::string_view before, std::string_view after, Layer layer) {
  Comparison comparison(layer);
  comparison.compare(root_of(before, layer), root_of(after, layer));
  return comparison.take();
}

std::string_view value_at(std::string_view state, std::string_view path, Layer layer) {
  if (state.empty()) return {};

  Subtree here = root_of(state, layer);
  while (here.path != path) {
    std::vector<Subtree> children = children_of(here, layer);
    const auto next = std::ranges::find_if(children, [&](const Subtree& child) {
      return child.path.size() > here.path.size() && is_within(path, child.path);
    });
    if (next == children.end()) return {};
    here = std::move(*next);
  }
  return here.json;
}

bool is_within(std::string_view path, std::string_view outer) {
  if (!path.starts_with(outer)) return false;
  path.remove_prefix(outer.size());
  return outer.empty() || path.empty() || path.starts_with('.') || path.starts_with('[');
}

std::string to_string(const Change& change) {
  if (change.before.empty()) return fmt::format("{}: {}", change.field, change.after);
  return fmt::format("{}: {}, {}", change.field, change.before,
                     change.after.empty() ? "gone" : "now " + change.after);
}

}  // namespace octet::trace
