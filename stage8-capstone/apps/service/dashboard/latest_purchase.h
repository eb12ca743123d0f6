#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <cstdint>
#include <list>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>

#include "stage8-capstone/apps/service/fleet/fleet.h"
#include "stage8-capstone/apps/service/stages/1-sockets/collector_client.h"
#include "stage8-capstone/apps/service/stages/2-clocks/log_record.h"

namespace octet::service::app {

/// Follows the end of the collectors' logs, and keeps the records of one recent purchase. It stays
/// with a purchase long enough to be read, and prefers a person's to the crowd's.
class LatestPurchase {
 public:
  LatestPurchase(asio::io_context& io, const Fleet& fleet);

  /// Notes that a customer is looking at the dashboard, which shows that she is a person.
  void add_viewer(std::uint32_t customer) { latest_viewer_ = customer; }

  /// Returns the section, the seat, the unsorted records and whether the "buyer" is "you" (the
  /// `viewer`), another "person" or the "crowd". Returns null before the hall's first purchase.
  nlohmann::json state(std::optional<std::uint32_t> viewer) const;

 private:
  asio::awaitable<void> watch();
  void read(const std::string& lines);
  void consider(std::uint64_t order);
  bool is_by_person(std::uint64_t order) const;

  const Fleet& fleet_;
  std::list<CollectorClient> collectors_;
  std::optional<std::uint32_t> latest_viewer_;
  std::uint64_t hall_ = 0;   // the Fleet::hall_id() that the purchase belongs to
  std::uint64_t order_ = 0;  // or 0 for none
  Clock::time_point chosen_at_;
  std::map<std::string, LogRecord> records_;  // by their lines, which removes duplicates
};

}  // namespace octet::service::app
