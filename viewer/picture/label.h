#pragma once

#include <string>
#include <string_view>

#include "runtime/trace/event.h"

/// Short labels for events in diagrams.
namespace octet::view {

/// Returns a label such as `asked Append {entry: "red"}`. Deliveries omit the sender, which the
/// arrow shows. For a loss, `lost` is the corresponding send event, or null if unavailable.
std::string label_of(const trace::Event& event, const trace::Event* lost);

/// Formats JSON without quotes around keys, as in {number: 1, entry: "one"}, truncating long input.
std::string brief_json(std::string_view json);

}  // namespace octet::view
