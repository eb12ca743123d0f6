#include "kv_server.h"

#include "runtime/codec/bytes.h"
#include "runtime/inside.h"

namespace octet::kv {
namespace {

Request request_in(const Bytes& command) {
  Request request;
  decode(command, request);
  return request;
}

}  // namespace

void KvServer::start(std::span<const Protocol::Record> recovered, ServerContext& ctx) {
  handle(octet::start_inside(log_, ctx, recovered), ctx);
}

/// Proposes the request as a command, unless it is a retry of a call whose result we already have.
void KvServer::on(const Request& request, NodeId client, ServerContext& ctx) {
  if (const auto result = store_.result_of(request.id)) {
    ctx.send(client, Reply{request.id, *result});
    return;
  }

  // Even a Get goes through the log, because we might have been deposed without knowing it.
  const raft::Input proposal = raft::Propose{encode(request)};
  handle(octet::inside(log_, ctx, proposal), ctx);
}

void KvServer::on(const AnyLog::Protocol::Message& message, NodeId server, ServerContext& ctx) {
  handle(octet::inside(log_, ctx, message, server), ctx);
}

void KvServer::on(const AnyLog::Protocol::Timer& timer, ServerContext& ctx) {
  handle(octet::inside(log_, ctx, timer), ctx);
}

/// Applies the commands that the log has committed, and redirects those that it has rejected.
void KvServer::handle(const std::vector<raft::Output>& outputs, ServerContext& ctx) {
  for (const raft::Output& output : outputs) {
    if (const auto* committed = std::get_if<raft::Committed>(&output)) {
      apply(*committed, ctx);
    } else if (const auto* rejected = std::get_if<raft::NotLeader>(&output)) {
      const CallId id = request_in(rejected->command).id;
      ctx.send(id.client, Redirect{id, rejected->leader});
    }
  }
}

/// Applies a committed request, and replies if we are the leader that proposed it. After a leader
/// change, the client will obtain the result by retrying.
void KvServer::apply(const raft::Committed& committed, ServerContext& ctx) {
  const Request request = request_in(committed.command);
  const auto result = store_.apply(request);

  const consensus::Status log = log_.status();
  const bool proposed_here = log.role == raft::Role::leader && log.term == committed.term;
  if (result && proposed_here) ctx.send(request.id.client, Reply{request.id, *result});
}

View KvServer::view() const {
  const consensus::Status log = log_.status();
  return {.log = log, .applied = log.commit_index, .values = store_.values()};
}

}  // namespace octet::kv
