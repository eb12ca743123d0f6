#pragma once

#include <vector>

#include "runtime/codec/json.h"
#include "runtime/text/description.h"

/// Tells the report on a missed deadline where to look, without adding any words to the failure:
///
///     fail(about({coordinator}) + about_value(task) + "no worker executes " + to_string(task));
namespace octet::grading {

/// The report follows the first of these nodes that is running, and its exchanges with the others.
inline Description about(std::vector<NodeId> nodes) {
  Description description;
  description.mentions.add({.nodes = std::move(nodes)});
  return description;
}

/// The report shows the last events that contain all fields of this plain struct.
template <class Value>
Description about_value(const Value& value) {
  return {"", {.values = {codec::to_json(value)}}};
}

}  // namespace octet::grading
