#pragma once

#include <cstdint>
#include <set>

#include "runtime/trace/trace.h"

namespace octet::trace {

/// The numbers of the events that change something: crashes, outputs, writes, and changes of a
/// node's state. An idle heartbeat does not count.
std::set<std::uint64_t> significant_events(const Trace& trace);

/// The wanted events, with those from the number `first` on that led to them, renumbered. For
/// pictures of correct runs, which have no violation to explain. Witnesses must be wanted.
Trace excerpt(const Trace& trace, std::uint64_t first, std::set<std::uint64_t> wanted);

/// The excerpt with all that matters from `first` on.
Trace excerpt(const Trace& trace, std::uint64_t first);

}  // namespace octet::trace
