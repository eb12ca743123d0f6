#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <expected>
#include <functional>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>

#include "stage8-capstone/apps/service/hall/hall.h"
#include "stage8-capstone/apps/service/opening-night/nemesis.h"
#include "stage8-capstone/apps/service/opening-night/options.h"
#include "stage8-capstone/apps/service/stages/6-mapreduce/books.h"

namespace octet::service::app::night {

struct Record;

/// The parts of the dashboard that a night operates.
struct Venue {
  Fleet& fleet;
  const Scraper& scraper;
  const StoreViews& views;
  Crowd& crowd;
  Hall& hall;
  Books& books;
};

/// Opening night, which ends the course with a verdict on the student's running system:
///
/// 1. We move the service to an empty hall of the night's own.
/// 2. Customers buy its seats while the nemesis injects faults, both following a plan (plan.h).
/// 3. The faults heal, and those who have had no answer try again.
/// 4. The store and the box office crash together, so that only the disks remember anything.
/// 5. Her MapReduce closes the books, from which we derive a verdict and a receipt.
/// 6. The service returns to the hall that it had before.
class Night {
 public:
  Night(asio::io_context& io, const Venue& venue, NightOptions options);
  ~Night();

  /// Starts a night, or returns false if that isn't possible now. If the night was requested from
  /// the terminal, it prints its progress and stops the event loop when it is over.
  bool open();

  bool is_running() const { return is_running_; }

  /// Checks that this service has what a night needs.
  std::expected<void, std::string> check_possible() const;

  /// Describe the latest night. The receipt is an HTML page, or empty until that night has ended.
  Outcome outcome() const { return outcome_; }
  const std::string& receipt() const { return receipt_; }

  /// Discards the latest night's verdict. Its receipt stays in NightOptions::receipts.
  void clear();

  /// See the type Night in dashboard/page/night.js.
  nlohmann::json state() const;

 private:
  asio::awaitable<void> run();
  asio::awaitable<void> perform();
  asio::awaitable<void> open_doors();
  asio::awaitable<void> sell_under_faults();
  asio::awaitable<void> watch();
  void note_fault(const Fault& fault, const std::string& description);
  void note_crashes();
  void finish();
  std::string save_receipt() const;

  std::filesystem::path handover_file() const;
  void hand_over() const;
  void take_over();

  void announce(const std::string& activity);
  Millis elapsed() const;

  asio::io_context& io_;
  Venue venue_;
  NightOptions options_;
  Nemesis nemesis_{io_, venue_.fleet, venue_.views};

  bool is_running_ = false;
  bool is_selling_ = false;
  Clock::time_point opened_;
  std::string activity_;  // what is happening now
  std::unique_ptr<Record> record_;

  Outcome outcome_ = Outcome::no_result;
  nlohmann::json result_;  // the latest verdict, for the page
  std::string receipt_;
};

}  // namespace octet::service::app::night
