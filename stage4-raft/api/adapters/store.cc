#include <stdexcept>
#include <type_traits>
#include <utility>
#include <vector>

#include "runtime/inside.h"
#include "runtime/type_erasure/erased_node.h"
#include "runtime/type_erasure/invalid_record.h"
#include "stage4-raft/api/any_log.h"
#include "stage4-raft/api/solution.h"
#include "store/kv_client.h"
#include "store/kv_server.h"

namespace octet::kv {

static_assert(std::is_same_v<ClientProtocol::Input, ClientInput> &&
                  std::is_same_v<ClientProtocol::Output, ClientOutput>,
              "the Input and Output of kv_client.h must be those of api/kv.h");

std::unique_ptr<AnyNode> make_kv_server(const raft::Config& config,
                                        consensus::Algorithm algorithm) {
  const KvServer node(config, algorithm);
  return make_node(node);
}

std::unique_ptr<AnyNode> make_kv_client(const ClientConfig& config) {
  const KvClient node(config);
  return make_node(node);
}

}  // namespace octet::kv

// AnyLog is defined in this file so that the templates it shares with the store are compiled once.
namespace octet::consensus {
namespace {

using AnyServer = std::variant<raft::Raft, Challenge>;

AnyServer server_of(Algorithm algorithm, const raft::Config& all) {
  if (algorithm == Algorithm::raft) return raft::Raft(all);
  return Challenge(algorithm,
                   {all.servers, all.election_timeout, all.heartbeat_interval, all.max_bytes});
}

void emit(std::vector<raft::Output> outputs, AnyLog::Context& ctx) {
  for (raft::Output& output : outputs) ctx.emit(std::move(output));
}

/// Forwards the event if the server is running Raft.
template <class Event, class... From>
void pass_to_raft(AnyServer& any, const Event& event, AnyLog::Context& ctx, From... from) {
  auto* const server = std::get_if<raft::Raft>(&any);
  if (server != nullptr) emit(octet::inside(*server, ctx, event, from...), ctx);
}

/// Translates a challenge server's effect into the equivalent AnyLog effect.
void lift_effect(Algorithm algorithm, const AnyEffect& effect, AnyLog::Context& ctx) {
  using Of = Effects<AnyLog::Protocol>;
  using Timer = Encoded<List::timer>;
  using Record = Encoded<List::record>;
  switch (effect.kind) {
    case AnyEffect::Kind::send:
      ctx.send(effect.to, Encoded<List::message>{algorithm, effect.bytes});
      return;
    case AnyEffect::Kind::set_timer:
      ctx.set_timer(Timer{algorithm, effect.bytes}, effect.min, effect.max);
      return;
    case AnyEffect::Kind::cancel_timer:
      ctx.cancel_timer(Timer{algorithm, effect.bytes});
      return;
    case AnyEffect::Kind::persist:
      ctx.effects().push_back(Of::Persist{Record{algorithm, effect.bytes}, effect.owner});
      return;
    case AnyEffect::Kind::compact: {
      Of::Compact all{.records = {}, .owner = effect.owner};
      for (const Bytes& bytes : effect.records) all.records.push_back(Record{algorithm, bytes});
      ctx.effects().push_back(std::move(all));
      return;
    }
    case AnyEffect::Kind::emit: {
      Output output;
      decode(effect.bytes, output);
      codec::visit_one(output, [&](const auto& content) { ctx.emit(content); });
      return;
    }
  }
}

/// Calls handle(node, effects) if the server is a challenge running `algorithm`.
template <class Handle>
void pass_to(Algorithm algorithm, AnyServer& any, AnyLog::Context& ctx, const Handle& handle) {
  auto* const server = std::get_if<Challenge>(&any);
  if (server == nullptr || server->algorithm() != algorithm) return;
  std::vector<AnyEffect> effects;
  handle(server->node(), effects);
  for (const AnyEffect& effect : effects) lift_effect(algorithm, effect, ctx);
}

Algorithm algorithm_of(const AnyServer& any) {
  const auto* const server = std::get_if<Challenge>(&any);
  return server == nullptr ? Algorithm::raft : server->algorithm();
}

/// Returns the bytes of the recovered Multi-Paxos, VR or ZAB records, or an empty list for Raft.
/// Throws if any record was written by a protocol other than `algorithm`.
std::vector<Bytes> encoded_records(Algorithm algorithm,
                                   std::span<const AnyLog::Protocol::Record> recovered) {
  std::vector<Bytes> records;
  for (const auto& record : recovered) {
    const auto* const encoded = std::get_if<Encoded<List::record>>(&record);
    if (algorithm != (encoded == nullptr ? Algorithm::raft : encoded->algorithm)) {
      throw std::runtime_error("another protocol wrote these records; choose another folder");
    }
    if (encoded != nullptr) records.push_back(encoded->bytes);
  }
  return records;
}

}  // namespace

AnyLog::AnyLog(Algorithm algorithm, const raft::Config& config)
    : server_(server_of(algorithm, config)) {}

Status AnyLog::status() const {
  if (const auto* const server = std::get_if<Challenge>(&server_)) return server->status();
  const raft::View view = std::get<raft::Raft>(server_).view();
  return {view.role, view.term, view.first + view.log.size() - 1, view.commit_index};
}

void AnyLog::start(std::span<const Protocol::Record> recovered, Context& ctx) {
  const std::vector<Bytes> records = encoded_records(algorithm_of(server_), recovered);
  if (auto* const server = std::get_if<raft::Raft>(&server_)) {
    emit(octet::start_inside(*server, ctx, recovered), ctx);
    return;
  }

  pass_to(algorithm_of(server_), server_, ctx, [&](AnyNode& node, auto& effects) {
    if (!node.start(records, ctx.environment(), effects)) {
      throw std::runtime_error(invalid_record(node, records));
    }
  });
}

void AnyLog::on(const Propose& proposal, Context& ctx) {
  const Algorithm algorithm = algorithm_of(server_);
  if (algorithm == Algorithm::raft) {
    pass_to_raft(server_, raft::Input(proposal), ctx);
    return;
  }
  pass_to(algorithm, server_, ctx, [&](AnyNode& node, auto& effects) {
    node.input(encode(Input(proposal)), ctx.environment(), effects);
  });
}

void AnyLog::on(const raft::Read& read, Context& ctx) {
  if (algorithm_of(server_) != Algorithm::raft) {
    ctx.emit(raft::NoRead{read.number});
  } else {
    pass_to_raft(server_, raft::Input(read), ctx);
  }
}

void AnyLog::on(const raft::Transfer& transfer, Context& ctx) {
  pass_to_raft(server_, raft::Input(transfer), ctx);
}

void AnyLog::on(const raft::Raft::Protocol::Message& message, NodeId from, Context& ctx) {
  pass_to_raft(server_, message, ctx, from);
}

void AnyLog::on(const raft::Raft::Protocol::Timer& timer, Context& ctx) {
  pass_to_raft(server_, timer, ctx);
}

void AnyLog::on(const Encoded<List::message>& message, NodeId from, Context& ctx) {
  pass_to(message.algorithm, server_, ctx, [&](AnyNode& node, auto& effects) {
    node.deliver(message.bytes, from, ctx.environment(), effects);
  });
}

void AnyLog::on(const Encoded<List::timer>& timer, Context& ctx) {
  pass_to(timer.algorithm, server_, ctx, [&](AnyNode& node, auto& effects) {
    node.fire(timer.bytes, ctx.environment(), effects);
  });
}

}  // namespace octet::consensus
