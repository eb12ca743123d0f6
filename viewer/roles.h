#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/trace/trace.h"

/// Infers nodes' roles for any protocol from conventional field names in their views
/// (docs/learn/viewer.md).
namespace octet::view {

/// Interval during which a node's role and term were constant. Either string can be empty.
struct RoleSpan {
  NodeId node;
  std::string role = {};   // "leader"
  std::string term = {};   // "term 2", "view 7"
  std::uint64_t from = 0;  // starting event number
  std::uint64_t to = 0;    // ending event number, or one past the last event

  /// Returns a label such as "leader, term 2".
  std::string text() const { return role + (role.empty() || term.empty() ? "" : ", ") + term; }
};

/// Returns all spans, ordered by their start. Nodes have no role while they are down.
std::vector<RoleSpan> role_spans(const trace::Trace& trace);

/// The name of a color in picture/glyphs.h.
std::string_view color_of_role(std::string_view role);

}  // namespace octet::view
