#pragma once

#include <string>
#include <vector>

#include "runtime/codec/json.h"
#include "runtime/text/description.h"

/// Tells the explanation of a failure what a check has looked at, without adding any words:
///
///     return about_field(id, "commit_index") + describe("server {} has not committed {}", ...);
namespace octet::grading {

/// After a missed deadline, the explanation follows the first of these nodes that is running.
inline Description about(std::vector<NodeId> nodes) {
  Description description;
  description.mentions.add({.nodes = std::move(nodes)});
  return description;
}

/// The explanation begins with the step that last changed this part of the node's View. The path
/// is "role", "status.term", "members.40" for a map's entry, or "log[3]" for a list's third entry.
inline Description about_field(NodeId node, std::string path) {
  return {"", {.fields = {{node, std::move(path)}}}};
}

/// The explanation shows the last events that contain all fields of this plain struct.
template <class Value>
Description about_value(const Value& value) {
  return {"", {.values = {codec::to_json(value)}}};
}

/// The explanation lists these messages by their types and their ends.
inline Description about_messages(const Mentions::Traffic& counted) {
  return {"", {.traffic = {counted}}};
}

/// The explanation lists the node's largest members.
inline Description about_size(NodeId node) {
  return {"", {.sizes = {node}}};
}

}  // namespace octet::grading
