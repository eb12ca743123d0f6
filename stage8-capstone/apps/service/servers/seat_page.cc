#include "stage8-capstone/apps/service/servers/seat_page.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <string_view>

#include "runtime/text/count_of.h"
#include "stage8-capstone/api/box_office.h"
#include "stage8-capstone/apps/service/stages/8-box-office/orders.h"
#include "stage8-capstone/apps/service/web/templates.h"

namespace octet::service::app {
namespace {

nlohmann::json section_links(const SeatPage& page) {
  nlohmann::json links;
  for (std::uint32_t section = 0; section < box_office::sections; ++section)
    links.push_back({{"number", section}, {"is_current", section == page.section}});
  return links;
}

void add_status(const SeatPage& page, nlohmann::json& data) {
  data.update({{"status", "Choose a seat to buy it."}, {"retry", nullptr}});
  if (page.has_hall_changed) {
    data["status"] = "That page was for another hall, so nothing was ordered in this one.";
  }
  if (!page.purchase && !page.confirmed) return;

  const std::uint32_t seat = page.purchase ? page.purchase->seat : *page.confirmed;
  if (page.paid.own.contains(page.hall_seat(seat))) {
    data["status"] = fmt::format("Seat {} is yours. Enjoy the concert!", seat);
  } else if (!page.purchase) {
    data["status"] = fmt::format("We have no payment of yours for seat {}.", seat);
  } else if (page.purchase->status == 409) {
    data["status"] = fmt::format("Someone else has seat {}. You were not charged.", seat);
  } else {
    data["status"] =
        fmt::format("We could not confirm seat {}, but a retry won't charge you twice.", seat);
    data["retry"]["seat"] = seat;
  }
}

/// Omits the order that the status line already offers to repeat.
nlohmann::json unfinished_orders(const SeatPage& page) {
  nlohmann::json orders;
  for (const std::uint32_t seat : page.unfinished) {
    const bool is_latest = page.purchase && page.hall_seat(page.purchase->seat) == seat;
    if (is_latest || page.paid.all.contains(seat)) continue;
    orders.push_back({{"seat", seat_of(seat)}, {"section", section_of(seat)}});
  }
  return orders;
}

enum class SeatState : std::uint8_t { free, own, unfinished, unpaid, taken };

/// We let the ledger and the customer's own purchase override the seat map, which might be stale.
SeatState state_of(const SeatPage& page, std::uint32_t seat) {
  const std::uint32_t hall_seat = page.hall_seat(seat);
  const bool was_refused =
      page.purchase && page.purchase->seat == seat && page.purchase->status == 409;

  if (page.paid.own.contains(hall_seat)) return SeatState::own;
  if (page.paid.all.contains(hall_seat) || was_refused) return SeatState::taken;
  if (std::ranges::contains(page.unfinished, hall_seat)) return SeatState::unfinished;
  if (!page.taken->contains(seat)) return SeatState::free;

  // The seat might be held for her, since she gets no cookie if our response doesn't reach her.
  return page.ledger == SeatPage::Ledger::read ? SeatState::unpaid : SeatState::taken;
}

void add_seats(const SeatPage& page, nlohmann::json& data) {
  data.update({{"seats", nullptr}, {"has_unpaid", false}});
  if (!page.taken) return;

  const std::map<SeatState, std::string_view> attributes = {
      {SeatState::free, ""},
      {SeatState::own, R"( disabled class="yours" title="yours")"},
      {SeatState::unfinished, R"( class="unfinished" title="your unfinished purchase")"},
      {SeatState::unpaid, R"( class="unpaid" title="taken but unpaid")"},
      {SeatState::taken, " disabled"}};

  for (std::uint32_t seat = 0; seat < box_office::seats_per_section; ++seat) {
    const SeatState state = state_of(page, seat);
    data["seats"].push_back({{"seat", seat}, {"attributes", attributes.at(state)}});
    if (state == SeatState::unpaid) data["has_unpaid"] = true;
  }
}

std::string own_seats_line(const SeatPage& page) {
  if (page.ledger == SeatPage::Ledger::unavailable) {
    return "We can't look up which seats are yours at the moment.";
  }

  std::map<std::uint32_t, std::vector<std::uint32_t>> by_section;
  for (const std::uint32_t seat : page.paid.own)
    by_section[section_of(seat)].push_back(seat_of(seat));

  std::vector<std::string> lists;
  lists.reserve(by_section.size());
  for (const auto& [section, seats] : by_section) {
    lists.push_back(fmt::format("{} in section {}", fmt::join(seats, ", "), section));
  }
  return lists.empty() ? "" : fmt::format("Your seats: {}", fmt::join(lists, "; "));
}

nlohmann::json audience_of(const SeatPage& page) {
  if (!page.audience) return nullptr;
  return {{"watchers", page.audience->watchers}, {"views", count_of(page.audience->views, "view")}};
}

std::string session_line(const Visitor& visitor) {
  if (visitor.is_cache_unavailable) {
    return "Your recent sections are missing: " + visitor.cache + " does not respond.";
  }
  if (visitor.sections.empty()) return "";
  return fmt::format("Your recent sections, kept in {}: {}", visitor.cache,
                     fmt::join(visitor.sections, ", "));
}

}  // namespace

std::string to_html(const SeatPage& page) {
  nlohmann::json data = {{"section", page.section},
                         {"sections", section_links(page)},
                         {"audience", audience_of(page)},
                         {"is_night", page.is_night},
                         {"customer", page.customer},
                         {"unfinished", unfinished_orders(page)},
                         {"own_seats", own_seats_line(page)},
                         {"session", session_line(page.visitor)},
                         {"servers", page.servers},
                         {"trace_url", page.trace_url},
                         {"hall", page.hall_key}};
  add_status(page, data);
  add_seats(page, data);
  return templates.render("shop.html", data);
}

}  // namespace octet::service::app
