#include "stage8-capstone/apps/service/hall/hall.h"

#include <asio/co_spawn.hpp>
#include <chrono>
#include <stdexcept>

#include "runtime/tcp/spawn.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/dashboard/shop_urls.h"
#include "stage8-capstone/apps/service/hall/store_reader.h"
#include "stage8-capstone/apps/service/stages/8-box-office/orders.h"
#include "stage8-capstone/apps/service/stages/probes.h"

namespace octet::service::app {
namespace {

constexpr Clock::duration ledger_interval = std::chrono::seconds(1);

/// Every read goes through Raft's log, so we read less often while no one pays for a seat.
constexpr Clock::duration busy_store_interval = std::chrono::seconds(3);
constexpr Clock::duration idle_store_interval = std::chrono::seconds(10);

constexpr std::chrono::seconds hall_timeout(3);

std::set<std::uint32_t> paid_seats(const nlohmann::json& ledger) {
  std::set<std::uint32_t> seats;
  for (const auto& charge : ledger.items()) seats.insert(hall_seat_of(std::stoull(charge.key())));
  return seats;
}

}  // namespace

Hall::Hall(asio::io_context& io, Fleet& fleet, Scraper& scraper, Crowd& crowd)
    : io_(io), fleet_(fleet), scraper_(scraper), crowd_(crowd) {
  asio::co_spawn(io, watch_ledger(), tcp::rethrow);
  if (box_office_part.is_written()) asio::co_spawn(io, watch_store(), tcp::rethrow);
}

bool Hall::can_open_new() const {
  return fleet_.config().starts_servers && fleet_.config().database == "store";
}

void Hall::open_new() {
  fleet_.restart_without_data();
  forget();
}

void Hall::begin_night() {
  fleet_.begin_night();
  forget();
}

void Hall::end_night() {
  fleet_.end_night();
  forget();
}

nlohmann::json Hall::state() const {
  const bool knows_unpaid = reading_ && reading_->unpaid;
  return {{"id", fleet_.hall_id()},
          {"sections", box_office::sections},
          {"seatsPerSection", box_office::seats_per_section},
          {"charges", ledger_},
          {"taken", reading_ ? nlohmann::json(reading_->taken) : nlohmann::json()},
          {"unpaid", knows_unpaid ? nlohmann::json(*reading_->unpaid) : nlohmann::json()},
          {"missing", missing_seats()},
          {"isCurrent", is_current_},
          {"isLedgerCurrent", is_ledger_current_},
          {"canOpenNew", can_open_new()},
          {"shopUrls", shop_urls(fleet_.config().listen)}};
}

void Hall::forget() {
  crowd_.forget_orders();
  ledger_ = nullptr;
  is_ledger_current_ = false;
  reading_.reset();
  is_current_ = false;
}

asio::awaitable<void> Hall::watch_ledger() {
  for (;;) {
    co_await read_ledger();
    co_await wait_for(ledger_interval);
  }
}

/// Returns whether ledger_ is now up to date.
asio::awaitable<bool> Hall::read_ledger() {
  const std::uint64_t hall = fleet_.hall_id();
  const std::optional<nlohmann::json> ledger = co_await scraper_.fetch_ledger();
  if (hall != fleet_.hall_id()) co_return false;

  is_ledger_current_ = ledger.has_value();
  if (ledger) ledger_ = *ledger;
  co_return is_ledger_current_;
}

asio::awaitable<void> Hall::watch_store() {
  for (;;) {
    const bool is_fresh = is_current_ && reading_->ledger == ledger_ &&
                          reading_->unpaid.has_value() == is_ledger_current_ &&
                          Clock::now() - reading_->time < idle_store_interval;
    if (!is_fresh) co_await read();

    co_await wait_for(busy_store_interval);
  }
}

asio::awaitable<void> Hall::read() {
  const std::uint64_t hall = fleet_.hall_id();
  Reading reading{.taken = {}, .ledger = ledger_, .unpaid = {}, .time = Clock::now()};
  try {
    reading.taken = (co_await read_store(io_, fleet_, /*orders=*/{}, hall_timeout)).taken;
  } catch (const std::runtime_error&) {
    is_current_ = false;  // the servers' cards show the reason, and so do the books
    co_return;
  }

  // Only a ledger that is newer than the reading can show that a seat is unpaid.
  if (co_await read_ledger()) {
    reading.unpaid = reading.taken;
    for (const std::uint32_t seat : paid_seats(ledger_)) reading.unpaid->erase(seat);
  }

  if (hall != fleet_.hall_id()) co_return;
  reading_ = std::move(reading);
  is_current_ = true;
}

/// Returns the seats that had been paid for before we read the store, but were free in it.
std::set<std::uint32_t> Hall::missing_seats() const {
  if (!reading_) return {};

  std::set<std::uint32_t> missing;
  for (const std::uint32_t seat : paid_seats(reading_->ledger)) {
    if (!reading_->taken.contains(seat)) missing.insert(seat);
  }
  return missing;
}

}  // namespace octet::service::app
