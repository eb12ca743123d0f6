#include "stage8-capstone/apps/service/stages/8-box-office/audit.h"

#include <fmt/format.h>

#include <chrono>
#include <optional>
#include <variant>

#include "runtime/crash/reporter.h"
#include "runtime/sim/world.h"
#include "stage8-capstone/api/box-office/solution.h"
#include "stage8-capstone/apps/service/fleet/helper_process.h"
#include "stage8-capstone/apps/service/stages/8-box-office/orders.h"

namespace octet::service::app {
namespace {

/// A copy-on-write view of the store, which reads each key at most once.
class PrivateCopy {
 public:
  explicit PrivateCopy(const ReadKey& read_key) : read_key_(read_key) {}

  kv::Result operator()(const kv::Get& get) { return kv::Value{value_of(get.key)}; }

  kv::Result operator()(const kv::Put& put) {
    values_[put.key] = put.value;
    return kv::Stored{};
  }

  kv::Result operator()(const kv::Append& append) {
    value_of(append.key) += append.value;
    return kv::Stored{};
  }

  kv::Result operator()(const kv::Cas& cas) {
    std::string& value = value_of(cas.key);
    if (value != cas.expected) return kv::Swapped{false};

    value = cas.value;
    return kv::Swapped{true};
  }

 private:
  std::string& value_of(const std::string& key) {
    if (!values_.contains(key)) values_.emplace(key, read_key_(key));
    return values_.at(key);
  }

  const ReadKey& read_key_;
  std::map<std::string, std::string> values_;
};

/// The student's gateways and servers in a simulated world where nothing goes wrong.
class FreshBoxOffice {
 public:
  explicit FreshBoxOffice(const ReadKey& read_key) : store_(read_key) {
    for (const NodeId id : config_.gateways) {
      world_.add(id, [this, id] { return box_office::make_gateway(config_of(id)); });
      world_.listen<box_office::GatewayOutput>(id, [this](const auto& output) {
        const auto& response = std::get<box_office::Response>(output);
        if (response.id == last_request_ && !result_) result_ = response.result;
      });
    }

    for (const NodeId id : config_.servers) {
      world_.add(id, [this, id] { return box_office::make_server(config_of(id)); });
      world_.listen<box_office::ServerOutput>(id, [this, id](const auto& output) {
        const auto result = std::visit([&](const auto& each) { return perform(each); }, output);
        world_.at(world_.now() + call_time, [this, id, result] { world_.input(id, result); });
      });
    }
  }

  std::uint64_t seat_map(std::uint32_t section) {
    const box_office::Result result = ask(box_office::Browse{section});
    if (const auto* const map = std::get_if<box_office::SeatMap>(&result)) return map->taken;

    throw SolutionError(
        fmt::format("a restarted box office has no seat map for section {} (8k.3)", section));
  }

  /// Returns true if the order is confirmed, and false if its seat is sold out.
  bool buy(std::uint64_t order) {
    const box_office::Result result =
        ask(box_office::Buy{order, section_of(order), seat_of(order)});
    if (std::holds_alternative<box_office::Confirmed>(result)) return true;
    if (std::holds_alternative<box_office::SoldOut>(result)) return false;

    throw SolutionError(fmt::format(
        "a restarted box office never answers an order for seat {} in section {} (8k.3)",
        seat_of(order), section_of(order)));
  }

 private:
  /// What a single user of a healthy service may need (8k.6).
  static constexpr int max_attempts = 20;

  static constexpr Duration call_time = std::chrono::milliseconds(5);
  static constexpr std::chrono::seconds max_processor_time{5};  // for one attempt

  box_office::Config config_of(NodeId id) const {
    box_office::Config config = config_;
    config.seed = id.value;
    return config;
  }

  /// Repeats a request until its result is useful, or else returns Unavailable.
  box_office::Result ask(const decltype(box_office::Request::operation)& operation) {
    for (int attempt = 0; attempt < max_attempts; ++attempt) {
      limit_processor_time(max_processor_time);
      result_.reset();

      // Each request comes from a new client, so that no rate limit applies.
      const std::uint64_t id = ++last_request_;
      const box_office::Request request{.id = id, .client = id, .operation = operation};
      world_.input(config_.gateways.front(), box_office::GatewayInput(request));
      world_.run_until([this] { return result_.has_value(); }, box_office::user_timeout);
      if (!world_.failure().empty()) {
        throw SolutionError("in a restarted box office, " + std::string(world_.failure()));
      }

      if (result_ && !std::holds_alternative<box_office::Unavailable>(*result_)) return *result_;
      world_.run_for(box_office::user_timeout);
    }
    return box_office::Unavailable{};
  }

  static box_office::ServerInput perform(const box_office::Work& work) {
    return box_office::Worked{work.job};
  }

  static box_office::ServerInput perform(const box_office::Charge& charge) {
    return box_office::Charged{charge.idempotency_key};
  }

  box_office::ServerInput perform(const kv::Call& call) {
    return kv::Done{call.number, std::visit(store_, call.operation)};
  }

  const box_office::Config config_{.gateways = {1, 2}, .servers = {11, 12, 13, 14}, .cores = 2};
  PrivateCopy store_;
  sim::World world_{
      /*seed=*/1,
      {.keep_outputs = false, .keep_fingerprint = false, .allows = sim::Leniency::everything()}};
  std::uint64_t last_request_ = 0;
  std::optional<box_office::Result> result_;  // of that request
};

std::set<std::uint32_t> taken_seats(FreshBoxOffice& office) {
  std::set<std::uint32_t> taken;
  for (std::uint32_t section = 0; section < box_office::sections; ++section) {
    const std::uint64_t map = office.seat_map(section);
    for (std::uint32_t seat = 0; seat < box_office::seats_per_section; ++seat) {
      if ((map >> seat) % 2 == 1) taken.insert(section * box_office::seats_per_section + seat);
    }
  }
  return taken;
}

}  // namespace

StoreContents audit_store(const ReadKey& read_key, const std::vector<std::uint64_t>& orders) {
  FreshBoxOffice office(read_key);
  StoreContents contents{.taken = taken_seats(office), .holders = {}};

  std::map<std::uint32_t, std::vector<std::uint64_t>> orders_by_seat;
  for (const std::uint64_t order : orders) orders_by_seat[hall_seat_of(order)].push_back(order);

  // A stranger has to try first, because repeating an order would also succeed on a free seat.
  constexpr std::uint64_t stranger = max_customer + 1;
  for (const auto& [seat, candidates] : orders_by_seat) {
    const bool is_free = office.buy(order_of(stranger, seat));
    for (const std::uint64_t order : candidates) {
      if (is_free) {
        contents.holders[order] = Holder::no_one;
      } else {
        contents.holders[order] = office.buy(order) ? Holder::this_order : Holder::another_order;
      }
    }
  }
  return contents;
}

}  // namespace octet::service::app
