#include "graders/stage8-capstone/box-office/ledger.h"

#include <array>

#include "graders/harness/world/witnesses.h"
#include "graders/stage8-capstone/load.h"
#include "runtime/describe.h"
#include "runtime/text/untrusted_text.h"

namespace octet::box_office::grader {
namespace {

using service::grader::in_seconds;

std::string key_name(const std::string& key) {
  constexpr std::size_t max_shown = 60;  // characters
  return fmt::format("key \"{}\"", printable_line(key.substr(0, max_shown)));
}

std::string seat_name(const Buy& buy) {
  return fmt::format("seat {} of section {}", buy.seat, buy.section);
}

}  // namespace

std::optional<Ledger::Event> Ledger::last_bad_call(NodeId server, Window began) {
  std::optional<Event> last;
  for (const auto& [start, outcome] : bad_calls_[server]) {
    if (began.contains(start)) last = outcome;
  }
  return last;
}

/// Describes where a request was handled, and what happened to that server in the meantime.
Ledger::Evidence Ledger::journey_of(const RequestRecord& record, const Seat& seat) {
  if (record.work.empty()) return {};
  const NodeId server = record.work.back().server;
  const Event work = {
      record.work.back().queued,
      fmt::format("server {} emits Work for this request ({})", server.value, record.request.id)};

  const auto* const buy = std::get_if<Buy>(&record.request.operation);
  if (buy == nullptr) {  // only a read that began before the sale can have missed it
    const Duration sold = seat.confirmed.value_or(work).time;
    return {work, last_bad_call(server, {sold - max_staleness, sold})};
  }

  Order& order = orders_.at(buy->order);
  const std::optional<Event>& receipt = last_receipt_[server];
  return {order.placed, order.last_lost_charge[server], work,
          last_bad_call(server, {work.time, world_.now()}),
          receipt && receipt->time >= work.time ? receipt : std::nullopt};
}

/// Returns the witnesses of a conflict between the current output and an earlier one.
Violation Ledger::contradicts(const std::optional<Event>& output) const {
  return grading::witnessed_by({output ? output->step : 0, world_.latest_step()});
}

/// Fails the run with `what`, followed by the evidence and the seat's own events in order of time.
void Ledger::fail(const Seat& seat, Evidence evidence, std::string property, Violation what) {
  if (seat.paid) evidence.push_back(orders_.at(seat.paid->order).charged);
  evidence.insert(evidence.end(), {seat.confirmed, total_crash_});

  std::map<Duration, std::string> lines;
  for (const std::optional<Event>& each : evidence) {
    if (each) {
      lines[each->time] += fmt::format("\n{:8.3f} s  {}", in_seconds(each->time), each->text);
    }
  }

  what += "\nthe history of that seat:";
  for (const auto& [time, line] : lines) what += line;
  world_.fail(std::move(property), std::move(what));
}

void Ledger::note_lost_charge(NodeId server, const Charge& charge) {
  if (!orders_.contains(charge.order)) return;
  orders_.at(charge.order).last_lost_charge[server] = event(fmt::format(
      "server {}'s Charge for order {} never reaches the provider", server.value, charge.order));
}

void Ledger::note_receipt(NodeId server, const Charged& charged) {
  last_receipt_[server] = event(fmt::format("the provider answers server {} for {}", server.value,
                                            key_name(charged.idempotency_key)));
}

void Ledger::note_bad_call(NodeId server, Duration began, std::string_view outcome) {
  bad_calls_[server][began] = event(fmt::format("server {}'s store call from {:.3f} s {}",
                                                server.value, in_seconds(began), outcome));
}

void Ledger::note_request(const Request& request) {
  const auto* const buy = std::get_if<Buy>(&request.operation);
  if (buy == nullptr || orders_.contains(buy->order)) return;

  orders_[buy->order] = {*buy, event(fmt::format("order {} first asks for it, in request {}",
                                                 buy->order, request.id))};
  seat_of(*buy).orders.push_back(*buy);
}

void Ledger::note_charge(NodeId server, const Charge& charge) {
  const std::uint64_t order = charge.order;
  const auto found = orders_.find(order);
  if (found == orders_.end()) {
    world_.fail("only orders are charged",
                describe("server {} charges order {}, which no user has placed", server, order) +
                    cite("8k.2"));
    return;
  }

  const Buy& buy = found->second.buy;
  Seat& seat = seat_of(buy);
  const Event charged = event(fmt::format("server {} charges order {} with {}", server.value, order,
                                          key_name(charge.idempotency_key)));
  const Evidence evidence = {found->second.placed, found->second.turned_away, charged};

  if (seat.paid && seat.paid->order == order) {
    fail(seat, evidence, "no order is charged twice",
         describe("server {} charges order {} for the second time, under a new idempotency key",
                  server, order) +
             cite("8k.2") + contradicts(found->second.charged));
  } else if (seat.paid) {
    fail(seat, evidence, "no seat is sold twice",
         describe("server {} charges order {} for {}, but order {} has already paid for it", server,
                  order, seat_name(buy), seat.paid->order) +
             cite(total_crash_ ? "8k.3" : "8k.1") +
             contradicts(orders_.at(seat.paid->order).charged));
  } else if (found->second.turned_away) {
    fail(seat, evidence, "SoldOut is final",
         describe("server {} charges order {}, which was told that {} is sold out", server, order,
                  seat_name(buy)) +
             cite("8k.4") + contradicts(found->second.turned_away));
  }

  seat.paid = buy;
  found->second.charged = charged;
}

void Ledger::note_result(NodeId gateway, const RequestRecord& record, const Result& result) {
  const Request& request = record.request;
  const auto* const map = std::get_if<SeatMap>(&result);
  const auto* const browse = std::get_if<Browse>(&request.operation);
  if ((map == nullptr) != (browse == nullptr)) {
    constexpr std::array names = {"SeatMap", "Confirmed", "SoldOut", "Unavailable"};
    world_.fail(
        "a response matches its request",
        describe("gateway {} responds to request {}, which is a {}, with {}", gateway, request.id,
                 browse != nullptr ? "Browse" : "Buy", names.at(result.index())) +
            cite("8k.5"));
  } else if (browse != nullptr) {
    check_map(gateway, record, *map);
  } else if (std::holds_alternative<Confirmed>(result)) {
    check_confirmed(gateway, record);
  } else {
    check_sold_out(gateway, record);
  }
}

void Ledger::check_map(NodeId gateway, const RequestRecord& record, SeatMap map) {
  const std::uint32_t section = std::get<Browse>(record.request.operation).section;
  for (std::uint32_t number = 0; number < seats_per_section; ++number) {
    const Buy place = {.section = section, .seat = number};
    const Seat& seat = seat_of(place);
    const bool is_taken = (map.taken >> number & 1) != 0;

    if (is_taken && seat.orders.empty()) {
      world_.fail("a seat map invents no purchase",
                  describe("gateway {} shows {} as taken, but no user has asked for it", gateway,
                           seat_name(place)) +
                      cite("8k.4"));
    } else if (!is_taken && seat.confirmed && record.sent - seat.confirmed->time > max_staleness) {
      fail(seat, journey_of(record, seat), "a seat map is fresh enough",
           describe("gateway {} shows {} as free, but its purchase was confirmed {:.3f} s "
                    "before the request",
                    gateway, seat_name(place), in_seconds(record.sent - seat.confirmed->time)) +
               cite(total_crash_ ? "8k.3" : "8k.4") + contradicts(seat.confirmed));
    }
  }
}

void Ledger::check_confirmed(NodeId gateway, const RequestRecord& record) {
  const Buy& buy = std::get<Buy>(record.request.operation);
  Seat& seat = seat_of(buy);

  if (!seat.paid) {
    fail(seat, journey_of(record, seat), "a confirmed order has paid",
         describe("gateway {} confirms order {}, which has not been charged", gateway, buy.order) +
             cite("8k.2"));
  } else if (seat.paid->order != buy.order) {
    fail(seat, journey_of(record, seat), "no seat is sold twice",
         describe("gateway {} confirms {} for order {}, but order {} has paid for it", gateway,
                  seat_name(buy), buy.order, seat.paid->order) +
             cite("8k.1") + contradicts(orders_.at(seat.paid->order).charged));
  }

  if (seat.confirmed) return;
  if (on_sale_) on_sale_(buy);
  seat.confirmed =
      event(fmt::format("gateway {} tells order {} Confirmed", gateway.value, buy.order));
}

void Ledger::check_sold_out(NodeId gateway, const RequestRecord& record) {
  const Buy& buy = std::get<Buy>(record.request.operation);
  Seat& seat = seat_of(buy);
  std::optional<Event>& turned_away = orders_.at(buy.order).turned_away;
  if (!turned_away) {
    turned_away = event(fmt::format("gateway {} tells order {} SoldOut", gateway.value, buy.order));
  }

  if (seat.paid && seat.paid->order == buy.order) {
    fail(seat, journey_of(record, seat), "an order that has paid gets its seat",
         describe("gateway {} tells order {} that {} is sold out, but that order has paid for it",
                  gateway, buy.order, seat_name(buy)) +
             cite("8k.2") + contradicts(orders_.at(buy.order).charged));
  } else if (seat.orders.size() == 1) {
    fail(seat, journey_of(record, seat), "a free seat is not sold out",
         describe(
             "gateway {} tells order {} that {} is sold out, but no other order has asked for it",
             gateway, buy.order, seat_name(buy)) +
             cite("8k.4"));
  }
}

std::vector<Buy> Ledger::confirmed() const {
  std::vector<Buy> orders;
  for (const Seat& seat : seats_) {
    if (seat.paid && seat.confirmed) orders.push_back(*seat.paid);
  }
  return orders;
}

std::vector<Buy> Ledger::paid_but_unconfirmed() const {
  std::vector<Buy> orders;
  for (const Seat& seat : seats_) {
    if (seat.paid && !seat.confirmed) orders.push_back(*seat.paid);
  }
  return orders;
}

std::vector<std::vector<Buy>> Ledger::unpaid() const {
  std::vector<std::vector<Buy>> rivals;
  for (const Seat& seat : seats_) {
    if (!seat.orders.empty() && !seat.paid) rivals.push_back(seat.orders);
  }
  return rivals;
}

}  // namespace octet::box_office::grader
