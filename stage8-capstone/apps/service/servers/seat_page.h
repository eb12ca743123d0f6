#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "stage8-capstone/api/box_office.h"
#include "stage8-capstone/apps/service/electives/sessions/visitors.h"
#include "stage8-capstone/apps/service/servers/own_seats.h"
#include "stage8-capstone/apps/service/stages/7-crdts/messages.h"

namespace octet::service::app {

/// Data needed to render the page for one section.
struct SeatPage {
  struct Purchase {
    std::uint32_t seat = 0;
    unsigned status = 0;  // HTTP status from the gateway
  };

  /// What has become of our attempt to find out which seats are paid for.
  enum class Ledger : std::uint8_t { not_asked, read, unavailable };

  std::uint32_t section = 0;
  std::uint32_t customer = 0;                         // submitted with each purchase
  std::optional<Purchase> purchase = {};              // the attempt that led to this page
  std::optional<std::uint32_t> confirmed = {};        // the seat that the page's address names
  std::optional<std::set<std::uint32_t>> taken = {};  // nullopt if the seat map is unavailable
  std::optional<SectionAudience> audience = {};       // nullopt without stage 7

  PaidSeats paid = {};
  Ledger ledger = Ledger::not_asked;
  std::vector<std::uint32_t> unfinished = {};  // see UnfinishedOrders
  std::uint32_t hall_key = 0;                  // submitted with each purchase
  bool has_hall_changed = false;               // since the customer's previous page
  bool is_night = false;                       // the hall is that of an opening night

  Visitor visitor = {};
  std::string servers = {};    // the servers that handled the request
  std::string trace_url = {};  // empty to omit the link

  /// Converts the number of a seat in this section to one that counts through all sections.
  std::uint32_t hall_seat(std::uint32_t seat) const {
    return section * box_office::seats_per_section + seat;
  }
};

std::string to_html(const SeatPage& page);

}  // namespace octet::service::app
