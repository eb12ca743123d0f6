#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "graders/harness/world/about.h"
#include "graders/stage8-capstone/box-office/history.h"
#include "runtime/sim/world.h"
#include "stage8-capstone/api/box_office.h"

namespace octet::box_office::grader {

/// The field that a Request and its Response have in common.
struct RequestFields {
  std::uint64_t id = 0;
};

/// Tells the explanation to follow this request.
inline Description about_request(std::uint64_t id) {
  return grading::about_value(RequestFields{id});
}

/// Checks invariants 8k.1 to 8k.4 using only what users have requested, paid and been told, without
/// ever inspecting the store. A failure lists only the events that bear on the violation.
class Ledger {
 public:
  explicit Ledger(sim::World& world) : world_(world) {}

  void note_request(const Request& request);
  void note_charge(NodeId server, const Charge& charge);
  void note_result(NodeId gateway, const RequestRecord& record, const Result& result);

  // These events never affect a verdict, but they help to explain one.

  void note_lost_charge(NodeId server, const Charge& charge);
  void note_receipt(NodeId server, const Charged& charged);
  /// `outcome` says what went wrong with a store call, as in "ends as Unknown".
  void note_bad_call(NodeId server, Duration began, std::string_view outcome);

  /// After this call, a lost purchase will be reported as a durability violation (8k.3).
  void note_total_crash() { total_crash_ = event("every machine crashes"); }

  /// Sets a function to call whenever a seat is confirmed for the first time.
  void on_sale(std::function<void(const Buy&)> listener) { on_sale_ = std::move(listener); }

  /// Whether another order has paid for this order's seat.
  bool is_sold_to_rival(const Buy& buy) {
    return seat_of(buy).paid && seat_of(buy).paid->order != buy.order;
  }

  std::vector<Buy> confirmed() const;
  std::vector<Buy> paid_but_unconfirmed() const;
  /// Returns the competing orders for each seat that has been requested but not paid for.
  std::vector<std::vector<Buy>> unpaid() const;

 private:
  struct Event {
    Duration time;
    std::string text;
    std::uint64_t step = 0;  // the trace's number, if the event is an output
  };
  /// The events to show in a report, in any order. Those that haven't happened are skipped.
  using Evidence = std::vector<std::optional<Event>>;

  struct Order {
    Buy buy;
    Event placed;
    std::optional<Event> charged = {};
    std::optional<Event> turned_away = {};  // its first SoldOut
    std::map<NodeId, std::optional<Event>> last_lost_charge = {};
  };

  struct Seat {
    std::vector<Buy> orders;
    std::optional<Buy> paid;
    std::optional<Event> confirmed;
  };

  Seat& seat_of(const Buy& buy) { return seats_[buy.section * seats_per_section + buy.seat]; }
  Event event(std::string text) const {
    return {world_.now(), std::move(text), world_.latest_step()};
  }
  std::optional<Event> last_bad_call(NodeId server, Window began);
  Evidence journey_of(const RequestRecord& record, const Seat& seat);
  Violation contradicts(const std::optional<Event>& output) const;
  void fail(const Seat& seat, Evidence evidence, std::string property, Violation what);
  void check_map(NodeId gateway, const RequestRecord& record, SeatMap map);
  void check_confirmed(NodeId gateway, const RequestRecord& record);
  void check_sold_out(NodeId gateway, const RequestRecord& record);

  sim::World& world_;
  std::map<std::uint64_t, Order> orders_;
  std::vector<Seat> seats_{std::size_t{sections} * seats_per_section};
  std::map<NodeId, std::optional<Event>> last_receipt_;
  std::map<NodeId, std::map<Duration, Event>> bad_calls_;  // by server and start time
  std::optional<Event> total_crash_;
  std::function<void(const Buy&)> on_sale_;
};

}  // namespace octet::box_office::grader
