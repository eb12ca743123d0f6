#include "stage7-crdt-bft/apps/overlay/overlay.h"

#include <algorithm>
#include <functional>
#include <limits>
#include <optional>
#include <set>
#include <stdexcept>
#include <utility>

#include "stage7-crdt-bft/api/solution.h"

namespace octet::overlay {
namespace {

using kademlia::Config;
using kademlia::make_peer;

constexpr Duration latency = std::chrono::milliseconds(50);
constexpr int max_events = 100'000;

class PeerEnvironment final : public Environment {
 public:
  PeerEnvironment(NodeId id, Duration now, Random& random) : id_(id), now_(now), random_(random) {}
  NodeId id() const override { return id_; }
  Time now() const override { return Time(now_); }
  WallTime wall_clock() const override { return WallTime(now_); }
  std::uint64_t choose(std::uint64_t options) override { return random_.below(options); }

 private:
  NodeId id_;
  Duration now_;
  Random& random_;
};

/// Runs one peer in virtual time until the lookup completes, while the other peers merely respond.
class LookupRun {
 public:
  LookupRun(NodeId initiator, AnyNode& peer, Random& random)
      : initiator_(initiator), peer_(peer), random_(random) {}

  /// Delivers `query` to `node` and returns the effects, which are empty for a departed node.
  using Answer =
      std::function<std::vector<AnyEffect>(NodeId node, const Bytes& query, NodeId from)>;

  Lookup run(const kademlia::Find& find, const Answer& answer) {
    std::vector<AnyEffect> effects;
    PeerEnvironment environment(initiator_, now_, random_);
    peer_.input(encode(kademlia::Input(find)), environment, effects);

    for (int i = 0; i < max_events; ++i) {
      for (const AnyEffect& effect : std::exchange(effects, {})) perform(effect, answer);
      if (is_done_ && !lookup_.found.empty()) return std::move(lookup_);
      if (is_done_ || events_.empty()) break;

      const auto next = events_.extract(events_.begin());
      now_ = next.key();
      handle(next.mapped(), effects);
    }
    throw std::runtime_error("the lookup did not complete, or found no nodes");
  }

 private:
  struct Event {
    std::optional<NodeId> from;  // nullopt for a timer
    Bytes bytes;
  };

  void handle(const Event& event, std::vector<AnyEffect>& effects) {
    PeerEnvironment environment(initiator_, now_, random_);
    if (event.from) {
      peer_.deliver(event.bytes, *event.from, environment, effects);
      return;
    }

    const auto timer = timers_.find(event.bytes);
    if (timer == timers_.end() || timer->second != now_) return;  // canceled or rescheduled
    timers_.erase(timer);
    peer_.fire(event.bytes, environment, effects);
  }

  void perform(const AnyEffect& effect, const Answer& answer) {
    if (effect.kind == AnyEffect::Kind::send) {
      send(effect, answer);
    } else if (effect.kind == AnyEffect::Kind::set_timer) {
      timers_[effect.bytes] = now_ + effect.max;
      events_.emplace(now_ + effect.max, Event{std::nullopt, effect.bytes});
    } else if (effect.kind == AnyEffect::Kind::cancel_timer) {
      timers_.erase(effect.bytes);
    } else if (effect.kind == AnyEffect::Kind::emit) {
      kademlia::Output output;
      decode(effect.bytes, output);
      lookup_.found = std::get<kademlia::Found>(output).nodes;
      lookup_.duration = now_;
      is_done_ = true;
    }
  }

  /// To tell queries from other messages such as pings, we assume that a lookup's first message is
  /// a query.
  void send(const AnyEffect& message, const Answer& answer) {
    const std::string name = peer_.show(List::message, message.bytes).name;
    if (query_.empty()) query_ = name;

    if (name == query_) {
      if (std::exchange(last_query_, now_) != now_) ++round_;
      lookup_.queries.push_back({message.to, round_});
    }

    for (AnyEffect& effect : answer(message.to, message.bytes, initiator_)) {
      if (effect.kind != AnyEffect::Kind::send || effect.to != initiator_) continue;
      events_.emplace(now_ + 2 * latency, Event{message.to, std::move(effect.bytes)});
    }
  }

  NodeId initiator_;
  AnyNode& peer_;
  Random& random_;
  Duration now_{};
  std::multimap<Duration, Event> events_;
  std::map<Bytes, Duration> timers_;  // deadline of each pending timer
  std::string query_;                 // name of the message type used for queries
  Duration last_query_{-1};
  int round_ = 0;
  Lookup lookup_;
  bool is_done_ = false;
};

}  // namespace

int Lookup::hops() const {
  const auto closest = std::ranges::find(queries, found.front(), &Query::node);
  return closest == queries.end() ? 0 : closest->round;  // 0 if that node was never queried
}

Overlay::Overlay(const Options& options)
    : options_(options), random_(options.seed, "overlay"), departed_(options.seed, "leavers") {
  std::set<NodeId> ids;
  while (ids.size() < options.nodes) ids.insert(static_cast<std::uint32_t>(random_.next()));
  nodes_.assign(ids.begin(), ids.end());

  if (std::ranges::all_of(nodes_, [this](NodeId id) { return has_departed(id); })) {
    throw std::runtime_error("all nodes have left; choose more --nodes or a smaller --gone");
  }
}

bool Overlay::has_departed(NodeId id) const {
  return departed_.happens(Probability::from_percent(100 * options_.departed_share), id.value);
}

NodeId Overlay::random_node() {
  while (true) {
    const NodeId id = nodes_[random_.below(nodes_.size())];
    if (!has_departed(id)) return id;
  }
}

std::vector<std::vector<NodeId>> Overlay::buckets(NodeId id) {
  return std::any_cast<kademlia::View>(peer(id).view()).buckets;
}

Lookup Overlay::look_up(NodeId initiator, Key key) {
  LookupRun search(initiator, peer(initiator), random_);
  const auto answer = [this](NodeId node, const Bytes& query, NodeId from) {
    std::vector<AnyEffect> effects;
    if (has_departed(node)) return effects;
    AnyNode& asked = peer(node);
    PeerEnvironment environment(node, {}, random_);
    asked.deliver(query, from, environment, effects);
    return effects;
  };
  return search.run(kademlia::Find{++lookups_, key}, answer);
}

/// Returns peer `id`, creating it and filling the routing table on first use. Messages sent during
/// that setup are discarded.
AnyNode& Overlay::peer(NodeId id) {
  std::unique_ptr<AnyNode>& peer = peers_[id];
  if (peer) return *peer;

  peer = make_peer(Config());
  PeerEnvironment environment(id, {}, random_);
  std::vector<AnyEffect> lost;
  peer->start({}, environment, lost);
  for (const NodeId contact : contacts_of(id)) introduce(contact, id, *peer);
  return *peer;
}

/// For each bit i, samples up to k nodes whose ids first differ from `id` in that bit.
std::vector<NodeId> Overlay::contacts_of(NodeId id) {
  std::vector<NodeId> contacts;
  for (int i = 0; i < std::numeric_limits<std::uint32_t>::digits; ++i) {
    const std::uint32_t size = std::uint32_t{1} << i;
    const std::uint32_t first = (id.value ^ size) & ~(size - 1);
    const auto begin = std::ranges::lower_bound(nodes_, NodeId(first));
    const auto end = std::ranges::upper_bound(nodes_, NodeId(first + (size - 1)));
    const auto count = static_cast<std::size_t>(end - begin);

    std::set<std::size_t> chosen;
    while (chosen.size() < std::min(count, Config().k)) chosen.insert(random_.below(count));
    for (const std::size_t index : chosen) {
      contacts.push_back(begin[static_cast<std::ptrdiff_t>(index)]);
    }
  }
  return contacts;
}

/// Adds `contact` to the routing table of `peer` without knowing the message format, by starting a
/// temporary node with `to` as the seed and delivering that node's first message.
void Overlay::introduce(NodeId contact, NodeId to, AnyNode& peer) {
  const auto newcomer = make_peer({.seeds = {to}});
  PeerEnvironment environment(contact, {}, random_);
  std::vector<AnyEffect> effects;
  newcomer->start({}, environment, effects);

  const auto is_greeting = [&](const AnyEffect& effect) {
    return effect.kind == AnyEffect::Kind::send && effect.to == to;
  };
  const auto greeting = std::ranges::find_if(effects, is_greeting);
  if (greeting == effects.end()) return;

  PeerEnvironment receiver(to, {}, random_);
  std::vector<AnyEffect> lost;
  peer.deliver(greeting->bytes, contact, receiver, lost);
}

}  // namespace octet::overlay
