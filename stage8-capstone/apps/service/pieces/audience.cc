// Keeps one frontend's replica of the audience: your GCounter (part 7a) counts the views of each
// section, and your AddWinsMap (part 7b) holds the visitors who are watching it.
#include <map>
#include <random>

#include "stage7-crdt-bft/api/solution.h"
#include "stage8-capstone/apps/service/gossip/messages.h"
#include "stage8-capstone/apps/service/pieces/host.h"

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

/// The serialized CRDTs, which frontends exchange.
struct States {
  std::vector<Bytes> views;  // by section
  Bytes watchers;
};

class AudienceReplica {
 public:
  /// A restarted replica has forgotten its own updates, so it must not reuse its ID (7a.6).
  explicit AudienceReplica(std::uint32_t sections) {
    const crdt::ReplicaId id = std::mt19937_64(std::random_device()())();
    for (std::uint32_t i = 0; i < sections; ++i) views_.push_back(crdt::make_g_counter(id));
    watchers_ = crdt::make_map(id);
  }

  void on(const SectionViewed& view) {
    views_.at(view.section)->increment(1);

    // The visitor can look at only one section at a time.
    const bool is_known = expiry_.contains(view.visitor);
    if (!is_known && expiry_.size() >= max_watchers) return;
    watchers_->write(view.visitor, std::to_string(view.section));
    expiry_[view.visitor] = now() + watch_time;
  }

  void on(const MergeAudience& merge) {
    States states;
    if (!codec::try_decode(merge.state, states) || states.views.size() != views_.size()) return;

    for (std::size_t i = 0; i < views_.size(); ++i) views_[i]->merge(states.views[i]);
    watchers_->merge(states.watchers);
  }

  void on(const ReportAudience&) {
    remove_expired_watchers();

    std::map<std::string, std::uint64_t> watchers;  // by section
    for (const auto& [visitor, sections] : watchers_->contents()) {
      for (const std::string& section : sections) ++watchers[section];
    }

    AudienceReport report;
    States states{.views = {}, .watchers = watchers_->state()};
    for (std::size_t i = 0; i < views_.size(); ++i) {
      report.sections.push_back(
          {.views = views_[i]->value(), .watchers = watchers[std::to_string(i)]});
      states.views.push_back(views_[i]->state());
    }
    report.state = encode(states);
    send_to_host(report);
  }

 private:
  static Instant now() { return std::chrono::steady_clock::now(); }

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

  std::vector<std::unique_ptr<crdt::AnyGCounter>> views_;  // by section
  std::unique_ptr<crdt::AnyMap> watchers_;                 // from a visitor to her section
  std::map<std::string, Instant> expiry_;                  // when we will remove each visitor
};

}  // namespace
}  // namespace octet::service::app

int main() {
  using namespace octet::service::app;
  begin_piece();

  AudienceReplica replica(receive_from_host<std::uint32_t>());
  for (;;) {
    std::visit([&](const auto& message) { replica.on(message); }, receive_from_host<ToAudience>());
  }
}
