#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "graders/stage2-clocks-rpc/cases.h"
#include "runtime/sim/world.h"
#include "stage2-clocks-rpc/api/queue.h"

namespace octet::queue::grader {

using namespace std::chrono_literals;
using grading::log_step;
using grading::simulate;
using grading::simulate_each;
using sim::World;

inline constexpr Duration visibility_timeout = std::chrono::seconds(10);
/// Time by which an unacknowledged message has to be visible again.
inline constexpr Duration max_redelivery_delay = 2 * visibility_timeout + std::chrono::seconds(1);
/// Time by which an acknowledgment has to be persisted (2h.1).
inline constexpr Duration max_write_delay = std::chrono::milliseconds(100);

/// Acts as the producers and consumers of one queue, waiting for and checking each response.
class Consumers {
 public:
  static constexpr NodeId id = 9;

  Consumers(sim::World& world, std::uint32_t max_deliveries, Duration timeout = visibility_timeout);

  /// Returns true if the message was accepted. If `tag` is 0, a fresh tag is used.
  bool enqueue(const std::string& body, std::uint64_t tag = 0);
  /// Returns nullopt if the queue responds with Empty or is down.
  std::optional<Delivery> receive();
  void acknowledge(std::uint64_t receipt);

  /// Receives a message and fails the run unless it matches `body`, citing `why` as the reason.
  Delivery expect_delivery(const std::string& body, const Violation& why);
  void expect_nothing(const Violation& why);
  void expect_dead(const std::vector<std::string>& bodies, const Violation& why);

  /// Waits until all acknowledgements are durable, then crashes and restarts the queue.
  void restart();

  const std::vector<std::string>& dead() const { return dead_; }
  std::uint64_t answers() const { return answers_; }

 private:
  void on_output(const Accepted& accepted) { accepted_.insert(accepted.tag); }
  void on_output(const Delivery& delivery);
  void on_output(const Empty& empty) { answer(empty.tag, std::nullopt); }
  void on_output(const DeadLetter& dead) { dead_.push_back(dead.body); }
  void answer(std::uint64_t tag, std::optional<Delivery> delivery);
  void submit(const Input& input);

  sim::World& world_;
  std::uint64_t last_tag_ = 0;
  std::uint64_t answers_ = 0;
  std::set<std::uint64_t> accepted_;
  std::set<std::uint64_t> receipts_;
  std::map<std::uint64_t, std::optional<Delivery>> answered_;
  std::vector<std::string> dead_;
};

}  // namespace octet::queue::grader
