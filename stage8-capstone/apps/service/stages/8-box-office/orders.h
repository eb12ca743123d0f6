#pragma once

#include <cstdint>
#include <string_view>

#include "stage8-capstone/api/box_office.h"
#include "stage8-capstone/apps/service/web/fields.h"

/// An order's number consists of the customer and the seat, so repeating a request repeats the
/// order, and the number alone tells what it is for.
namespace octet::service::app {

inline constexpr std::uint32_t seat_count = box_office::sections * box_office::seats_per_section;
inline constexpr std::uint64_t max_customer = UINT32_MAX;

/// `hall_seat` counts through all sections, from 0 to seat_count - 1.
inline std::uint64_t order_of(std::uint64_t customer, std::uint32_t hall_seat) {
  return customer * seat_count + hall_seat;
}

inline std::uint64_t customer_of(std::uint64_t order) {
  return order / seat_count;
}

inline std::uint32_t hall_seat_of(std::uint64_t order) {
  return static_cast<std::uint32_t>(order % seat_count);
}

/// Reads "section=0&seat=5&customer=70", or throws BadRequest.
inline box_office::Buy parse_order(std::string_view query) {
  const std::uint32_t section = form_number(query, "section", 0, box_office::sections - 1);
  const std::uint32_t seat = form_number(query, "seat", 0, box_office::seats_per_section - 1);
  const std::uint64_t customer = form_number(query, "customer", 1, max_customer);

  const std::uint64_t order = order_of(customer, section * box_office::seats_per_section + seat);
  return {.order = order, .section = section, .seat = seat};
}

inline std::uint32_t section_of(std::uint64_t order) {
  return hall_seat_of(order) / box_office::seats_per_section;
}

/// Returns the seat's number within its section.
inline std::uint32_t seat_of(std::uint64_t order) {
  return static_cast<std::uint32_t>(order % box_office::seats_per_section);
}

}  // namespace octet::service::app
