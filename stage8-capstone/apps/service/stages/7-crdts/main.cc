// Keeps one frontend's replica of the audience: your GCounter (part 7a) counts the views of each
// section, and your AddWinsMap (part 7b) holds the visitors who are watching it.
#include <algorithm>
#include <map>
#include <random>
#include <utility>

#include "stage7-crdt-bft/api/solution.h"
#include "stage8-capstone/apps/service/sidecar/host.h"
#include "stage8-capstone/apps/service/stages/7-crdts/messages.h"
#include "stage8-capstone/apps/service/stages/7-crdts/view_counts.h"

namespace octet::service::app {
namespace {

using namespace std::chrono_literals;
using Instant = std::chrono::steady_clock::time_point;

/// How long a visitor counts as watching after her latest view.
constexpr auto watch_time = 6s;
/// A frontend that has died can't remove its visitors, so any replica does that after this long.
/// If the visitor has returned to another frontend in the meantime, that addition wins.
constexpr auto orphan_time = 30s;
/// Keeps the state small enough for a datagram. Any further visitors count only as views.
constexpr std::size_t max_watchers = 512;

class AudienceReplica {
 public:
  AudienceReplica(crdt::ReplicaId id, std::uint32_t sections)
      : sections_(sections),
        views_(sections, [id] { return crdt::make_g_counter(id); }),
        watchers_(crdt::make_map(id)) {}

  void on(const SectionViewed& view) {
    ++new_views_[view.section];

    // The visitor can look at only one section at a time.
    const bool is_known = expiry_.contains(view.visitor);
    if (!is_known && expiry_.size() >= max_watchers) return;
    watchers_->write(view.visitor, std::to_string(view.section));
    expiry_[view.visitor] = now() + watch_time;
  }

  void on(const CrdtState& state) {
    if (state.counter) {
      views_.merge(*state.counter, state.bytes);
    } else {
      watchers_->merge(state.bytes);
    }
  }

  void on(const ReportAudience&) {
    // Part 7a allows a counter that grows with every increment, so we increment in batches.
    for (const auto& [section, count] : std::exchange(new_views_, {})) {
      views_.add(section, count);
    }
    remove_expired_watchers();

    send_report();
    send_states();
  }

 private:
  static Instant now() { return std::chrono::steady_clock::now(); }

  void send_report() const {
    std::map<std::string, std::uint64_t> watchers;  // by section
    for (const auto& [visitor, sections] : watchers_->contents()) {
      for (const std::string& section : sections) ++watchers[section];
    }

    AudienceReport report;
    for (std::uint32_t i = 0; i < sections_; ++i) {
      report.sections.push_back(
          {.views = views_.views(i), .watchers = watchers[std::to_string(i)]});
    }
    send_to_host(FromAudience(report));
  }

  /// A full queue drops the last states of a burst, so we send them in random order.
  void send_states() {
    std::vector<CrdtState> states = views_.next_round();
    states.push_back({.counter = std::nullopt, .bytes = watchers_->state()});

    std::ranges::shuffle(states, random_);
    for (const CrdtState& state : states) send_to_host(FromAudience(state));
  }

  void remove_expired_watchers() {
    std::map<std::string, Instant> remaining;
    for (const auto& [visitor, sections] : watchers_->contents()) {
      const Instant expiry = expiry_.try_emplace(visitor, now() + orphan_time).first->second;
      if (expiry <= now()) {
        watchers_->remove_key(visitor);
      } else {
        remaining[visitor] = expiry;
      }
    }
    expiry_ = std::move(remaining);
  }

  std::uint32_t sections_;
  ViewCounts views_;
  std::unique_ptr<crdt::AnyMap> watchers_;  // from a visitor to her section
  std::mt19937 random_{std::random_device()()};

  std::map<std::uint32_t, std::uint64_t> new_views_;  // by section, since the latest report
  std::map<std::string, Instant> expiry_;             // when we will remove each visitor
};

}  // namespace
}  // namespace octet::service::app

int main() {
  using namespace octet::service::app;
  begin_piece();

  // A restarted replica has forgotten its own updates, so it must not reuse its ID (7a.6).
  const octet::crdt::ReplicaId id = std::mt19937_64(std::random_device()())();
  AudienceReplica replica(id, receive_from_host<std::uint32_t>());
  for (;;) {
    std::visit([&](const auto& message) { replica.on(message); }, receive_from_host<ToAudience>());
  }
}
