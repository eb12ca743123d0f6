#pragma once

#include <array>
#include <functional>
#include <map>
#include <sstream>

#include "messages.h"

namespace octet::box_office {

struct Tick {};

/// Each seat is a key that an order claims using compare-and-swap. We also poll a separate key that
/// lists the sold seats, so that requests for seat maps never reach the store.
class Server {
 public:
  struct Protocol : ProtocolDefaults {
    using Message = box_office::Message;
    using Timer = std::variant<Tick>;
    using Input = ServerInput;
    using Output = ServerOutput;
  };
  using Context = octet::Context<Protocol>;

  explicit Server(Config config) : config_(std::move(config)) {}
  void start(std::span<const Protocol::Record>, Context& ctx) { on(Tick{}, ctx); }

  void on(const Tick& tick, Context& ctx) {
    ctx.set_timer(tick, user_timeout / 4);
    announce(ctx);
    if (ticks_++ % 4 == 0) refresh(ctx);
    if (!uses("recharging")) return;
    for (const auto& [key, job] : unpaid_) ctx.emit(Charge{key, job.buy().order});
  }

  void on(const Request& request, NodeId gateway, Context& ctx) {
    if (working_.emplace(request.id, Job{gateway, request, ctx.now() + user_timeout}).second)
      ctx.emit(Work{request.id, request.id});
  }

  void on(const Worked& worked, Context& ctx) {
    const Job job = working_.extract(worked.job).mapped();

    announce(ctx);

    const auto* const browse = std::get_if<Browse>(&job.request.operation);
    if (browse == nullptr) {
      claim(job, ctx);
      return;
    }
    if (!uses("polling")) refresh(ctx);
    job.reply(ctx.now() < expiry_ ? Result(maps_.at(browse->section)) : Unavailable{}, ctx);
  }

  void on(const Charged& charged, Context& ctx) {
    if (const auto paid = unpaid_.extract(charged.idempotency_key))
      paid.mapped().reply(Confirmed{}, ctx);
  }

  void on(const kv::Done& done, Context& ctx) {
    calls_.extract(done.number).mapped()(done.result, ctx);
  }
  void on(const kv::Failed& failed, Context&) { calls_.erase(failed.number); }
  void on(const kv::Unknown& unknown, Context&) { calls_.erase(unknown.number); }
  void on(const Ready&, NodeId, Context&) {}
  void on(const Response&, NodeId, Context&) {}

 private:
  struct Job {
    NodeId gateway;
    Request request;
    Time deadline;

    const Buy& buy() const { return std::get<Buy>(request.operation); }
    std::string seat() const {
      return std::to_string(buy().section * seats_per_section + buy().seat);
    }
    std::string order() const { return std::to_string(buy().order); }
    void reply(Result result, Context& ctx) const {
      ctx.send(gateway, Response{request.id, result});
    }
  };
  using Continuation = std::function<void(const kv::Result&, Context&)>;

  void announce(Context& ctx) const {
    const Ready ready = {config_.cores - std::min(config_.cores, working_.size())};
    for (const NodeId gateway : config_.gateways) ctx.send(gateway, ready);
  }

  void call(kv::Operation operation, Context& ctx, Continuation then) {
    calls_[++last_call_] = std::move(then);
    ctx.emit(kv::Call{last_call_, std::move(operation)});
  }

  void refresh(Context& ctx) {
    const Time expiry = ctx.now() + max_staleness * (uses("staleness") ? 9 : 2) / 10;
    call(kv::Get{"sold"}, ctx, [=, this](const kv::Result& result, Context&) {
      expiry_ = std::max(expiry_, expiry);
      std::istringstream seats(std::get<kv::Value>(result).value);
      for (std::uint32_t seat = 0; seats >> seat;) {
        maps_.at(seat / seats_per_section).taken |= std::uint64_t{1} << seat % seats_per_section;
      }
    });
  }

  void claim(const Job& job, Context& ctx) {
    const auto check_owner = [=, this](const kv::Result& owner, Context& later) {
      if (std::get<kv::Value>(owner).value == job.order()) {
        sell(job, later);
        return;
      }
      job.reply(SoldOut{}, later);
    };
    call(kv::Cas{job.seat(), "", job.order()}, ctx,
         [=, this](const kv::Result& result, Context& later) {
           if (later.now() > job.deadline) return;  // the next attempt will finish the purchase
           if (std::get<kv::Swapped>(result).swapped) {
             sell(job, later);
             return;
           }
           call(kv::Get{job.seat()}, later, check_owner);
         });
  }

  void sell(const Job& job, Context& ctx) {
    if (ctx.now() > job.deadline) return;
    call(kv::Append{"sold", job.seat() + ' '}, ctx, [=, this](const kv::Result&, Context& later) {
      unpaid_[job.order()] = job;
      later.emit(Charge{job.order(), job.buy().order});
    });
  }

  Config config_;
  std::uint64_t ticks_ = 0;
  std::map<std::uint64_t, Job> working_;  // by Request::id
  std::map<std::string, Job> unpaid_;     // by idempotency key
  std::uint64_t last_call_ = 0;
  std::map<std::uint64_t, Continuation> calls_;
  std::array<SeatMap, sections> maps_ = {};
  Time expiry_ = {};  // when maps_ becomes too stale to serve
};

}  // namespace octet::box_office
