#pragma once

#include <span>
#include <string>

#include "runtime/trace/event.h"

namespace octet::grading {

/// Says which links are cut after these events: "links are cut between {1, 2} and {3}".
std::string describe_links(std::span<const trace::Event> events);

}  // namespace octet::grading
