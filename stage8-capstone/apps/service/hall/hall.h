#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>

#include "stage8-capstone/apps/service/dashboard/crowd.h"
#include "stage8-capstone/apps/service/dashboard/scraper.h"

namespace octet::service::app {

/// Keeps track of which seats are taken according to the store, and which are paid for according
/// to the payment provider.
class Hall {
 public:
  Hall(asio::io_context& io, Fleet& fleet, Scraper& scraper, Crowd& crowd);

  /// Whether we can change halls, which requires our own processes and the store of stage 4.
  bool can_open_new() const;

  /// Restarts the service with an empty store, ledger and log.
  void open_new();

  /// Moves the service to an empty hall for an opening night, and back again.
  void begin_night();
  void end_night();

  /// See the type Hall in dashboard/page/hall.js.
  nlohmann::json state() const;

 private:
  struct Reading {
    std::set<std::uint32_t> taken;
    nlohmann::json ledger;                          // as it stood before we read the store
    std::optional<std::set<std::uint32_t>> unpaid;  // unless the provider didn't respond afterward
    Clock::time_point time;
  };

  void forget();
  asio::awaitable<void> watch_ledger();
  asio::awaitable<bool> read_ledger();
  asio::awaitable<void> watch_store();
  asio::awaitable<void> read();
  std::set<std::uint32_t> missing_seats() const;

  asio::io_context& io_;
  Fleet& fleet_;
  Scraper& scraper_;
  Crowd& crowd_;

  nlohmann::json ledger_;           // null until we have read it
  bool is_ledger_current_ = false;  // whether the latest attempt to read it has succeeded

  std::optional<Reading> reading_;  // the latest that has succeeded
  bool is_current_ = false;         // whether the latest attempt has
};

}  // namespace octet::service::app
