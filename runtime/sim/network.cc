#include "runtime/sim/network.h"

#include <algorithm>
#include <bit>
#include <utility>

namespace octet::sim {

std::uint64_t Envelope::type() const {
  return hash_of(bytes.substr(0, 1)) +
         static_cast<std::uint64_t>(std::bit_width(bytes.size() * bytes.size()));
}

Network::Network(std::uint64_t seed, const NetworkOptions& options, Namer name)
    : options_(options),
      name_(std::move(name)),
      loss_(seed, "loss"),
      latency_(seed, "latency"),
      duplication_(seed, "duplication"),
      long_delay_(seed, "long delay") {}

Network::DeliveryOutcome Network::decide(const Envelope& message, Duration now,
                                         const Plan& lasting) {
  if (is_cut(message.from, message.to)) return {.lost = "the link is cut"};

  const std::uint64_t key = key_of(message);
  DeliveryOutcome outcome{.latency = latency(key)};
  apply_random_faults(message, key, now, outcome);
  for (const Fault& fault : lasting) apply_link_fault(fault, message, key, outcome);
  if (!script_.empty()) apply_script(key, outcome);
  apply_rules(message, key, outcome);

  if (outcome.is_duplicated) outcome.second_latency += latency(~key);
  return outcome;
}

void Network::apply_random_faults(const Envelope& message, std::uint64_t key, Duration now,
                                  DeliveryOutcome& outcome) {
  const auto hit = [&] { return faults::Message{message.from, message.to, key, name_(message)}; };
  if (loss_.happens(options_.loss, key)) {
    outcome.lost = "the network lost it";
    faults_.push_back({faults::Loss{hit()}, now});
    return;
  }
  if (duplication_.happens(options_.duplication, key)) {
    outcome.is_duplicated = true;
    faults_.push_back({faults::Duplication{hit()}, now});
  }
  if (long_delay_.happens(options_.long_delay, key)) {
    const auto longest = static_cast<std::uint64_t>(options_.max_delay.count());
    const Duration by(static_cast<std::int64_t>(long_delay_.between(0, longest, ~key)));
    outcome.latency += by;
    faults_.push_back({faults::Delay{hit(), by}, now});
  }
}

void Network::apply_link_fault(const Fault& fault, const Envelope& message, std::uint64_t key,
                               DeliveryOutcome& outcome) const {
  using Effect = faults::FaultyLinks::Effect;
  const auto* const links = std::get_if<faults::FaultyLinks>(&fault.what);
  if (links == nullptr) return;
  if (!std::ranges::contains(links->from, message.from) ||
      !std::ranges::contains(links->to, message.to))
    return;

  const std::uint64_t salt = mix(fault.number);
  if (loss_.at(salt ^ (links->is_by_type ? message.type() : key)) % 100 >= links->percent) return;

  const auto hundredths = static_cast<std::int64_t>(long_delay_.between(1, 100, salt ^ key));
  const Duration by = links->percent == 100 ? links->by : links->by * hundredths / 100;
  if (links->effect == Effect::lose) outcome.lost = "the network lost it";
  if (links->effect == Effect::delay)
    outcome.latency = std::max(outcome.latency, latency(key) + by);
  if (links->effect == Effect::duplicate) {
    outcome.is_duplicated = true;
    outcome.second_latency = by;
  }
}

void Network::apply_script(std::uint64_t key, DeliveryOutcome& outcome) {
  const auto planned = script_.find(key);
  if (planned == script_.end()) return;
  for (const Fault& fault : planned->second) {
    faults_.push_back(fault);
    if (fault.is<faults::Loss>()) outcome.lost = "the network lost it";
    if (fault.is<faults::Duplication>()) outcome.is_duplicated = true;
    if (const auto* const late = std::get_if<faults::Delay>(&fault.what))
      outcome.latency += late->by;
  }
}

void Network::apply_rules(const Envelope& message, std::uint64_t key,
                          DeliveryOutcome& outcome) const {
  const auto rule = std::find_if(rules_.rbegin(), rules_.rend(),
                                 [&](const Rule& each) { return each.matches(message); });
  if (rule == rules_.rend()) return;

  if (rule->action == Rule::Action::lose) outcome.lost = "the test dropped it";
  if (rule->action == Rule::Action::delay) outcome.latency += rule->by;
  if (rule->action == Rule::Action::duplicate) {
    outcome.is_duplicated = true;
    outcome.second_latency = rule->by;
  }
  if (rule->action == Rule::Action::corrupt) outcome.flipped_bit = latency_.at(mix(key));
  if (rule->action == Rule::Action::redirect) outcome.redirected = rule->to;
}

std::uint64_t Network::key_of(const Envelope& message) {
  const std::uint64_t link = std::uint64_t{message.from.value} << 32 | message.to.value;
  return occurrences_.key(mix(mix(link) ^ hash_of(message.bytes)));
}

Duration Network::latency(std::uint64_t key) const {
  return Duration(static_cast<std::int64_t>(
      latency_.between(static_cast<std::uint64_t>(options_.min_latency.count()),
                       static_cast<std::uint64_t>(options_.max_latency.count()), key)));
}

}  // namespace octet::sim
