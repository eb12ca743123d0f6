#pragma once

#include <concepts>
#include <source_location>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "runtime/type_erasure/erased_node.h"
#include "testing/system/description.h"

namespace octet {

/// A name in a test, which remembers the line that it stands on.
struct Label {
  Label(const char* name, std::source_location caller = std::source_location::current())
      : text(name), site(caller) {}
  Label(std::string name, std::source_location caller = std::source_location::current())
      : text(std::move(name)), site(caller) {}

  std::string text;
  std::source_location site;
};

/// Describes nodes, their inputs and what must hold, for both simulate() and explore()
/// (docs/learn/library.md). It keeps copies of the functions that it gets, and runs none of them.
class System {
 public:
  /// Adds a node, which is `Node(arguments...)` whenever it starts. If the only argument is a
  /// function of the node's id, we pass its result instead.
  template <class Node, class... Arguments>
  Handle<Node> add(NodeArgument id, Arguments... arguments) {
    description_.add(id, [id = id.id, arguments...] {
      if constexpr (std::constructible_from<Node, const Arguments&...>) {
        return make_node(Node(arguments...));
      } else {
        return make_node(Node(arguments(id)...));
      }
    });
    return {id.id};
  }

  template <class Node, class... Arguments>
  Handles<Node> add(std::initializer_list<NodeArgument> ids, Arguments... arguments) {
    Handles<Node> handles;
    for (const NodeArgument id : ids) handles.push_back(add<Node>(id, arguments...));
    return handles;
  }

  template <class Node, class... Arguments>
  Handles<Node> add(const std::vector<NodeId>& ids, Arguments... arguments) {
    Handles<Node> handles;
    for (const NodeId id : ids) handles.push_back(add<Node>(id, arguments...));
    return handles;
  }

  /// Gives the node an input at some point, after those that it has been given so far.
  template <class Node>
  void input(Handle<Node> node, const typename Node::Protocol::Input& input,
             std::source_location site = std::source_location::current()) {
    description_.at({node, site}).inputs.push_back(encode(input));
  }

  /// Keeps giving the node inputs, which `draw` returns for a Random&.
  template <class Node>
  void random_inputs(Handle<Node> node, std::invocable<Random&> auto draw,
                     std::source_location site = std::source_location::current()) {
    description_.at({node, site}).draw_input = [draw](Random& random) {
      const typename Node::Protocol::Input input = draw(random);
      return encode(input);
    };
  }

  template <class Node>
  void random_inputs(const Handles<Node>& nodes, std::invocable<Random&> auto draw,
                     std::source_location site = std::source_location::current()) {
    for (const Handle<Node> node : nodes) random_inputs(node, draw, site);
  }

  /// Adds an invariant. `holds` takes a Moment, and returns either a bool, or a text that describes
  /// the violation and is empty if there is none.
  void always(Label name, std::invocable<const Moment&> auto holds) {
    const auto check = [holds](const Moment& at) -> Violation {
      try {
        if constexpr (std::same_as<decltype(holds(at)), bool>) {
          return holds(at) ? Violation() : "the condition is false";
        } else {
          return holds(at);
        }
      } catch (const Moment::NodeIsDown&) {
        return {};
      }
    };
    description_.invariants.push_back({std::move(name.text), check, name.site});
  }

  /// Adds a situation that at least one run, or one state of a search, has to reach.
  void sometimes(Label name, std::predicate<const Moment&> auto is_met) {
    description_.goals.push_back(condition(std::move(name), is_met));
  }

  /// Adds a situation that every simulated run has to reach once its faults have ended.
  void eventually(Label name, std::predicate<const Moment&> auto is_met) {
    description_.outcomes.push_back(condition(std::move(name), is_met));
  }

  /// Keeps a search from going past such states, for example those with a high term.
  void prune(Label name, std::predicate<const Moment&> auto is_met) {
    description_.prunes.push_back(condition(std::move(name), is_met));
  }

  /// Treats each input of these nodes as a call, and their next output as its result. The calls
  /// must be linearizable with respect to the model (specification.h).
  template <class Model, class Node>
  void linearizable(const Handles<Node>& clients,
                    std::source_location site = std::source_location::current()) {
    using Protocol = Node::Protocol;
    for (const NodeId client : clients) description_.at({client, site});
    description_.clients.push_back({clients,
                                    grading::specification_of<Model, Protocol>(
                                        Model(), std::type_identity<typename Protocol::Input>()),
                                    site});
  }

  template <class Model, class Node>
  void linearizable(const Handles<Node>& clients, std::invocable<Random&> auto draw,
                    std::source_location site = std::source_location::current()) {
    linearizable<Model>(clients, site);
    random_inputs(clients, draw, site);
  }

  /// Has the nemesis strike just after `of_view` returns something new for a node, such as its
  /// role.
  template <class Node>
  void phase(const Handles<Node>& nodes, std::invocable<const ViewOf<Node>&> auto of_view,
             std::source_location site = std::source_location::current()) {
    for (const Handle<Node> node : nodes) {
      description_.at({node, site}).phase = [node, of_view](const Moment& at) {
        return hash_of(encode(std::invoke(of_view, at.view(node))));
      };
    }
  }

  const grading::SystemDescription& description() const { return description_; }

 private:
  static grading::SystemDescription::Condition condition(Label name, auto is_met) {
    const auto guarded = [is_met](const Moment& at) -> bool {
      try {
        return is_met(at);
      } catch (const Moment::NodeIsDown&) {
        return false;
      }
    };
    return {std::move(name.text), guarded, name.site};
  }

  grading::SystemDescription description_;
};

}  // namespace octet
