#pragma once

#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "runtime/codec/bytes.h"
#include "runtime/codec/json.h"
#include "runtime/codec/layout_of.h"
#include "runtime/codec/members.h"
#include "runtime/codec/schema.h"
#include "runtime/codec/shown.h"
#include "runtime/type_erasure/any_node.h"
#include "runtime/type_erasure/handlers.h"

namespace octet {
namespace type_erasure {

template <class Variant>
Shown show(std::string_view bytes) {
  if constexpr (std::is_same_v<Variant, std::variant<Never>>) {
    throw DecodeError("the protocol declares no type of this kind");
  } else {
    Variant value;
    decode(bytes, value);
    return codec::shown(value);
  }
}

/// We decode into a variant that starts out with its first alternative.
template <class... Variant>
consteval bool check_lists() {
  const auto check = []<class First>(std::type_identity<First>) {
    if constexpr (!std::is_same_v<First, Never>) codec::check_constructible<First>();
  };
  (..., check(std::type_identity<std::variant_alternative_t<0, Variant>>()));
  return true;
}

/// Adapts a concrete node class to the AnyNode interface.
template <class Node>
class ErasedNode : public AnyNode {
  static_assert(check_node<Node>());

 public:
  using Protocol = typename Node::Protocol;
  static_assert(check_lists<typename Protocol::Message, typename Protocol::Timer,
                            typename Protocol::Record>());

  explicit ErasedNode(const Node& node) : node_(node) {}  // a node must be copyable
  ErasedNode(const ErasedNode& other) : AnyNode(), node_(other.node_) {}
  ErasedNode& operator=(const ErasedNode&) = delete;

  std::unique_ptr<AnyNode> clone() const override { return std::make_unique<ErasedNode>(*this); }

  bool start(std::span<const Bytes> records, Environment& environment,
             std::vector<AnyEffect>& effects) override {
    std::vector<typename Protocol::Record> recovered;
    if constexpr (!is_empty<typename Protocol::Record>) {
      for (const Bytes& bytes : records) {
        if (!codec::try_decode(bytes, recovered.emplace_back())) return false;
      }
    }

    auto ctx = context(environment);
    node_.start(recovered, ctx);
    take_effects(ctx, effects);
    return true;
  }

  bool deliver(std::string_view message, NodeId from, Environment& environment,
               std::vector<AnyEffect>& effects) override {
    return dispatch<typename Protocol::Message>(message, environment, effects, from);
  }

  bool fire(std::string_view timer, Environment& environment,
            std::vector<AnyEffect>& effects) override {
    return dispatch<typename Protocol::Timer>(timer, environment, effects);
  }

  bool input(std::string_view input, Environment& environment,
             std::vector<AnyEffect>& effects) override {
    return dispatch<typename Protocol::Input>(input, environment, effects);
  }

  Bytes state() const override { return encode(node_); }

  bool equals(const AnyNode& other) const override {
    const auto* same = dynamic_cast<const ErasedNode*>(&other);
    return same != nullptr && node_ == same->node_;  // a node and its members need operator==
  }

  std::any view() const override { return node_.view(); }
  std::string view_json() const override { return codec::to_json(node_.view()); }
  std::string members_json() const override { return codec::members_json(node_); }
  codec::MemberNames all_members() const override { return codec::MemberNames(node_); }

  TypeList types(List list) const override {
    switch (list) {
      case List::message:
        return alternatives_of<typename Protocol::Message>;
      case List::timer:
        return alternatives_of<typename Protocol::Timer>;
      case List::input:
        return alternatives_of<typename Protocol::Input>;
      case List::output:
        return alternatives_of<typename Protocol::Output>;
      case List::record:
        break;
    }
    return {};
  }

  Shown show(List list, std::string_view bytes) const override {
    switch (list) {
      case List::message:
        return type_erasure::show<typename Protocol::Message>(bytes);
      case List::timer:
        return type_erasure::show<typename Protocol::Timer>(bytes);
      case List::input:
        return type_erasure::show<typename Protocol::Input>(bytes);
      case List::output:
        return type_erasure::show<typename Protocol::Output>(bytes);
      case List::record:
        return type_erasure::show<typename Protocol::Record>(bytes);
    }
    return {};
  }

  std::vector<std::string> message_types() const override {
    return codec::schemas_of(std::type_identity<typename Protocol::Message>());
  }

  codec::Layouts layouts(List list) const override {
    switch (list) {
      case List::message:
        return codec::layouts_of<typename Protocol::Message>();
      case List::timer:
        return codec::layouts_of<typename Protocol::Timer>();
      case List::input:
        return codec::layouts_of<typename Protocol::Input>();
      case List::record:
        return codec::layouts_of<typename Protocol::Record>();
      case List::output:
        break;
    }
    return {};
  }

  std::string_view class_name() const override { return codec::type_name<Node>(); }

 protected:
  const Node& node() const { return node_; }

 private:
  using NodeEffects = Effects<Protocol>;

  template <class Variant>
  static constexpr bool is_empty = std::is_same_v<Variant, std::variant<Never>>;

  /// `from` holds the sender for a message, and is empty for a timer or an input.
  template <class Variant, class... From>
  bool dispatch(std::string_view bytes, Environment& environment, std::vector<AnyEffect>& effects,
                [[maybe_unused]] From... from) {
    if constexpr (is_empty<Variant>) {
      return false;
    } else {
      Variant decoded;
      if (!codec::try_decode(bytes, decoded)) return false;
      auto ctx = context(environment);
      codec::visit_one(decoded, [&]<class Content>(const Content& content) -> void {
        if constexpr (Handles<Node, Content, From...>) {
          node_.on(content, from..., ctx);
        } else {
          codec::report<MissingHandler<Node, Content, From...>>();
        }
      });
      take_effects(ctx, effects);
      return true;
    }
  }

  Context<Protocol> context(Environment& environment) {
    return Context<Protocol>(environment, std::move(effect_buffer_));
  }

  void take_effects(Context<Protocol>& ctx, std::vector<AnyEffect>& effects) {
    const auto take = [&](const auto& effect) { encode_effect(effect, effects.emplace_back()); };
    for (const auto& effect : ctx.effects()) codec::visit_one(effect, take);
    if (ctx.effects().size() <= max_buffered_effects) effect_buffer_ = std::move(ctx.effects());
  }

  static void encode_effect(const typename NodeEffects::Send& send, AnyEffect& into) {
    into.kind = AnyEffect::Kind::send;
    into.to = send.to;
    codec::append_encoded(send.message, into.bytes);
  }
  static void encode_effect(const typename NodeEffects::SetTimer& set, AnyEffect& into) {
    into.kind = AnyEffect::Kind::set_timer;
    into.min = set.min;
    into.max = set.max;
    codec::append_encoded(set.timer, into.bytes);
  }
  static void encode_effect(const typename NodeEffects::CancelTimer& cancel, AnyEffect& into) {
    into.kind = AnyEffect::Kind::cancel_timer;
    codec::append_encoded(cancel.timer, into.bytes);
  }
  static void encode_effect(const typename NodeEffects::Persist& persist, AnyEffect& into) {
    into.kind = AnyEffect::Kind::persist;
    into.owner = persist.owner;
    codec::append_encoded(persist.record, into.bytes);
  }
  static void encode_effect(const typename NodeEffects::Compact& compact, AnyEffect& into) {
    into.kind = AnyEffect::Kind::compact;
    into.owner = compact.owner;
    for (const auto& record : compact.records)
      codec::append_encoded(record, into.records.emplace_back());
  }
  static void encode_effect(const typename NodeEffects::Emit& emit, AnyEffect& into) {
    into.kind = AnyEffect::Kind::emit;
    codec::append_encoded(emit.output, into.bytes);
  }

  /// Larger effect buffers are freed rather than reused, to limit memory with thousands of nodes.
  static constexpr std::size_t max_buffered_effects = 64;

  Node node_;
  std::vector<typename Context<Protocol>::Effect> effect_buffer_;  // reused across handlers
};

}  // namespace type_erasure

template <class Node>
std::unique_ptr<AnyNode> make_node(const Node& node) {
  return std::make_unique<type_erasure::ErasedNode<Node>>(node);
}

}  // namespace octet
