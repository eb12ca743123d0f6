#include <algorithm>
#include <functional>
#include <map>
#include <utility>

#include "runtime/type_erasure/erased_node.h"
#include "runtime/type_erasure/nested_node.h"
#include "stage7-crdt-bft/api/solution.h"
#include "stage7-crdt-bft/apps/bank/nodes.h"

namespace octet::bank {

struct ClientTimer {
  NodeId client;
  Bytes timer;
};

/// Gives a client its own id while sharing the gateway's clocks and randomness.
class ClientEnvironment final : public Environment {
 public:
  ClientEnvironment(Environment& shared, NodeId id) : shared_(shared), id_(id) {}
  NodeId id() const override { return id_; }
  Time now() const override { return shared_.now(); }
  WallTime wall_clock() const override { return shared_.wall_clock(); }
  std::uint64_t choose(std::uint64_t options) override { return shared_.choose(options); }

 private:
  Environment& shared_;
  NodeId id_;
};

/// Formats a message for display, allowing for garbage sent by a Byzantine node.
static std::string to_string(const AnyNode& client, const Bytes& message) {
  try {
    const Shown shown = client.show(List::message, message);
    return shown.name + " " + shown.json;
  } catch (const DecodeError&) {
    return "a malformed message";
  }
}

/// Hosts all of the bank's clients in one process.
class Gateway {
 public:
  struct Protocol : ProtocolDefaults {
    using Message = std::variant<Envelope>;
    using Timer = std::variant<ClientTimer>;
    using Input = GatewayInput;
    using Output = GatewayOutput;
  };
  using Context = octet::Context<Protocol>;
  struct View {};

  explicit Gateway(const Setup& setup) {
    const std::map<NodeId, pbft::Config> configs = setup.configs();
    for (std::uint32_t id = first_client; id < first_client + setup.clients; ++id) {
      clients_.emplace(id, Client{NestedNode(pbft::make_client(configs.at(id)))});
    }
  }

  void start(std::span<const Protocol::Record>, Context& ctx) {
    for (const auto& [id, client] : clients_) run(id, ctx, &AnyNode::start, std::span<Bytes>());
  }

  void on(const Pay& pay, Context& ctx) {
    for (const Payment& payment : pay.payments) {
      const auto free = std::ranges::find_if(
          clients_, [](const auto& client) { return !client.second.pending.has_value(); });
      if (free == clients_.end()) {
        ctx.emit(Refused{payment});
        continue;
      }

      Client& client = free->second;
      client.pending = payment;
      const Bytes input = encode(pbft::ClientInput(pbft::Invoke{++client.number, payment}));
      run(free->first, ctx, &AnyNode::input, input);
    }
  }

  void on(const Envelope& envelope, NodeId from, Context& ctx) {
    const auto client = clients_.find(envelope.client);
    if (client == clients_.end()) return;
    ctx.emit(Received{envelope.client, from, to_string(*client->second.node, envelope.message)});
    run(envelope.client, ctx, &AnyNode::deliver, envelope.message, from);
  }

  void on(const ClientTimer& timer, Context& ctx) {
    run(timer.client, ctx, &AnyNode::fire, timer.timer);
  }

  View view() const { return {}; }
  bool operator==(const Gateway&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(clients_);
  }

 private:
  struct Client {
    NestedNode node;
    std::uint64_t number = 0;             // number of the latest payment
    std::optional<Payment> pending = {};  // payment awaiting a result
    bool operator==(const Client&) const = default;
    template <class Archive>
    void serialize(Archive& archive) {
      archive(node, number, pending);
    }
  };

  /// Calls a handler on client `id` and performs the resulting effects.
  template <class Handler, class... Arguments>
  void run(NodeId id, Context& ctx, Handler handler, const Arguments&... arguments) {
    ClientEnvironment environment(ctx.environment(), id);
    std::vector<AnyEffect> effects;
    std::invoke(handler, *clients_.at(id).node, arguments..., environment, effects);
    for (const AnyEffect& effect : effects) perform(id, effect, ctx);
  }

  /// Ignores disk writes, since clients have no durable state.
  void perform(NodeId id, const AnyEffect& effect, Context& ctx) {
    if (effect.kind == AnyEffect::Kind::send) {
      ctx.send(effect.to, Envelope{id, /*twin=*/0, effect.bytes});
    } else if (effect.kind == AnyEffect::Kind::set_timer) {
      ctx.set_timer(ClientTimer{id, effect.bytes}, effect.min, effect.max);
    } else if (effect.kind == AnyEffect::Kind::cancel_timer) {
      ctx.cancel_timer(ClientTimer{id, effect.bytes});
    } else if (effect.kind == AnyEffect::Kind::emit) {
      pbft::ClientOutput output;
      decode(effect.bytes, output);
      finish(id, std::get<pbft::Result>(output), ctx);
    }
  }

  void finish(NodeId id, const pbft::Result& result, Context& ctx) {
    Client& client = clients_.at(id);
    if (!client.pending || result.number != client.number) return;
    ctx.emit(Paid{id, *std::exchange(client.pending, std::nullopt), result.balance});
  }

  std::map<NodeId, Client> clients_;
};

std::unique_ptr<AnyNode> make_gateway(const Setup& setup) {
  return make_node(Gateway(setup));
}

}  // namespace octet::bank
