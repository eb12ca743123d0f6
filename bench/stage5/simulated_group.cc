#include "bench/stage5/simulated_group.h"

#include <algorithm>
#include <bit>
#include <chrono>
#include <stdexcept>

#include "bench/interrupt.h"
#include "bench/samples.h"

namespace octet::bench {
namespace {

using namespace std::chrono_literals;
using membership::Changed;
using membership::Status;
using membership::SwimOutput;
using membership::SwimView;

constexpr Duration period = 1s;
constexpr NodeId seed = 1;

}  // namespace

SimulatedGroup::SimulatedGroup(std::uint32_t size)
    : size_(size), world_(1, {.keep_outputs = false, .allows = sim::Leniency::everything()}) {
  world_.drop([this](const sim::Envelope& message) {
    ++messages_;
    const bool is_lost =
        loss_rate_ > 0 && static_cast<double>(random_.below(1'000'000)) < loss_rate_ * 1e6;
    return is_lost || (is_muted_ && message.from == seed);
  });

  for (std::uint32_t id = 1; id <= size_; ++id) {
    world_.add(id, [] { return membership::make_member({.seeds = {seed}}); });
  }
  bootstrap();

  for (std::uint32_t id = 1; id <= size_; ++id) {
    world_.listen<SwimOutput>(
        id, [this, id](const SwimOutput& output) { on_output(id, std::get<Changed>(output)); });
  }
}

/// Forms the group without a flood of join updates, which would initially make every message list
/// the whole group. We first let the seed learn of all members while dropping its replies. An hour
/// later, when the joins are no longer news, we restart the members so that they get the full list
/// from the seed.
void SimulatedGroup::bootstrap() {
  is_muted_ = true;
  run(1);
  world_.run_for(10ms);  // let messages in flight arrive

  for (std::uint32_t id = 2; id <= size_; ++id) world_.crash(id);
  world_.pause(seed);
  world_.run_for(1h);
  world_.resume(seed);

  is_muted_ = false;
  for (std::uint32_t id = 2; id <= size_; ++id) world_.restart(id);
  settle();

  const std::uint32_t stride = 1 + size_ / 100;  // a view is expensive, so we check at most 100
  for (std::uint32_t id = 1; id <= size_; id += stride) {
    if (world_.view<SwimView>(id).members.size() == size_) continue;
    throw std::runtime_error(
        "the members did not discover each other; run ./lab grade 5b for details");
  }
}

/// Runs for the time within which rule 5b.5 requires an update to reach every member.
void SimulatedGroup::settle() {
  run(4 * (1 + static_cast<std::uint32_t>(std::bit_width(size_))));
}

void SimulatedGroup::run(std::uint32_t periods) {
  for (std::uint32_t i = 0; i < periods; ++i) {
    stop_if_interrupted();
    world_.run_for(period);
    if (!world_.failure().empty()) throw std::runtime_error(world_.failure());
  }
}

double SimulatedGroup::load(std::uint32_t periods) {
  messages_ = 0;
  run(periods);
  return static_cast<double>(messages_) / (size_ * in_seconds(periods * period));
}

std::vector<Detection> SimulatedGroup::crash(std::uint32_t count) {
  reported_.clear();
  // The victims are spread evenly over the ids, and never include the seed.
  for (std::uint32_t i = 0; i < count; ++i) crashed_.insert(2 + i * (size_ - 1) / count);
  for (const NodeId id : crashed_) world_.crash(id);

  const Duration begin = world_.now();
  while (!all_crashes_detected()) {
    run(1);
    if (world_.now() > begin + 1h) {
      throw std::runtime_error(
          "a crashed member was not declared failed by all peers within an hour");
    }
  }

  std::vector<Detection> detections;
  for (const NodeId id : crashed_) {
    const Reports& reported = reported_.at(id);
    detections.push_back({.suspected = in_seconds(reported.suspected - begin),
                          .failed = in_seconds(reported.failed - begin),
                          .disseminated = in_seconds(reported.disseminated - begin)});
  }
  return detections;
}

bool SimulatedGroup::all_crashes_detected() const {
  return std::ranges::all_of(crashed_, [this](NodeId id) {
    const auto reported = reported_.find(id);
    return reported != reported_.end() &&
           reported->second.reporters.size() == size_ - crashed_.size();
  });
}

void SimulatedGroup::restart() {
  for (const NodeId id : crashed_) world_.restart(id);
  crashed_.clear();
  settle();
}

void SimulatedGroup::on_output(NodeId by, const Changed& change) {
  Reports& reported = reported_[change.node];
  if (change.status == Status::suspect && reported.suspected == Duration::zero()) {
    reported.suspected = world_.now();
  }

  if (change.status != Status::failed) {
    reported.reporters.erase(by);
    return;
  }

  if (reported.reporters.empty()) {
    reported.failed = world_.now();
    ++failures_;
  }
  reported.reporters.insert(by);
  reported.disseminated = world_.now();
}

SimulatedGroup::FalsePositives SimulatedGroup::run_with_loss(double share, std::uint32_t periods) {
  failures_ = 0;
  const std::uint64_t before = refutations();
  loss_rate_ = share;
  run(periods);
  loss_rate_ = 0;

  const double hours = size_ * in_seconds(periods * period) / 3600;
  return {.suspicions = static_cast<double>(refutations() - before) / hours,
          .failures = static_cast<double>(failures_) / hours};
}

/// Sums the incarnation numbers, which members increment with every refutation (5b.4).
std::uint64_t SimulatedGroup::refutations() const {
  std::uint64_t sum = 0;
  for (const NodeId id : world_.ids()) {
    if (world_.is_up(id)) sum += world_.view<SwimView>(id).members.at(id).incarnation;
  }
  return sum;
}

}  // namespace octet::bench
