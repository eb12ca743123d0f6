#pragma once

#include <cstdlib>
#include <span>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "runtime/codec/traits.h"
#include "runtime/node.h"
#include "runtime/type_erasure/handlers.h"

namespace octet {

/// Support for nesting one node inside another, the way a key-value server embeds a Raft server.
/// The outer node holds the inner one as a member, and each variant of the outer protocol includes
/// the corresponding inner variant as an alternative:
///
///     using Message = std::variant<Request, Reply, raft::Protocol::Message>;
///
///     void on(const raft::Protocol::Message& message, NodeId from, Context& ctx) {
///       for (const auto& output : octet::inside(raft_, ctx, message, from)) { ... }
///     }

namespace detail {

/// Returns the owner tag for an inner node's records, which is the index of InnerRecord in the
/// outer Record variant.
template <class InnerRecord, class... OuterRecords>
std::string owner(const std::variant<OuterRecords...>*) {
  char position = 0;
  (void)((std::is_same_v<InnerRecord, OuterRecords> || (++position, false)) || ...);
  return {position};
}

/// Wraps a value of the inner variant in the outer variant.
template <class OuterList, class InnerList>
OuterList lift(InnerList&& content) {
  if constexpr (std::is_same_v<std::remove_cvref_t<InnerList>, std::variant<Never>>) {
    std::abort();  // unreachable: Never has no values
  } else {
    static_assert(std::is_constructible_v<OuterList, InnerList>,
                  "each variant of the outer protocol must have the inner protocol's variant as an "
                  "alternative");
    return OuterList(std::forward<InnerList>(content));
  }
}

/// Converts the inner node's effects into effects of the outer node, except for outputs, which are
/// returned.
template <class Inner, class Outer>
std::vector<typename Inner::Output> forward(Context<Inner>& inner, Context<Outer>& outer) {
  using InnerEffects = Effects<Inner>;
  constexpr const typename Outer::Record* outer_records = nullptr;
  const std::string self = owner<typename Inner::Record>(outer_records);

  std::vector<typename Inner::Output> emitted;
  const auto forward_one = [&]<class Effect>(Effect& effect) {
    if constexpr (std::is_same_v<Effect, typename InnerEffects::Send>) {
      outer.send(effect.to, lift<typename Outer::Message>(std::move(effect.message)));
    } else if constexpr (std::is_same_v<Effect, typename InnerEffects::SetTimer>) {
      outer.set_timer(lift<typename Outer::Timer>(std::move(effect.timer)), effect.min, effect.max);
    } else if constexpr (std::is_same_v<Effect, typename InnerEffects::CancelTimer>) {
      outer.cancel_timer(lift<typename Outer::Timer>(std::move(effect.timer)));
    } else if constexpr (std::is_same_v<Effect, typename InnerEffects::Persist>) {
      outer.effects().push_back(typename Effects<Outer>::Persist{
          lift<typename Outer::Record>(std::move(effect.record)), self + effect.owner});
    } else if constexpr (std::is_same_v<Effect, typename InnerEffects::Compact>) {
      typename Effects<Outer>::Compact all{.records = {}, .owner = self + effect.owner};
      for (auto& record : effect.records) {
        all.records.push_back(lift<typename Outer::Record>(std::move(record)));
      }
      outer.effects().push_back(std::move(all));
    } else {
      emitted.push_back(std::move(effect.output));
    }
  };

  for (auto& effect : inner.effects()) std::visit(forward_one, effect);
  return emitted;
}

}  // namespace detail

/// Dispatches a message (with its sender), a timer or an input to the inner node, and returns that
/// node's outputs for the outer node to act on. All other effects are added to `ctx`.
///
/// Although the inner node's records might not be durable yet, anything that the outer node sends
/// or emits after this call will wait until they are.
template <class Node, class Outer, class... Alternatives, class... From>
auto inside(Node& node, Context<Outer>& ctx, const std::variant<Alternatives...>& event,
            From... from) {
  Context<typename Node::Protocol> inner(ctx.environment());
  const auto handle = [&]<class Content>(const Content& content) -> void {
    if constexpr (type_erasure::Handles<Node, Content, From...>) {
      node.on(content, from..., inner);
    } else {
      codec::report<type_erasure::MissingHandler<Node, Content, From...>>();
    }
  };
  codec::visit_one(event, handle);
  return detail::forward(inner, ctx);
}

/// Starts the inner node with its share of the recovered records, and returns any outputs.
template <class Node, class Outer>
auto start_inside(Node& node, Context<Outer>& ctx,
                  std::span<const typename Outer::Record> recovered) {
  std::vector<typename Node::Protocol::Record> own;
  for (const auto& record : recovered) {
    if (const auto* inner = std::get_if<typename Node::Protocol::Record>(&record)) {
      own.push_back(*inner);
    }
  }

  Context<typename Node::Protocol> inner(ctx.environment());
  node.start(own, inner);
  return detail::forward(inner, ctx);
}

}  // namespace octet
