#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

/// What a frontend and its replica of the audience (main.cc) say to each other. The frontend sends
/// the number of sections, and then ToAudience. The replica responds to each ReportAudience with
/// several FromAudience.
namespace octet::service::app {

struct SectionViewed {
  std::string visitor;
  std::uint32_t section = 0;
};

/// Identifies one of the counters that add up to a section's views (view_counts.h).
struct CounterId {
  std::uint32_t section = 0;
  std::uint32_t generation = 0;

  auto operator<=>(const CounterId&) const = default;
};

/// The serialized state of one of the replica's CRDTs, each of which travels in its own datagram.
struct CrdtState {
  std::optional<CounterId> counter;  // or nullopt for the map of watchers
  std::string bytes;
};

struct ReportAudience {};

using ToAudience = std::variant<SectionViewed, CrdtState, ReportAudience>;

struct SectionAudience {
  std::uint64_t views = 0;
  std::uint64_t watchers = 0;
};

struct AudienceReport {
  std::vector<SectionAudience> sections;
};

using FromAudience = std::variant<AudienceReport, CrdtState>;

}  // namespace octet::service::app
