#include "tools/shared/replay/handlers.h"

#include <algorithm>
#include <set>
#include <string_view>

#include "runtime/trace/json_text.h"
#include "tools/shared/submission/classes.h"

namespace octet::replay {
namespace {

std::string type_of(const trace::Event& step) {
  return step.kind == trace::Event::Kind::start ? "start" : step.name;
}

/// What a trace reveals about the class of a node.
struct NodeShape {
  std::set<std::string> types;
  std::string_view members;
};

std::map<NodeId, NodeShape> shapes_of(const trace::Trace& run) {
  std::map<NodeId, NodeShape> shapes;
  for (const trace::Event& event : run.events) {
    if (event.kind > trace::Event::Kind::input) continue;
    NodeShape& shape = shapes[event.node];
    shape.types.insert(type_of(event));
    if (shape.members.empty() && event.members.starts_with('{')) shape.members = event.members;
  }
  return shapes;
}

/// A node's helper classes are nested no deeper than this.
constexpr int max_depth = 4;

/// Returns how deep in `json` an object of this class is, or max_depth if there is none.
int depth_of(const lab::HandlerClass& owner, std::string_view json, int depth = 0) {
  if (depth == max_depth || !json.starts_with('{')) return max_depth;

  const std::vector<trace::JsonItem> items = trace::items_of(json);
  const auto is_member = [&](const trace::JsonItem& item) {
    return owner.members.contains(std::string(item.key.substr(1, item.key.size() - 2)));
  };
  if (!items.empty() && std::ranges::all_of(items, is_member)) return depth;

  int least = max_depth;
  for (const trace::JsonItem& item : items)
    least = std::min(least, depth_of(owner, item.value, depth + 1));
  return least;
}

/// How unlike a node a class is. The outermost class gets an event first, and may pass it on.
struct Mismatch {
  int depth = 0;
  std::ptrdiff_t unhandled_types = 0;

  auto operator<=>(const Mismatch&) const = default;
};

std::map<std::string, std::string> handlers_of_node(const NodeShape& node,
                                                    const std::vector<lab::HandlerClass>& classes) {
  std::map<std::string, std::multimap<Mismatch, std::string>> candidates;  // by type
  for (const lab::HandlerClass& owner : classes) {
    const auto is_unhandled = [&](const std::string& type) {
      return !owner.handlers.contains(type);
    };
    const Mismatch mismatch{.depth = depth_of(owner, node.members),
                            .unhandled_types = std::ranges::count_if(node.types, is_unhandled)};
    for (const auto& [type, location] : owner.handlers) {
      if (node.types.contains(type)) candidates[type].emplace(mismatch, location);
    }
  }

  std::map<std::string, std::string> handlers;
  for (const auto& [type, ranked] : candidates) {
    const auto& [least, location] = *ranked.begin();
    if (ranked.count(least) == 1) handlers[type] = location;
  }
  return handlers;
}

}  // namespace

Handlers locate_handlers(const trace::Trace& run, const lab::SolutionFiles& files,
                         const std::filesystem::path& folder) {
  const std::vector<lab::HandlerClass> classes = lab::handler_classes(files);
  std::map<NodeId, NodeShape> shapes = shapes_of(run);

  Handlers handlers;
  for (const NodeId node : run.nodes) {
    handlers.push_back(handlers_of_node(shapes[node], classes));
    for (auto& [type, location] : handlers.back()) location = folder / location;
  }
  return handlers;
}

std::optional<std::string> location_of(const trace::Event& step, const trace::Trace& run,
                                       const Handlers& handlers) {
  const auto node = std::ranges::find(run.nodes, step.node) - run.nodes.begin();
  if (node >= std::ssize(handlers)) return std::nullopt;

  const auto& of_node = handlers[static_cast<std::size_t>(node)];
  const auto found = of_node.find(type_of(step));
  return found == of_node.end() ? std::nullopt : std::optional(found->second);
}

}  // namespace octet::replay
