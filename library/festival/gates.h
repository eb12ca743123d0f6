#pragma once

#include <octet/node.h>

#include <chrono>
#include <map>
#include <optional>
#include <span>
#include <variant>

/// The festival's gates give each visitor a number, and can ask how many have entered. Two servers
/// keep the count by chain replication: the head assigns numbers, and the tail answers.
namespace festival::gates {

struct Enter {};
struct Count {};
struct Answer {
  int visitors = 0;
};

/// A gate numbers its calls, so that the servers can recognize a retry.
struct Request {
  int call = 0;
};
struct Admission {
  octet::NodeId gate;
  int call = 0;
  int visitors = 0;
  bool operator==(const Admission&) const = default;
};
struct Reply {
  int call = 0;
  int visitors = 0;
};
struct Retry {};

/// Roles that talk to each other share one list of messages.
using Message = std::variant<Request, Admission, Reply>;

inline constexpr octet::NodeId head = 1;
inline constexpr octet::NodeId tail = 2;
inline constexpr std::chrono::milliseconds retry_after(100);

struct View {
  int visitors = 0;
};

class Gate {
 public:
  struct Protocol : octet::ProtocolDefaults {
    using Message = gates::Message;
    using Timer = std::variant<Retry>;
    using Input = std::variant<Enter, Count>;
    using Output = std::variant<Answer>;
  };
  using Context = octet::Context<Protocol>;

  void start(std::span<const Protocol::Record>, Context&) {}
  void on(const Enter&, Context& ctx) { call(head, ctx); }
  void on(const Count&, Context& ctx) { call(tail, ctx); }

  void on(const Retry&, Context& ctx) {
    ctx.send(*server_, Request{calls_});
    ctx.set_timer(Retry{}, retry_after);
  }

  void on(const Reply& reply, octet::NodeId, Context& ctx) {
    if (!server_ || reply.call != calls_) return;
    server_.reset();
    ctx.cancel_timer(Retry{});
    ctx.emit(Answer{reply.visitors});
  }

  void on(const auto&, octet::NodeId, Context&) {}

  int view() const { return calls_; }
  bool operator==(const Gate&) const = default;
  void serialize(auto& archive) { archive(calls_, server_); }

 private:
  void call(octet::NodeId server, Context& ctx) {
    ++calls_;
    server_ = server;
    on(Retry{}, ctx);
  }

  int calls_ = 0;
  std::optional<octet::NodeId> server_;  // while a call is open
};

struct ServerProtocol : octet::ProtocolDefaults {
  using Message = gates::Message;
  using Record = std::variant<Admission>;
};
using ServerContext = octet::Context<ServerProtocol>;

class Head {
 public:
  using Protocol = ServerProtocol;

  void start(std::span<const Protocol::Record> recovered, ServerContext&) {
    for (const Protocol::Record& record : recovered) remember(std::get<Admission>(record));
  }

  void on(const Request& request, octet::NodeId gate, ServerContext& ctx) {
    if (request.call > latest_[gate].call) {
      remember({gate, request.call, visitors_ + 1});
      ctx.persist(latest_[gate]);
    }
    ctx.send(tail, latest_[gate]);
  }

  void on(const auto&, octet::NodeId, ServerContext&) {}

  View view() const { return {visitors_}; }
  bool operator==(const Head&) const = default;
  void serialize(auto& archive) { archive(visitors_, latest_); }

 private:
  void remember(const Admission& admission) {
    visitors_ = admission.visitors;
    latest_[admission.gate] = admission;
  }

  int visitors_ = 0;
  std::map<octet::NodeId, Admission> latest_;  // by gate
};

class Tail {
 public:
  using Protocol = ServerProtocol;

  void start(std::span<const Protocol::Record> recovered, ServerContext&) {
    if (!recovered.empty()) visitors_ = std::get<Admission>(recovered.back()).visitors;
  }

  void on(const Admission& admission, octet::NodeId, ServerContext& ctx) {
    if (admission.visitors > visitors_) {
      visitors_ = admission.visitors;
      ctx.persist(admission);
    }
    ctx.send(admission.gate, Reply{admission.call, admission.visitors});
  }

  void on(const Request& request, octet::NodeId gate, ServerContext& ctx) {
    ctx.send(gate, Reply{request.call, visitors_});
  }

  void on(const auto&, octet::NodeId, ServerContext&) {}

  View view() const { return {visitors_}; }
  bool operator==(const Tail&) const = default;
  void serialize(auto& archive) { archive(visitors_); }

 private:
  int visitors_ = 0;
};

}  // namespace festival::gates
