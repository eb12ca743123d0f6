#pragma once

#include <span>
#include <string>
#include <type_traits>
#include <variant>

#include "runtime/codec/compile_error.h"
#include "runtime/node.h"

namespace octet::type_erasure {

template <class Node, class... Arguments>
concept Takes = requires(Node& node, Arguments&... arguments) { node.on(arguments...); };

/// A type that belongs to no protocol. If a node accepts it, the node must have a catch-all handler
/// such as on(const auto&, ...).
struct Unlisted {};

template <class Node, class Content, class... Rest>
concept TakesByName = Takes<Node, Content, Rest...> && !Takes<Node, Unlisted, Rest...>;

/// Probe argument that converts to any type except `Right`.
template <class Right>
struct AnyExcept {
  template <class T>
    requires(!std::is_same_v<const T, const Right>)
  operator T&() const;
};

template <class Node, class... Parameters>
concept Declares = requires { static_cast<void (Node::*)(Parameters...)>(&Node::on); };

/// Whether a struct is both a message and a timer or input, and so has two valid handler
/// signatures.
template <class Content, class Protocol>
concept InTwoLists = std::is_convertible_v<Content, typename Protocol::Message> &&
                     (std::is_convertible_v<Content, typename Protocol::Timer> ||
                      std::is_convertible_v<Content, typename Protocol::Input>);

/// Whether the node declares an on() for `Content` with one of the common signature mistakes.
template <class Node, class Content, class Ctx, class... From>
concept HasWrongParameters =
    TakesByName<Node, Content> || TakesByName<Node, Content, NodeId> ||
    TakesByName<Node, Content, Ctx> || TakesByName<Node, Content, NodeId, Ctx> ||
    TakesByName<Node, Content, Ctx, NodeId> || TakesByName<Node, Content, AnyExcept<NodeId>, Ctx> ||
    TakesByName<Node, Content, From..., AnyExcept<Ctx>> ||
    (Takes<Node, NodeId, Content, Ctx> && !Takes<Node, NodeId, Unlisted, Ctx>) ||
    (Declares<Node, Content&, From..., Ctx&> && !Declares<Node, Unlisted&, From..., Ctx&>) ||
    (Declares<Node, Content&&, From..., Ctx&> && !Declares<Node, Unlisted&&, From..., Ctx&>);

/// Whether a catch-all would receive `Content` even though the node declares a handler for it. This
/// happens if that handler has an extra `const` or the wrong parameters. To look for a correct
/// overload, we pass the argument in braces, from which a catch-all can't deduce a type.
template <class Node, class Content, class Ctx, class... From>
concept IsSwallowed =
    Takes<Node, Unlisted, From..., Ctx> && !InTwoLists<Content, typename Node::Protocol> &&
    ((TakesByName<const Node, Content, From..., Ctx> &&
      !Takes<volatile Node, Content, From..., Ctx> /* as a static one does */) ||
     TakesByName<Node, Content, From..., const Ctx> ||
     (HasWrongParameters<Node, Content, Ctx, From...> &&
      !requires(Node& node, const Content& content, Ctx& ctx, From... from) {
        node.on({content}, from..., ctx);
      }));

/// `From` is NodeId for a message, and empty for a timer or an input.
template <class Node, class Content, class... From>
concept Handles = Takes<Node, const Content, From..., Context<typename Node::Protocol>> &&
                  !IsSwallowed<Node, Content, Context<typename Node::Protocol>, From...>;

template <class Node, class Content, class... From>
struct MissingHandler {
  static constexpr std::string message() {
    return codec::written_type<Node>() + " needs the public handler void on(const " +
           codec::written_type<Content>() + "&, " + (sizeof...(From) > 0 ? "NodeId from, " : "") +
           "Context& ctx)";
  }
};

template <class Node>
struct MissingView {
  static constexpr std::string message() {
    return codec::written_type<Node>() + " needs a public View view() const, which tests look at";
  }
};

template <class Node>
struct MissingStart {
  static constexpr std::string message() {
    return codec::written_type<Node>() +
           " needs a public void start(std::span<const Protocol::Record> recovered, Context& ctx)";
  }
};

template <class Node>
concept Starts = requires(Node& node, std::span<const typename Node::Protocol::Record> recovered,
                          Context<typename Node::Protocol>& ctx) { node.start(recovered, ctx); };

/// Reports a missing view() or start(). If a node can't be copied or compared, the compiler's own
/// error is more helpful than ours, since it names the member that is responsible.
template <class Node>
consteval bool check_node() {
  if constexpr (!requires(const Node& node) { node.view(); }) codec::report<MissingView<Node>>();
  if constexpr (!Starts<Node>) codec::report<MissingStart<Node>>();
  return true;
}

}  // namespace octet::type_erasure
