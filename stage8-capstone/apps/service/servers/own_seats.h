#pragma once

#include <asio/awaitable.hpp>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "runtime/http/client.h"
#include "stage8-capstone/apps/service/web/call_context.h"

/// How the shop knows which seats are a customer's, although the box office can't be asked that.
/// Seats are numbered as by hall_seat_of().
namespace octet::service::app {

/// The seats that have been paid for. By rule 8k.2, a seat belongs to whoever has paid for it.
struct PaidSeats {
  std::set<std::uint32_t> own;
  std::set<std::uint32_t> all;
};

/// Reads the payment provider's ledger, or returns nullopt if that doesn't respond promptly.
asio::awaitable<std::optional<PaidSeats>> look_up_payments(http::Client& provider,
                                                           std::uint32_t customer,
                                                           const CallContext& context);

/// The seats that a customer has ordered without getting an answer, which her browser keeps in a
/// cookie. The box office might be holding them for her, and only she can finish the purchase.
class UnfinishedOrders {
 public:
  /// Reads this hall's cookie, skipping any invalid entries.
  UnfinishedOrders(const http::Request& request, std::uint32_t hall_key);

  /// Oldest first.
  const std::vector<std::uint32_t>& seats() const { return seats_; }

  /// Notes a gateway's response to an order.
  void note(std::uint32_t seat, unsigned status);

  /// Updates the browser's cookie, if note() has changed anything.
  void set_cookie(http::Response& response) const;

 private:
  std::string cookie_name_;
  std::vector<std::uint32_t> seats_;
  bool has_changed_ = false;
};

}  // namespace octet::service::app
