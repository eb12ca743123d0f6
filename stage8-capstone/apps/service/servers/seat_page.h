#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "stage8-capstone/apps/service/electives/sessions/visitors.h"
#include "stage8-capstone/apps/service/stages/7-crdts/messages.h"

namespace octet::service::app {

/// Data needed to render the page for one section.
struct SeatPage {
  struct Purchase {
    std::uint32_t seat = 0;
    unsigned status = 0;  // HTTP status from the gateway
  };

  std::uint32_t section = 0;
  std::uint32_t customer = 0;                         // submitted with each purchase
  std::optional<Purchase> purchase = {};              // the attempt that led to this page
  std::optional<std::set<std::uint32_t>> taken = {};  // nullopt if the seat map is unavailable
  std::optional<SectionAudience> audience = {};       // nullopt without stage 7
  Visitor visitor = {};
  std::string servers = {};    // the servers that handled the request
  std::string trace_url = {};  // empty to omit the link
};

std::string to_html(const SeatPage& page);

}  // namespace octet::service::app
