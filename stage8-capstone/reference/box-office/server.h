#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "claims.h"
#include "messages.h"
#include "overload/admission_controller.h"

namespace octet::box_office {

/// Fires when the payment provider has not responded in time.
struct ChargeTimeout {
  std::uint64_t job = 0;
};

struct ServerProtocol : ProtocolDefaults {
  using Message = box_office::Message;
  using Timer = std::variant<ChargeTimeout>;
  using Input = ServerInput;
  using Output = ServerOutput;
};
using ServerContext = Context<ServerProtocol>;

/// An application server, where each forwarded request becomes a job that passes through admission
/// control and the processor (server.cc) before reading a seat map (browsing.cc) or buying a seat
/// (buying.cc).
class Server {
 public:
  using Protocol = ServerProtocol;

  /// Summary of the work in flight, for display in traces.
  struct View {
    std::size_t jobs = 0;
    std::size_t store_calls = 0;
    std::size_t charges = 0;
  };

  explicit Server(const Config& config) : admission_({.workers = config.cores}) {}

  void start(std::span<const Protocol::Record>, ServerContext&) {}

  void on(const Forward& forward, NodeId gateway, ServerContext& ctx);
  void on(const Ping&, NodeId gateway, ServerContext& ctx) { ctx.send(gateway, Pong{}); }
  void on(const Worked& worked, ServerContext& ctx);
  void on(const kv::Done& done, ServerContext& ctx);
  void on(const kv::Failed& failed, ServerContext& ctx) { give_up(failed.number, ctx); }
  void on(const kv::Unknown& unknown, ServerContext& ctx) { give_up(unknown.number, ctx); }
  void on(const Charged& charged, ServerContext& ctx);
  void on(const ChargeTimeout& timer, ServerContext& ctx);

  // Ignored, because these messages are sent only to gateways.
  void on(const Reply&, NodeId, ServerContext&) {}
  void on(const Pong&, NodeId, ServerContext&) {}

  View view() const {
    return {.jobs = jobs_.size(), .store_calls = calls_.size(), .charges = charging_.size()};
  }

 private:
  using JobId = std::uint64_t;

  struct Job {
    NodeId gateway;
    Forward forward;
    Time deadline;
  };

  /// Cached state of a section.
  struct Section {
    Claims claims;
    std::optional<Time> as_of;  // start time of the latest completed read
    bool is_refreshing = false;
    std::vector<JobId> waiting;  // jobs blocked on the refresh
  };

  /// Pending call to the store, which belongs to a cache refresh if `purchase` is empty.
  struct StoreCall {
    std::uint32_t section = 0;
    std::optional<JobId> purchase = {};
    Time began = {};
  };

  void carry_out(const service::Admissions& admissions, ServerContext& ctx);
  void call_store(kv::Operation operation, StoreCall call, ServerContext& ctx);
  void give_up(std::uint64_t call_number, ServerContext& ctx);
  void reply(JobId job, const Result& result, ServerContext& ctx);

  void browse(JobId job, std::uint32_t number, ServerContext& ctx);
  void end_refresh(Section& section, ServerContext& ctx);

  void buy(JobId job, ServerContext& ctx);
  void charge(JobId job, ServerContext& ctx);
  const Buy& purchase_of(JobId job) const;

  service::AdmissionController admission_;
  JobId last_job_ = 0;
  std::map<JobId, Job> jobs_;
  std::array<Section, sections> sections_;
  std::uint64_t last_call_ = 0;
  std::map<std::uint64_t, StoreCall> calls_;
  std::map<JobId, std::string> charging_;  // idempotency key of each job awaiting payment
};

}  // namespace octet::box_office
