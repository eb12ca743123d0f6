#pragma once

#include <span>
#include <string>

#include "runtime/trace/event.h"

namespace octet::explain {

bool has_cut_links(std::span<const trace::Event> events);

/// Describes the network after these events, as in "links are cut between {1, 2} and {3}".
std::string describe_links(std::span<const trace::Event> events);

/// Like describe_links(), but first says which links the last of the events has restored, if any.
std::string describe_link_change(std::span<const trace::Event> events);

}  // namespace octet::explain
