// Many short sales, each of which draws its own hardware, clocks, customers and faults.

#include "graders/harness/further_seeds.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/harness/world/simulate.h"
#include "graders/stage8-capstone/box-office/read_back.h"

namespace octet::box_office::grader {
namespace {

using namespace std::chrono_literals;
using grading::log_uniform;
using grading::one_in;
using grading::one_of;
using service::grader::between;

constexpr Duration sale_time = 16s;
constexpr Duration max_fault_time = 16s;  // outlasts both a store call and a seat map
constexpr std::uint64_t max_wave = 31;    // purchases, few enough to leave no backlog at the store

class RandomSale {
 public:
  explicit RandomSale(sim::World& world) : world_(world) {}

  void play() {
    constexpr std::int64_t one_percent = 10'000;  // in parts per million
    const auto drift = one_of<std::int64_t>(random_, {-one_percent, one_percent});
    for (const NodeId id : world_.ids()) world_.skew_clock(id, one_in(random_, 4) ? 0 : drift);

    // Up to two sections are already sold when the faults begin.
    const std::uint64_t sold_earlier = log_uniform(random_, 2 * std::uint64_t{seats_per_section});
    for (; next_seat_ < sold_earlier; ++next_seat_) {
      send_with_retries(world_, site_, new_order(next_seat_));
    }

    site_.lose_payments(one_of<std::uint64_t>(random_, {0, 0, 50, 80}));
    site_.ledger().on_sale([this](const Buy& buy) { schedule_inspection(buy.section); });
    schedule_faults();
    for (auto waves = 1 + log_uniform(random_, 7); waves > 0; --waves) schedule_wave();
    world_.run_for(sale_time + max_fault_time);

    site_.lose_payments(0);
    site_.ledger().on_sale({});

    // We retry before crashing the site, which would erase what failed attempts have left behind.
    for (const Buy& order : orders_) send_with_retries(world_, site_, order);
    for (const Buy& order : orders_) send_with_retries(world_, site_, Browse{order.section});
    crash_and_read_back(world_, site_);
  }

 private:
  void after(Duration delay, const std::function<void()>& action) {
    world_.at(world_.now() + delay, action);
  }

  /// Schedules a random subset of the faults, which may overlap.
  void schedule_faults() {
    const auto sometimes = [&](const std::function<void(Duration)>& fault) {
      if (!one_in(random_, 3)) return;
      const Duration time = between(random_, 1s, max_fault_time);
      after(between(random_, 0s, sale_time / 2), [=] { fault(time); });
    };
    sometimes([this](Duration time) { site_.stop_provider(time); });
    sometimes([this](Duration time) { site_.fail_calls(1 + random_.below(2), time); });
    sometimes([this](Duration time) { site_.degrade_network(time); });
    sometimes([this](Duration time) { site_.take_down(one_of(random_, Site::servers), time); });
    sometimes([this](Duration time) {
      for (const NodeId id : Site::stores) site_.crash_store(id, time);
    });
    for (const NodeId id : Site::servers) {
      sometimes([=, this](Duration time) { site_.delay_results(id, /*percent=*/50, time); });
    }
  }

  /// Schedules a group of customers who all arrive within a period of 1 ms to 4 s.
  void schedule_wave() {
    const Duration start = between(random_, 0s, sale_time);
    const Duration length = 1ms * log_uniform(random_, 4'095);
    const std::uint64_t offset = random_.below(section_count_) * seats_per_section;
    const std::uint64_t customers = log_uniform(random_, max_wave);

    for (std::uint64_t i = 0; i < customers; ++i) {
      next_seat_ += random_.below(2);  // otherwise she competes with the previous customer
      const Buy order =
          one_in(random_, 4) ? one_of(random_, orders_) : new_order(next_seat_ + offset);
      for (auto attempts = log_uniform(random_, max_wave / customers); attempts > 0; --attempts) {
        after(start + between(random_, 0s, length), [=, this] { browse(order.section); });
        after(start + between(random_, 0s, length),
              [=, this] { site_.send(order, site_.new_client()); });
      }
    }
  }

  /// Requests seat maps at the first moment when they must show a sale (8k.4), and a little later.
  void schedule_inspection(std::uint32_t section) {
    for (std::size_t i = 0; i < Site::servers.size(); ++i) {
      after(max_staleness + 1ms, [=, this] { browse(section); });
      after(max_staleness + between(random_, 0s, 3s), [=, this] { browse(section); });
    }
  }

  void browse(std::uint32_t section) { site_.send(Browse{section}, site_.new_client()); }

  /// Order numbers are consecutive, or else they share their leading digits or their low bits.
  Buy new_order(std::uint64_t seat) {
    const std::array successors = {last_order_ + 1, last_order_ * 10,
                                   last_order_ + (std::uint64_t{1} << 32)};
    last_order_ = successors[numbering_];
    const bool may_overflow = last_order_ > UINT64_MAX / 10;
    if (may_overflow) last_order_ = first_order + orders_.size();

    orders_.push_back({.order = last_order_,
                       .section = static_cast<std::uint32_t>(seat / seats_per_section % sections),
                       .seat = static_cast<std::uint32_t>(seat % seats_per_section)});
    return orders_.back();
  }

  static constexpr std::uint64_t first_order = 8'000;  // avoids the numbers of Site::new_order()

  sim::World& world_;
  Random random_{world_.seed(), "sale"};
  Site site_{world_,
             one_in(random_, 2) ? draw_hardware(world_.seed()) : Hardware{.capacity = 4'000}};
  std::uint64_t section_count_ = log_uniform(random_, sections);
  std::uint64_t numbering_ = random_.below(3);  // which scheme new_order() follows
  std::uint64_t last_order_ = first_order;
  std::uint64_t next_seat_ = 0;  // counted across sections
  std::vector<Buy> orders_;
};

GRADED_TEST(Purchases, RandomWorkloads, 2,
            "the invariants hold through outages of any length, however often orders repeat or "
            "compete, and every order is answered afterward" +
                cite("8k.1", "8k.2", "8k.3", "8k.4", "8k.5", "8k.6")) {
  grading::require_further_seeds(3);
  const sim::NetworkOptions network = {.min_latency = 500us, .max_latency = 2ms};
  grading::simulate({.options = {.network = network, .max_events = 1'000'000}, .runs = 20},
                    [](sim::World& world) { RandomSale(world).play(); });
}

}  // namespace
}  // namespace octet::box_office::grader
