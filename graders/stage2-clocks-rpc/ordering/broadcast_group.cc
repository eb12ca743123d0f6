#include "graders/stage2-clocks-rpc/ordering/broadcast_group.h"

#include <algorithm>
#include <set>
#include <utility>

#include "graders/harness/coverage.h"
#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/harness/world/about.h"
#include "graders/harness/world/quoting.h"
#include "graders/harness/world/witnesses.h"
#include "graders/stage2-clocks-rpc/sizes.h"
#include "runtime/describe.h"
#include "runtime/text/count_of.h"
#include "testing/filters.h"

namespace octet::grading {

using namespace std::chrono_literals;

BroadcastGroup::BroadcastGroup(sim::World& world, const std::vector<NodeId>& members,
                               const Kind& kind)
    : world_(world), members_(members), kind_(kind) {
  for (const NodeId id : members_) {
    delivered_.try_emplace(id);
    world_.add(id, [this] { return kind_.make(members_); });
    world_.listen_to_bytes(id,
                           [this, id](const Bytes& bytes) { deliver(id, kind_.output(bytes)); });
  }

  const char* property = kind_.is_total_order
                             ? "all members deliver in one order, and dependencies first"
                             : "all members deliver each text once, and dependencies first";
  world_.always(property, [this] { return violation_; });
}

void BroadcastGroup::broadcast(NodeId who, const std::string& text) {
  auto& past = causal_past_[who];
  std::size_t chain = 1;
  for (const std::size_t each : past) chain = std::max(chain, messages_[each].chain + 1);

  index_[text].push_back(messages_.size());
  messages_.push_back({.from = who, .text = text, .past = past.size(), .chain = chain});
  past.push_back(messages_.size() - 1);
  world_.input_bytes(who, kind_.input(text));
}

void BroadcastGroup::broadcast_late(NodeId who, const std::string& text,
                                    const std::function<Duration(NodeId to)>& delay) {
  for (const NodeId at : members_) {
    const Duration by = delay(at);
    world_.delay(sent_to(at), by);
    if (kind_.is_total_order) continue;
    constexpr Duration time_to_arrive = 30ms;  // three times the maximum latency
    world_.at(world_.now() + by + time_to_arrive,
              [this, at, index = messages_.size()] { expect_no_waiting(at, index); });
  }

  broadcast(who, text);
  world_.heal();
}

void BroadcastGroup::on_delivery(std::function<void(NodeId, const Delivery&)> listener) {
  listener_ = std::move(listener);
}

void BroadcastGroup::deliver(NodeId at, const Delivery& delivery) {
  if (!violation_.empty()) return;
  if (const Violation violation = check_delivery(at, delivery); !violation.empty()) {
    violation_ = violation + witnessed_by({world_.latest_step()});
    return;
  }

  const std::size_t text = next_undelivered(at, delivery).value();
  causal_past_[at].push_back(text);
  delivered_[at].emplace(text, world_.latest_step());
  if (delivered(at) > order_.size()) order_.push_back({.text = text, .filled_by = at});
  if (listener_) listener_(at, delivery);
}

/// Matches a delivery to the sender's earliest undelivered broadcast with the same text.
std::optional<std::size_t> BroadcastGroup::next_undelivered(NodeId at,
                                                            const Delivery& delivery) const {
  for (const std::size_t text : index_.at(delivery.text)) {
    if (messages_[text].from == delivery.from && !delivered_.at(at).contains(text)) return text;
  }
  return std::nullopt;
}

Violation BroadcastGroup::check_delivery(NodeId at, const Delivery& delivery) const {
  const Citation exactly_once = rule(cite("2d.2"), cite("2e.2").as(FailureKind::safety));
  const auto found = index_.find(delivery.text);
  if (found == index_.end()) {
    return describe("process {} delivers {}, but no member has sent that text", at,
                    quote_briefly(delivery.text)) +
           exactly_once;
  }
  if (const auto next = next_undelivered(at, delivery)) return check_order(at, *next);

  const auto sender = [this](std::size_t text) { return messages_[text].from; };
  if (!std::ranges::contains(found->second, delivery.from, sender)) {
    return describe("process {} delivers {} as from process {}, but process {} sent it", at,
                    quote_briefly(delivery.text), delivery.from, sender(found->second[0])) +
           exactly_once;
  }

  std::vector<std::size_t> sent = found->second;
  std::erase_if(sent, [&](std::size_t text) { return sender(text) != delivery.from; });
  const Violation earlier = witnessed_by({delivered_.at(at).at(sent.back())});
  if (sent.size() > 1) {
    return describe(
               "process {} delivers {} from process {} once more than the {} times that it was "
               "sent",
               at, quote_briefly(delivery.text), delivery.from, sent.size()) +
           exactly_once + earlier;
  }
  return describe("each text must be delivered once, but process {} delivers {} a second time", at,
                  quote_briefly(delivery.text)) +
         exactly_once + earlier;
}

void BroadcastGroup::expect_no_waiting(NodeId at, std::size_t arrived) {
  arrived_[at].push_back(arrived);
  for (const std::size_t text : arrived_[at]) {
    if (delivered_[at].contains(text) || !check_order(at, text).empty()) continue;
    world_.fail("a broadcast waits only for its dependencies",
                describe("process {} must deliver {} from process {}, which has arrived and whose "
                         "dependencies are delivered, but it waits",
                         at, quote_briefly(messages_[text].text), messages_[text].from) +
                    cite("2e.3"));
  }
}

Violation BroadcastGroup::check_order(NodeId at, std::size_t index) const {
  const Message& text = messages_[index];
  for (std::size_t i = 0; i < text.past; ++i) {
    const std::size_t dependency = causal_past_.at(text.from)[i];
    if (delivered_.at(at).contains(dependency)) continue;

    const Message& before = messages_[dependency];
    const auto& at_sender = delivered_.at(text.from);
    return describe(
               "process {0} must deliver {1} before {2}, which depends on it, but delivers {2} "
               "first",
               at, name_of(before, text), name_of(text, before)) +
           rule(cite("2d.3"), cite("2e.1")) +
           witnessed_by({before.from == text.from ? 0 : at_sender.at(dependency)});
  }

  const std::size_t place = delivered(at);
  if (!kind_.is_total_order || place >= order_.size() || order_[place].text == index) return "";

  const auto& [expected, other] = order_[place];
  return describe(
             "process {} must deliver {} at position {}, as another process did, but delivers {}",
             at, name_of(messages_[expected], text), place + 1,
             name_of(text, messages_[expected])) +
         about({other}) + cite("2d.1") + witnessed_by({delivered_.at(other).at(expected)});
}

/// Names a message by its text, and also by its sender if `other` has the same text.
Description BroadcastGroup::name_of(const Message& message, const Message& other) {
  if (message.text != other.text) return quote_briefly(message.text);
  return describe("{} from process {}", quote_briefly(message.text), message.from);
}

bool BroadcastGroup::has_delivered(NodeId at, const std::string& text) const {
  const auto found = index_.find(text);
  return found != index_.end() && delivered_.at(at).contains(found->second.back());
}

void BroadcastGroup::expect_all_delivered() {
  for (std::size_t i = 0; i < messages_.size(); ++i) {
    const Message& text = messages_[i];
    for (const NodeId member : members_) {
      if (delivered_.at(member).contains(i)) continue;
      world_.fail("every text is delivered",
                  describe("process {} must have delivered {} by now, but has delivered {}; the "
                           "oldest missing one is {} from process {}",
                           member, count_of(messages_.size(), "text"), delivered(member),
                           quote_briefly(text.text), text.from) +
                      rule(cite("2d.4"), cite("2e.3")).as_timeout());
      return;
    }
  }
}

std::size_t BroadcastGroup::longest_chain() const {
  return messages_.empty() ? 0 : std::ranges::max_element(messages_, {}, &Message::chain)->chain;
}

void converse_with_faults(sim::World& world, const BroadcastGroup::Kind& kind, Duration within) {
  using enum FaultKind;
  constexpr Duration lag = 5s;
  expect_marks({"a chain of five answers"});
  Random draws(world.seed(), "conversation");
  const auto members = members_of_size(one_of<std::size_t>(draws, {2, 2, 3, 3, 3, 4, 4, 5, 7, 12}));
  BroadcastGroup group(world, members, kind);

  // In half of the runs, the test rather than the nemesis chooses the delays, which lets us predict
  // when each broadcast arrives.
  const bool delays_texts = one_in(draws, 2);
  const bool one_lags = one_in(draws, 2);  // one member receives the first two broadcasts very late
  const auto say = [&](NodeId at, Random& random) {
    const std::size_t count = group.broadcast_count();
    const auto text = one_of<std::string>(random, {"", "ok", fmt::format("text {}", count)});
    if (!delays_texts) {
      group.broadcast(at, text);
      return;
    }
    group.broadcast_late(at, text, [&](NodeId to) -> Duration {
      if (one_lags) return count < 2 && to == members.back() ? lag : 0s;
      return 1ms * (one_in(random, 4) ? random.below(900) : 0);
    });
  };

  group.on_delivery([&](NodeId at, const BroadcastGroup::Delivery& delivery) {
    if (at == delivery.from || !one_in(draws, 2 * members.size())) return;
    // Defer the reply until we have recorded all of this handler's deliveries, since it depends on
    // them.
    world.at(world.now(), [&, at] { say(at, draws); });
  });

  run_nemesis(world,
              {.nodes = members,
               .timeout = one_of<Duration>(draws, {20ms, 300ms}),
               .turns = members.size() > 7 ? 2 : one_of<int>(draws, {3, 12}),
               .faults = delays_texts ? std::set{duplication} : std::set{pause, delay, duplication},
               .workload = {say}});

  group.on_delivery({});
  world.run_for(delays_texts ? lag + within : within);
  group.expect_all_delivered();
  if (group.longest_chain() >= 5) mark("a chain of five answers");
}

namespace {

void broadcast_texts(sim::World& world, const BroadcastGroup::Kind& kind, const Magnitudes& limits,
                     int turns) {
  using enum FaultKind;
  Random draws(world.seed(), "configuration");
  DrawnWorkload workload(world.seed(), limits);
  BroadcastGroup group(world, members_of_size(log_uniform(draws, 5)), kind);
  const auto say = [&](NodeId at, Random& random) { group.broadcast(at, workload.value(random)); };

  run_nemesis(world,
              {.nodes = group.members(),
               .timeout = one_of<Duration>(draws, {20ms, 300ms, 20s}),
               .turns = turns,
               .faults = {delay, duplication},
               .workload = {say}},
              workload);

  world.run_for(1min);
  group.expect_all_delivered();
}

}  // namespace

void broadcast_drawn_texts(sim::World& world, const BroadcastGroup::Kind& kind) {
  broadcast_texts(world, kind, {.age = 100, .burst = 30, .bytes = 2'000}, /*turns=*/7);
}

void broadcast_long_texts(sim::World& world, const BroadcastGroup::Kind& kind) {
  broadcast_texts(world, kind, {.age = 4, .burst = 2, .bytes = 100'000}, /*turns=*/2);
}

void overtake_by_many(sim::World& world, const BroadcastGroup::Kind& kind) {
  BroadcastGroup group(world, members_of_size(2), kind);
  world.delay(grading::every_message, 10s);
  for (int i = 1; i <= over_a_thousand; ++i) {
    group.broadcast(group.members().front(), std::to_string(i));
    world.heal();
    world.run_for(1ms);
  }

  world.run_for(2min);
  group.expect_all_delivered();
}

void vary_link_delays(sim::World& world, const std::vector<NodeId>& members) {
  constexpr std::uint64_t max_delay_ms = 40;
  Random random(world.seed(), "links");
  for (const NodeId from : members) {
    for (const NodeId to : members) {
      const auto is_on_link = [=](const sim::Envelope& sent) {
        return sent.from == from && sent.to == to;
      };
      world.delay(is_on_link, 1ms * random.below(max_delay_ms));
    }
  }
}

std::vector<NodeId> members_of_size(std::size_t size) {
  std::vector<NodeId> members;
  for (std::uint32_t i = 1; i <= size; ++i) members.emplace_back(i % 2 == 0 ? 3 * i : 1000 - 7 * i);
  if (size >= 5) members[4] = members[0].value + (1U << 31);  // differs only in the top bit
  if (size >= 7) {
    members[5] = 1;
    members[6] = UINT32_MAX;
  }
  return members;
}

}  // namespace octet::grading
