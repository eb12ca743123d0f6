#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace octet::grading {

/// Machine-readable cause of a failure, in which unknown fields are empty.
struct Violation {
  std::string rule = {};      // lesson rule ("4b.3") or paper section ("§5.4")
  std::string property = {};  // equal for simulated runs that fail in the same way
  std::vector<std::uint32_t> nodes = {};
  std::vector<std::string> values = {};
};

/// Returns the first rule that `text` cites in parentheses, as in "(4b.3)", or "".
std::string cited_rule(const std::string& text);

/// Whether the first rule that `text` cites is one of `safety_rules`, or the citation refers to the
/// safety half of a rule that also demands progress, as in "(3e.6, safety)".
bool cites_safety_rule(const std::string& text, const std::vector<std::string>& safety_rules);

}  // namespace octet::grading
