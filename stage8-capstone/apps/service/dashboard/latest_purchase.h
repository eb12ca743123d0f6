#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <list>
#include <map>
#include <nlohmann/json.hpp>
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

  /// Returns the section, the seat and the unsorted records, or null before the first purchase.
  nlohmann::json state() const;

 private:
  asio::awaitable<void> watch();
  void read(const std::string& lines);
  void consider(std::uint64_t order);

  std::list<CollectorClient> collectors_;
  std::uint64_t order_ = 0;  // or 0 for none
  Clock::time_point chosen_at_;
  std::map<std::string, LogRecord> records_;  // by their lines, which removes duplicates
};

}  // namespace octet::service::app
